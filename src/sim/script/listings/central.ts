/** Listing of centralised heartbeating, as in load balancers. */
export const CENTRAL = `const MONITOR = 0 // The only node that detects failures.
let memberList = perMember(ABSENT) // Each member's counter.
let beliefs = perMember(UNKNOWN)
let heard = perMember(0) // When it last rose, in local time.
let timer = Infinity
let forgotten = [] // Late joiners that a restarted monitor lacks.

function start() {
  memberList[self] = newGeneration()
  beliefs[self] = LIVE
  heard = perMember(elapsed())
}

function onRound() { // A heartbeat also asks for the list.
  memberList[self] += 1
  heard[self] = elapsed()
  if (self === MONITOR) markMissingDead()
  else sendToMonitor('request')
}

function markMissingDead() { // Members that have never called.
  for (const id of having(beliefs, UNKNOWN)) {
    if (lateJoiners.includes(id)) continue
    if (elapsed() - heard[id] > tFailMs) beliefs[id] = DEAD
  }
}

function onLeave() {
  if (self !== MONITOR) sendToMonitor('farewell')
}

function sendToMonitor(kind) {
  const list = perMember(ABSENT)
  list[self] = memberList[self]
  for (const id of forgotten) list[id] = memberList[id]
  send(MONITOR, kind, list)
}

function onMessage(from, kind, list) {
  if (kind === 'reply') adoptList(list)
  else recordHeartbeats(from, list)
  const isNew = list[from] >= memberList[from]
  if (kind === 'farewell' && isNew) markDead(from)
  if (kind === 'request') sendList(from)
}

function recordHeartbeats(from, list) { // Runs on the monitor.
  recordHeartbeat(from, list[from])
  for (const id of lateJoiners) recordHeartbeat(id, list[id])
}

function recordHeartbeat(id, count) {
  if (id === self || count <= memberList[id]) return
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
  const known = nodes - having(beliefs, UNKNOWN).length
  send(id, 'reply', join(memberList, beliefs), known * 9)
}

function adoptList(list) { // Believe what the monitor believes.
  if (list[MONITOR] < memberList[MONITOR]) return
  if (list[MONITOR] > memberList[MONITOR]) findForgotten(list)
  for (const id of range(nodes)) {
    let isCurrent = list[id] >= memberList[id]
    if (list[id] === ABSENT) isCurrent = list[nodes + id] === DEAD
    if (id === self || !isCurrent) continue
    memberList[id] = max(list[id], memberList[id])
    beliefs[id] = list[nodes + id]
  }
}

function findForgotten(list) { // The next heartbeat names them.
  forgotten = []
  for (const id of lateJoiners) {
    const isLive = id !== self && beliefs[id] === LIVE
    if (isLive && list[id] < memberList[id]) forgotten.push(id)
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
