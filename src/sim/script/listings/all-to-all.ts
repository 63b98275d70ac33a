/** Listing of all-to-all heartbeating, the baseline in van Renesse, Minsky and Hayden 1998. */
export const ALL_TO_ALL = `let memberList = perMember(ABSENT)
let beliefs = perMember(UNKNOWN)
let heard = perMember(0)
let timer = Infinity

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

function onLeave() {
  broadcast('farewell')
}

function broadcast(kind) {
  const list = perMember(ABSENT)
  list[self] = memberList[self]
  for (const id of range(nodes)) if (id !== self) send(id, kind, list)
}

function onMessage(from, kind, list) {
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

function onTimer() {
  for (const id of range(nodes)) {
    if (id === self || memberList[id] === ABSENT) continue
    const isSilent = elapsed() - heard[id] > tFailMs
    beliefs[id] = isSilent ? STALE : LIVE
    if (!isSilent) timer = min(timer, heard[id] + tFailMs)
  }
}

function resume() {
  const away = elapsed() - heard[self]
  for (const id of range(nodes)) heard[id] += away
  timer += away
  memberList[self] = max(newGeneration(), memberList[self])
}
`
