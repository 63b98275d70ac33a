/** Listing of Redis Cluster's failure detector, with the function names of cluster_legacy.c. */
export const REDIS = `const BAN_MS = 60000
let memberList = perMember(ABSENT) // Configuration epochs.
let beliefs = perMember(UNKNOWN) // SUSPECT: PFAIL. DEAD: FAIL.
let peers = []
let confirmations = perMember(0) // Failure reports per member.
let banEnds = perMember(ABSENT)
let lastCron = 0
let isCronDelayed = false
let wake = 0

function start() {
  memberList[self] = self + 1
  beliefs[self] = LIVE
  lastCron = now()
  wake = tick() + 1
  for (const id of range(nodes)) {
    peers.push(createClusterNode())
    if (seeds.includes(id)) peers[id].pingKind = 'meet'
  }
}

function createClusterNode() {
  return {
    pingKind: null,
    linkCreated: ABSENT,
    pingSent: ABSENT,
    pongReceived: ABSENT,
    dataReceived: ABSENT,
    failTime: ABSENT,
    failReports: perMember(ABSENT),
  }
}

function onRound() {
  wake = tick()
  if (shouldDelayCron()) beginRound()
  else pingLeastRecent()
}

function pingLeastRecent() { // Of five random peers.
  let oldest = null
  let oldestPong = Infinity
  for (const id of pick(knownPeers(), 5, 'ping')) {
    const peer = peers[id]
    if (peer.pingSent === ABSENT && peer.pongReceived < oldestPong) {
      oldest = id
      oldestPong = peer.pongReceived
    }
  }
  if (oldest !== null) ping(oldest)
}

function onWake() {
  isCronDelayed = shouldDelayCron()
  if (isCronDelayed) {
    wake = tick() + 1
    return
  }
  wake = tick() + cronTicks()
  lastCron = now()
  for (const id of range(nodes)) {
    if (peers[id].pingKind !== null) clusterCron(id)
  }
}

function cronTicks() {
  return max(1, floor(ticksPerRound / 10))
}

function shouldDelayCron() { // After a pause, messages go first.
  const cronMs = (cronTicks() * roundMs) / ticksPerRound
  const wasPaused = now() - lastCron > 2 * cronMs
  return wasPaused && !isCronDelayed
}

function clusterCron(id) { // Connect, ping or check a timeout.
  const peer = peers[id]
  if (peer.linkCreated === ABSENT) {
    peer.linkCreated = now()
    ping(id)
  } else if (peer.pingSent === ABSENT) {
    if (now() - peer.pongReceived > nodeTimeoutMs / 2) ping(id)
  } else if (isListed(beliefs[id])) {
    checkNodeTimeout(id)
  } else {
    checkHandshakeTimeout(id)
  }
}

function checkNodeTimeout(id) { // PFAIL is one node's opinion.
  const peer = peers[id]
  const silentMs = silenceOf(peer)
  const hasTimedOut = silentMs > nodeTimeoutMs
  if (hasTimedOut && beliefs[id] === LIVE) beliefs[id] = SUSPECT
  const isLinkOld = now() - peer.linkCreated > nodeTimeoutMs
  const isQuiet = silentMs > nodeTimeoutMs / 2
  const isPingOld = now() - peer.pingSent > nodeTimeoutMs
  const isPingLost = isPingOld && beliefs[id] !== LIVE
  if (isLinkOld && (isQuiet || isPingLost)) freeClusterLink(peer)
}

function checkHandshakeTimeout(id) {
  const waitedMs = now() - peers[id].pingSent
  const timeoutMs = max(nodeTimeoutMs, 1000)
  if (waitedMs > timeoutMs) peers[id] = createClusterNode()
}

function silenceOf(peer) {
  return now() - max(peer.pingSent, peer.dataReceived)
}

function freeClusterLink(peer) { // The next cron reconnects.
  peer.linkCreated = ABSENT
}

function ping(id) {
  const peer = peers[id]
  if (peer.pingSent === ABSENT) peer.pingSent = now()
  clusterSendPing(id, peer.pingKind)
  peer.pingKind = 'ping'
}

function clusterSendPing(to, kind) {
  const entries = []
  for (const id of chooseGossip(to)) entries.push(gossipEntry(id))
  const bans = []
  for (const member of having(beliefs, REMOVED)) {
    const ttlMs = banEnds[member] - now()
    if (ttlMs > 0) bans.push({ member, belief: REMOVED, ttlMs })
  }
  const bytes = 104 * entries.length + 56 * bans.length + 48
  clusterSendMessage(to, kind, entries.concat(bans), bytes)
}

function chooseGossip(to) { // A random sample, and all in PFAIL.
  const known = knownPeers()
  const candidates = []
  for (const id of known) {
    if (id !== to && beliefs[id] !== SUSPECT) candidates.push(id)
  }
  const clusterSize = known.length + 1
  const wanted = max(3, floor(clusterSize / 10))
  const available = max(0, clusterSize - 2)
  const count = min(wanted, available)
  const sample = pick(candidates, count, 'news for ' + to)
  return sample.concat(having(beliefs, SUSPECT))
}

function gossipEntry(id) {
  const seconds = floor(peers[id].pongReceived / 1000)
  return { member: id, belief: beliefs[id], answeredMs: seconds * 1000 }
}

function clusterSendMessage(to, kind, entries, bytes) {
  const headerBytes = 2256
  const body = { sender: self, epoch: memberList[self], entries }
  send(to, kind, body, headerBytes + bytes, 'stream')
}

function onMessage(from, kind, body) {
  if (kind === 'meet' || kind === 'ping') clusterSendPing(from, 'ack')
  if (!isListed(beliefs[from])) {
    continueHandshake(from, kind)
    return
  }
  if (kind === 'ack') receivePong(from)
  recordData(peers[from])
  memberList[from] = max(body.epoch, memberList[from])
  for (const entry of body.entries) {
    if (entry.member !== self) receiveEntry(entry, from, kind)
  }
}

function continueHandshake(id, kind) {
  const hasStarted = peers[id].pingKind !== null
  if (kind === 'meet' && !hasStarted) peers[id].pingKind = 'ping'
  if (kind === 'ack' && hasStarted) {
    clusterAddNode(id, LIVE)
    receivePong(id)
  }
}

function clusterAddNode(id, belief) {
  beliefs[id] = belief
  peers[id].pingKind = 'ping'
}

function receivePong(id) { // Clears PFAIL at once, FAIL later.
  const peer = peers[id]
  peer.pongReceived = now()
  peer.pingSent = ABSENT
  const isFailedMaster = beliefs[id] === DEAD && isMaster(id)
  const staysFailed = isFailedMaster && isRecent(peer.failTime)
  if (!staysFailed) beliefs[id] = LIVE
}

function recordData(peer) {
  const isWaiting = peer.pingSent !== ABSENT
  const wasSilent = silenceOf(peer) > nodeTimeoutMs / 2
  if (isWaiting && wasSilent) freeClusterLink(peer)
  peer.dataReceived = now()
}

function receiveEntry(entry, from, kind) {
  const id = entry.member
  if (entry.belief === REMOVED) {
    forget(id, entry.ttlMs)
  } else if (!isListed(beliefs[id])) {
    const isBanned = banEnds[id] > now()
    if (kind !== 'fail' && !isBanned) clusterAddNode(id, entry.belief)
  } else if (kind === 'fail') {
    if (beliefs[id] !== DEAD) markAsFailing(id)
  } else if (entry.belief === LIVE) {
    adoptPongTime(id, entry.answeredMs)
    setFailureReport(id, from, ABSENT)
  } else {
    setFailureReport(id, from, now())
    markNodeAsFailingIfNeeded(id)
  }
}

function adoptPongTime(id, pongTime) { // Saves a ping.
  const peer = peers[id]
  if (peer.pingSent !== ABSENT || confirmations[id] > 0) return
  const isInFuture = pongTime > now() + 500
  if (!isInFuture) peer.pongReceived = max(pongTime, peer.pongReceived)
}

function setFailureReport(id, reporter, time) {
  const reports = peers[id].failReports
  for (const other of range(nodes)) {
    if (!isRecent(reports[other])) reports[other] = ABSENT
  }
  reports[reporter] = time
  countReports(id)
}

function countReports(id) {
  const withoutReport = having(peers[id].failReports, ABSENT)
  confirmations[id] = nodes - withoutReport.length
}

function markNodeAsFailingIfNeeded(id) { // FAIL needs a quorum.
  if (beliefs[id] !== SUSPECT) return
  const votesWithOwn = confirmations[id] + 1
  if (votesWithOwn < quorum()) return
  markAsFailing(id)
  for (const to of knownPeers()) {
    clusterSendMessage(to, 'fail', [gossipEntry(id)], 40)
  }
}

function markAsFailing(id) {
  beliefs[id] = DEAD
  peers[id].failTime = now()
}

function quorum() { // A majority of the masters.
  let masters = 1
  for (const id of knownPeers()) {
    if (isMaster(id)) masters += 1
  }
  return floor(masters / 2) + 1
}

function knownPeers() {
  const found = []
  for (const id of range(nodes)) {
    if (id !== self && isListed(beliefs[id])) found.push(id)
  }
  return found
}

function isListed(belief) {
  return belief !== UNKNOWN && belief !== REMOVED
}

function isMaster(id) {
  return memberList[id] !== ABSENT
}

function isRecent(time) {
  return now() - time <= 2 * nodeTimeoutMs
}

function onJoin(id) {
  wake = tick()
  if (!isListed(beliefs[id])) peers[id].pingKind = 'meet'
}

function onRemove(id) {
  wake = tick()
  forget(id, BAN_MS)
}

function forget(id, ttlMs) { // Banned, so gossip cannot add it.
  if (id === self || !isListed(beliefs[id])) return
  peers[id] = createClusterNode()
  memberList[id] = ABSENT
  beliefs[id] = REMOVED
  banEnds[id] = now() + ttlMs
  for (const other of range(nodes)) {
    peers[other].failReports[id] = ABSENT
    countReports(other)
  }
}

function resume(last) {
  start()
  for (const id of range(nodes)) {
    if (id === self || !isListed(last.beliefs[id])) continue
    memberList[id] = last.memberList[id]
    beliefs[id] = last.beliefs[id] === DEAD ? DEAD : LIVE
    peers[id].pingKind = 'ping'
    peers[id].pongReceived = now()
    peers[id].failTime = now()
  }
}
`
