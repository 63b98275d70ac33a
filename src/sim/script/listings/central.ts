/** Listing of centralised heartbeating, as in load balancers. */
export const CENTRAL = `const MONITOR = 0 // The only node that detects failures.
let memberList = perMember(ABSENT) // Each member's counter.
let beliefs = perMember(UNKNOWN)
let heard = perMember(0) // When it last rose, in local time.
let timer = Infinity

function start() {
  memberList[self] = newGeneration()
  beliefs[self] = LIVE
  heard[self] = elapsed()
}

function onRound() { // A heartbeat also asks for the list.
  memberList[self] += 1
  heard[self] = elapsed()
  if (self !== MONITOR) sendToMonitor('request')
}

function onLeave() {
  if (self !== MONITOR) sendToMonitor('farewell')
}

function sendToMonitor(kind) {
  const list = perMember(ABSENT)
  list[self] = memberList[self]
  send(MONITOR, kind, list)
}

function onMessage(from, kind, list) {
  if (kind === 'reply') adoptList(list)
  else recordHeartbeat(from, list[from])
  const isNew = list[from] >= memberList[from]
  if (kind === 'farewell' && isNew) markDead(from)
  if (kind === 'request') sendList(from)
}

function recordHeartbeat(id, count) { // Runs on the monitor.
  if (count <= memberList[id]) return
  memberList[id] = count
  heard[id] = elapsed()
  beliefs[id] = LIVE
  timer = min(timer, elapsed() + tFailMs)
}

function markDead(id) {
  heard[id] = elapsed() - tFailMs - 1
  beliefs[id] = DEAD
}

function sendList(id) { // The counters, followed by the beliefs.
  let known = 0
  for (const count of memberList) if (count !== ABSENT) known += 1
  send(id, 'reply', join(memberList, beliefs), known * 9)
}

function adoptList(list) { // Believe what the monitor believes.
  if (list[MONITOR] < memberList[MONITOR]) return
  for (const id of range(nodes)) {
    const isOld = list[id] === ABSENT || list[id] < memberList[id]
    if (id === self || isOld) continue
    memberList[id] = list[id]
    beliefs[id] = list[nodes + id]
  }
}

function onTimer() { // Silence beyond T_fail means dead.
  for (const id of range(nodes)) {
    if (id === self || memberList[id] === ABSENT) continue
    const isSilent = elapsed() - heard[id] > tFailMs
    beliefs[id] = isSilent ? DEAD : LIVE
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
