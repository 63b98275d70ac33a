/** Listing of ring heartbeating, in which each node monitors its nearest predecessors. */
export const RING = `const FORWARD = 1
const BACKWARD = -1
const INCLUDED = 1
let memberList = perMember(ABSENT) // Each member's counter.
let beliefs = perMember(LIVE)
let returned = perMember(0) // When it said hello or came back.
let announcedBack = perMember(0) // 1 if this node said so last.
let watched = [] // The predecessors that this node monitors.
let deadlines = perMember(0) // When each counts as dead.
let mustSayHello = true
let lastBeat = 0
let timer = Infinity

function start() {
  memberList[self] = max(newGeneration(), memberList[self])
  lastBeat = elapsed()
  mustSayHello = true
  watchPredecessors()
}

function onRound() { // Send a heartbeat to the successors.
  memberList[self] += 1
  lastBeat = elapsed()
  if (mustSayHello) {
    broadcast('hello', self)
    mustSayHello = false
  } else {
    const successors = nearest(self, FORWARD, watchers, repair)
    for (const id of successors) sendEntries(id, 'beat', [self])
  }
}

function watchPredecessors() { // A new one gets a full T_fail.
  const previous = watched
  watched = []
  timer = Infinity
  for (const id of nearest(self, BACKWARD, watchers, repair)) {
    if (beliefs[id] === DEAD) continue
    if (!previous.includes(id)) deadlines[id] = elapsed() + tFailMs
    watched.push(id)
    timer = min(timer, deadlines[id])
  }
}

function nearest(id, direction, count, skipDead) {
  const found = []
  for (let distance = 1; distance < nodes; distance += 1) {
    if (found.length >= count) break
    const next = (id + direction * distance + nodes) % nodes
    if (!skipDead || beliefs[next] === LIVE) found.push(next)
  }
  return found
}

function onTimer() { // Tell everyone who missed a deadline.
  for (const id of watched) {
    if (elapsed() <= deadlines[id]) continue
    beliefs[id] = DEAD
    broadcast('gone', id)
  }
  watchPredecessors()
}

function onMessage(from, kind, list) {
  if (kind === 'gone') {
    for (const id of membersIn(list)) receiveGone(from, id, list[id])
  } else if (kind === 'back') {
    for (const id of membersIn(list)) receiveBack(id, list[id])
  } else if (list[from] > memberList[from]) {
    receiveHeartbeat(from, kind, list[from])
  }
  watchPredecessors()
}

function receiveHeartbeat(from, kind, counter) {
  const wasDead = beliefs[from] === DEAD
  memberList[from] = counter
  beliefs[from] = LIVE
  if (kind === 'hello' || wasDead) returned[from] = elapsed()
  deadlines[from] = elapsed() + tFailMs
  if (!isNextLiveAfter(from)) return
  if (kind === 'hello') sendEntries(from, 'gone', having(beliefs, DEAD))
  else if (wasDead) broadcast('back', from)
}

function isNextLiveAfter(id) { // So that only one node reacts.
  return nearest(id, FORWARD, 1, true).includes(self)
}

function receiveGone(from, id, counter) { // A node refutes its death.
  if (id === self) {
    mustSayHello = true
  } else if (counter >= memberList[id] || trustsWatcher(from, id)) {
    memberList[id] = max(counter, memberList[id])
    beliefs[id] = DEAD
    if (announcedBack[id] === 1) broadcast('gone', id) // Correct that.
  }
}

function trustsWatcher(from, id) { // Even with an old counter.
  const hasJustReturned = elapsed() - returned[id] <= tFailMs
  if (hasJustReturned || watched.includes(id)) return false
  return nearest(from, BACKWARD, watchers, repair).includes(id)
}

function receiveBack(id, counter) { // Needs a newer counter.
  if (id === self || counter <= memberList[id]) return
  memberList[id] = counter
  returned[id] = elapsed()
  beliefs[id] = LIVE
}

function broadcast(kind, id) {
  announcedBack[id] = kind === 'back' ? 1 : 0
  for (const to of range(nodes)) sendEntries(to, kind, [id])
}

function sendEntries(to, kind, ids) { // Counters, then flags.
  if (to === self || ids.length === 0) return
  const counters = perMember(ABSENT)
  const flags = perMember(ABSENT)
  for (const id of ids) {
    counters[id] = memberList[id]
    flags[id] = INCLUDED
  }
  send(to, kind, join(counters, flags), 8 * ids.length)
}

function membersIn(list) {
  const ids = []
  for (const id of range(nodes)) {
    const flag = list[nodes + id]
    if (flag === INCLUDED) ids.push(id)
  }
  return ids
}

function onJoin() {
  beliefs = perMember(LIVE)
  mustSayHello = true
  beginRound()
  watchPredecessors()
}

function onLeave() {
  broadcast('gone', self)
}

function resume() { // Time spent down does not count as silence.
  const downtimeMs = elapsed() - lastBeat
  for (const id of watched) deadlines[id] += downtimeMs
  for (const id of range(nodes)) returned[id] += downtimeMs
  start()
}
`
