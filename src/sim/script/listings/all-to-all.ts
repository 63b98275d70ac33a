/** Listing of all-to-all heartbeating, the baseline in van Renesse, Minsky and Hayden 1998. */
export const ALL_TO_ALL = `let memberList = perMember(ABSENT) // Each member's counter.
let beliefs = perMember(UNKNOWN)
let heard = perMember(0) // When it last rose, in local time.
let timer = Infinity // When the next entry expires.

function start() {
  memberList[self] = newGeneration()
  beliefs[self] = LIVE
  heard[self] = elapsed()
}

function onRound() {
  memberList[self] += 1
  heard[self] = elapsed()
  broadcast('beat')
}

function onLeave() { // Spare the others the wait for T_fail.
  broadcast('farewell')
}

function broadcast(kind) { // Send the counter to everyone.
  const list = perMember(ABSENT)
  list[self] = memberList[self]
  for (const id of range(nodes)) if (id !== self) send(id, kind, list)
}

function onMessage(from, kind, list) { // The higher counter wins.
  if (list[from] > memberList[from]) {
    memberList[from] = list[from]
    heard[from] = elapsed()
    beliefs[from] = LIVE
    timer = min(timer, elapsed() + tFailMs)
  }
  const isNew = list[from] === memberList[from]
  if (kind === 'farewell' && isNew) {
    heard[from] = elapsed() - tFailMs - 1
    beliefs[from] = STALE
  }
}

function onTimer() { // Silence beyond T_fail means stale.
  for (const id of range(nodes)) {
    if (id === self || memberList[id] === ABSENT) continue
    const isSilent = elapsed() - heard[id] > tFailMs
    beliefs[id] = isSilent ? STALE : LIVE
    if (!isSilent) timer = min(timer, heard[id] + tFailMs)
  }
}

function resume() { // Time spent down does not count as silence.
  const away = elapsed() - heard[self]
  for (const id of range(nodes)) heard[id] += away
  timer += away
  memberList[self] = max(newGeneration(), memberList[self])
}
`
