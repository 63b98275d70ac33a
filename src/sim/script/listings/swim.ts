/**
 * Listing of SWIM (Das, Gupta and Motivala 2002), with the paper's ping, ping-req, ack, alive, suspect and
 * confirm. The built-in protocol reads the same messages, which fixes the fields of a body and an update.
 */
export const SWIM = `let memberList = perMember(ABSENT) // Incarnation numbers.
let beliefs = perMember(UNKNOWN)
let members = [self]
let deletedAt = perMember(ABSENT) // The confirm's incarnation.
let readmittedAt = perMember(0) // Older confirms are ignored.
let probe = null // The probe that is waiting for an ack.
let isProbeDue = false
let pingCount = 0
let relays = [] // Pings sent on behalf of other nodes.
let suspects = []
let suspicionEnds = perMember(Infinity)
let updateQueue = [] // Updates to piggyback on messages.
let wake = Infinity

function start() {
  setBelief(self, LIVE, 0)
}

function onRound() {
  if (members.length === 1) forgetDeleted()
  checkTimeouts()
  isProbeDue = true
  joinThroughSeed()
  probeIfDue()
  scheduleWake()
}

function onWake() {
  checkTimeouts()
  probeIfDue()
  scheduleWake()
}

function probeIfDue() { // Ping one random member each round.
  if (!isProbeDue || probe !== null) return
  isProbeDue = false
  for (const id of pick(peersExcept(self), 1, 'target')) startProbe(id)
}

function startProbe(target) {
  pingCount += 1
  probe = {
    target,
    ping: pingCount,
    incarnation: memberList[target],
    indirectAt: after(probeTimeoutMs),
    endAt: after(roundMs),
  }
  sendWithUpdates(target, 'ping', probe.ping, target, [])
}

function checkTimeouts() { // An expired suspicion means dead.
  for (const id of copy(suspects)) {
    if (tick() < suspicionEnds[id]) continue
    applyUpdate(id, DEAD, memberList[id])
  }
  while (relays.length > 0 && tick() >= relays[0].endAt) relays.shift()
  if (probe === null) return
  if (tick() >= probe.endAt) failProbe()
  else if (tick() >= probe.indirectAt) probeIndirectly()
}

function probeIndirectly() { // No ack yet: ask others to ping.
  probe.indirectAt = Infinity
  const candidates = peersExcept(probe.target)
  for (const helper of pick(candidates, indirectChecks, 'helpers')) {
    sendWithUpdates(helper, 'ping-req', probe.ping, probe.target, [])
  }
}

function failProbe() { // No ack within the round, by any path.
  const belief = suspicion ? SUSPECT : DEAD
  if (memberList[probe.target] >= probe.incarnation) {
    applyUpdate(probe.target, belief, probe.incarnation)
  }
  probe = null
}

function scheduleWake() { // Wake at the earliest deadline.
  if (probe !== null) wake = min(probe.indirectAt, probe.endAt)
  else if (isProbeDue) wake = tick()
  else wake = Infinity
  for (const id of suspects) wake = min(wake, suspicionEnds[id])
}

function onMessage(from, kind, body) { // Any kind has updates.
  if (kind === 'ping') receivePing(from, body)
  if (kind === 'ping-req') receivePingReq(from, body)
  if (kind === 'ack') receiveAck(body.ping)
  if (kind === 'push-pull') sendAllMembers(from, 'push-pull-reply')
  for (const update of body.updates) {
    applyUpdate(update.member, beliefIn(update), update.incarnation)
  }
  scheduleWake()
}

function receivePing(from, body) {
  if (!members.includes(from)) applyUpdate(from, LIVE, body.incarnation)
  const first = []
  if (!members.includes(from)) { // Tell it, so that it can refute.
    first.push(createUpdate(from, DEAD, deletedAt[from]))
  }
  sendWithUpdates(from, 'ack', body.ping, from, first)
}

function receivePingReq(from, body) { // Ping for another node.
  pingCount += 1
  relays.push({
    ping: pingCount,
    origin: from,
    originPing: body.ping,
    endAt: after(roundMs),
  })
  sendWithUpdates(body.target, 'ping', pingCount, body.target, [])
}

function receiveAck(ping) { // End the probe, or relay the ack.
  if (probe !== null && probe.ping === ping) probe = null
  for (const relay of relays) {
    if (relay.ping !== ping || tick() > relay.endAt) continue
    relay.endAt = 0
    const origin = relay.origin
    sendWithUpdates(origin, 'ack', relay.originPing, origin, [])
  }
}

function applyUpdate(id, belief, incarnation) {
  if (id === self) {
    if (belief !== LIVE) refute(incarnation)
    return
  }
  if (!overrides(id, belief, incarnation)) return
  if (!members.includes(id)) addMember(id, incarnation)
  setBelief(id, belief, incarnation)
  removeFrom(suspects, id)
  if (belief === SUSPECT) startSuspicion(id)
  if (belief === DEAD || belief === REMOVED) {
    removeFrom(members, id)
    deletedAt[id] = incarnation
  }
}

function overrides(id, belief, incarnation) { // Is it newer?
  if (!members.includes(id)) {
    return belief === LIVE && incarnation > deletedAt[id]
  }
  if (belief === DEAD || belief === REMOVED) {
    return incarnation >= readmittedAt[id]
  }
  if (incarnation > memberList[id]) return true
  const isNewSuspicion = belief === SUSPECT && beliefs[id] !== SUSPECT
  return isNewSuspicion && incarnation === memberList[id]
}

function refute(incarnation) { // Alive, with a higher number.
  if (incarnation < memberList[self]) return
  setBelief(self, LIVE, incarnation + 1)
}

function startSuspicion(id) { // Give the member time to refute.
  suspects.push(id)
  suspicionEnds[id] = after(suspicionMult * logClusterSize() * roundMs)
}

function setBelief(id, belief, incarnation) {
  beliefs[id] = belief
  memberList[id] = belief === REMOVED ? ABSENT : incarnation
  enqueue(createUpdate(id, belief, incarnation))
}

function createUpdate(member, belief, incarnation) {
  let word = 'dead'
  if (belief === LIVE) word = 'alive'
  if (belief === SUSPECT) word = 'suspect'
  const isFromMember = belief === LIVE || belief === REMOVED
  return {
    word,
    member,
    incarnation,
    from: isFromMember ? member : self,
    address: 0,
    meta: 0,
    place: member,
    told: 0,
  }
}

function beliefIn(update) {
  if (update.word === 'alive') return LIVE
  if (update.word === 'suspect') return SUSPECT
  const hasLeft = update.from === update.member
  return hasLeft ? REMOVED : DEAD
}

function enqueue(latest) { // Keep one update per member.
  dequeue(latest.member)
  updateQueue.splice(0, 0, latest)
}

function dequeue(id) {
  const others = []
  for (const update of updateQueue) {
    if (update.member !== id) others.push(update)
  }
  updateQueue = others
}

function sendWithUpdates(to, kind, ping, target, updates) {
  const limit = updatesPerMessage === 0 ? 70 : updatesPerMessage
  for (const update of sorted(updateQueue, 'told')) {
    if (updates.length === limit) break
    update.told += 1
    updates.push(update)
  }
  const remaining = []
  const maxSends = retransmitMult * logClusterSize()
  for (const update of updateQueue) {
    if (update.told < maxSends) remaining.push(update)
  }
  updateQueue = remaining
  const bytes = 15 + 20 * updates.length
  send(to, kind, createBody(ping, target, updates), bytes)
}

function sendAllMembers(to, kind) { // Used for joining.
  const updates = []
  for (const id of members) {
    updates.push(createUpdate(id, beliefs[id], memberList[id]))
  }
  const bytes = 30 + 65 * updates.length
  send(to, kind, createBody(0, to, updates), bytes)
}

function createBody(ping, target, updates) {
  return {
    address: 0,
    sender: 0,
    nack: false,
    ping,
    target,
    incarnation: memberList[self],
    updates,
  }
}

function addMember(id, incarnation) {
  if (deletedAt[id] !== ABSENT) readmittedAt[id] = incarnation
  const position = random(members.length + 1, 'place of ' + id)
  members.splice(position, 0, id)
}

function removeFrom(list, id) {
  if (list.includes(id)) list.splice(list.indexOf(id), 1)
}

function peersExcept(excluded) {
  const peers = []
  for (const id of members) {
    if (id !== self && id !== excluded) peers.push(id)
  }
  return peers
}

function logClusterSize() {
  return ceil(log(members.length + 1))
}

function joinThroughSeed() {
  const unknownSeeds = []
  for (const id of seeds) {
    const isKnown = members.includes(id) || deletedAt[id] !== ABSENT
    if (!isKnown) unknownSeeds.push(id)
  }
  for (const id of pick(unknownSeeds, 1, 'seed')) onJoin(id)
}

function forgetDeleted() { // A node that lost everyone starts afresh.
  for (const id of range(nodes)) {
    if (deletedAt[id] === ABSENT) continue
    beliefs[id] = REMOVED
    memberList[id] = ABSENT
    deletedAt[id] = ABSENT
    readmittedAt[id] = 0
    dequeue(id)
  }
}

function onJoin(id) {
  sendAllMembers(id, 'push-pull')
}

function onLeave() {
  removeFrom(members, self)
  enqueue(createUpdate(self, REMOVED, memberList[self]))
  const count = retransmitMult * logClusterSize()
  for (const id of pick(members, count, 'gossip')) {
    if (updateQueue.length > 0) sendWithUpdates(id, 'gossip', 0, id, [])
  }
}

function resume(last) { // Come back with a higher incarnation.
  for (const id of last.members) {
    if (id === self) continue
    members.push(id)
    beliefs[id] = LIVE
    memberList[id] = last.memberList[id]
  }
  setBelief(self, LIVE, last.memberList[self] + 1)
}
`
