/** Listing of φ accrual (Hayashibara et al. 2004), in Apache Pekko's form. */
export const PHI = `const MAX_PAUSE_ROUNDS = 5
const MAX_INT32 = 2147483647
let memberList = perMember(ABSENT) // Each member's counter.
let beliefs = perMember(UNKNOWN)
let histories = [] // The intervals between its heartbeats.
let meanUs = perMember(0) // For the charts, as is sdUs.
let sdUs = perMember(0)
let lastCheck = 0
let lastPause = ABSENT

function start() {
  memberList[self] = newGeneration()
  beliefs[self] = LIVE
  lastCheck = elapsed()
  for (const id of range(nodes)) {
    histories.push({ lastArrival: ABSENT, intervals: [] })
  }
}

function onRound() {
  memberList[self] += 1
  detectOwnPause()
  if (!wasJustPaused()) checkMembers()
  gossip()
  if (carrier === 'direct') broadcast('beat')
}

function checkMembers() {
  for (const id of having(beliefs, LIVE)) {
    if (id !== self && phi(id) >= threshold) beliefs[id] = STALE
  }
}

function phi(id) { // 1: a 10% chance of so long a silence. 2: 1%.
  const history = histories[id]
  const silenceMs = elapsed() - history.lastArrival
  const expectedMs = history.mean + pauseMs
  const sdMs = max(history.sd, minSdMs)
  const zScore = (silenceMs - expectedMs) / sdMs
  const chanceOfLaterArrival = normalTail(zScore)
  return -log10(chanceOfLaterArrival)
}

function normalTail(z) { // A logistic approximation.
  const odds = exp(-z * (1.5976 + 0.070566 * z * z))
  if (z > 0) return odds / (1 + odds)
  return 1 - 1 / (1 + odds)
}

function onMessage(from, kind, list) { // The higher counter wins.
  for (const id of range(nodes)) {
    if (id === self || list[id] <= memberList[id]) continue
    if (countsAsHeartbeat(id, kind)) recordHeartbeat(id, list[id])
  }
  const isCurrent = list[from] === memberList[from]
  if (kind === 'farewell' && isCurrent) beliefs[from] = STALE
  if (kind === 'request') send(from, 'reply', memberList)
}

function countsAsHeartbeat(id, kind) {
  const isDirect = kind === 'beat' || kind === 'farewell'
  const isNewMember = memberList[id] === ABSENT
  return isDirect || isNewMember || carrier === 'gossip'
}

function recordHeartbeat(id, counter) {
  const history = histories[id]
  if (history.lastArrival === ABSENT) {
    addEstimates(history)
  } else if (phi(id) < threshold) {
    addInterval(history, max(0, elapsed() - history.lastArrival))
  }
  history.lastArrival = elapsed()
  meanUs[id] = toMicroseconds(history.mean)
  sdUs[id] = toMicroseconds(history.sd)
  memberList[id] = counter
  beliefs[id] = LIVE
}

function addEstimates(history) { // A guess to start from.
  const sdMs = floor(estimateMs / 4)
  addInterval(history, estimateMs - sdMs)
  addInterval(history, estimateMs + sdMs)
}

function addInterval(history, intervalMs) { // A sliding window.
  history.intervals.push(intervalMs)
  if (history.intervals.length > window) history.intervals.shift()
  history.mean = max(0.001, mean(history.intervals))
  history.sd = deviation(history.intervals)
}

function toMicroseconds(ms) {
  const rounded = floor(ms * 1000 + 0.5)
  return min(rounded, MAX_INT32)
}

function detectOwnPause() { // It makes everyone seem silent.
  const sinceCheckMs = elapsed() - lastCheck
  if (sinceCheckMs > MAX_PAUSE_ROUNDS * roundMs) lastPause = elapsed()
  lastCheck = elapsed()
}

function wasJustPaused() {
  return elapsed() - lastPause < MAX_PAUSE_ROUNDS * roundMs
}

function gossip() {
  const kind = exchange === 'push' ? 'push' : 'request'
  for (const id of choosePartners()) send(id, kind, memberList)
  for (const id of maybeChooseStale()) send(id, kind, memberList)
}

function choosePartners() {
  const candidates = []
  for (const id of range(nodes)) {
    const isLivePeer = id !== self && beliefs[id] === LIVE
    const isUnknownSeed = beliefs[id] === UNKNOWN && seeds.includes(id)
    if (isLivePeer || isUnknownSeed) candidates.push(id)
  }
  if (candidates.length === 0) return pick(seeds, 1, 'seed')
  const drawn = pick(candidates, fanout, 'target')
  return drawn.concat(extraPartners(drawn))
}

const joinEnd = elapsed() + 20 * roundMs // Set when the node starts.

function extraPartners(drawn) { // One per retried seed node.
  if (elapsed() <= joinEnd) return []
  let retries = 0
  for (const id of drawn) if (beliefs[id] !== LIVE) retries += 1
  if (retries === 0) return []
  const others = []
  for (const id of having(beliefs, LIVE)) {
    if (id !== self && !drawn.includes(id)) others.push(id)
  }
  return pick(others, retries, 'partner')
}

function maybeChooseStale() { // So that a partition can heal.
  const live = having(beliefs, LIVE)
  const stale = having(beliefs, STALE)
  const shouldTry = random(live.length + 1, 'gone') < stale.length
  if (!shouldTry) return []
  return pick(stale, 1, 'which')
}

function broadcast(kind) {
  const list = perMember(ABSENT)
  list[self] = memberList[self]
  for (const id of range(nodes)) {
    if (id !== self && memberList[id] !== ABSENT) send(id, kind, list)
  }
}

function onLeave() {
  broadcast('farewell')
}

function resume() { // Time spent down does not count as silence.
  const downtimeMs = elapsed() - lastCheck
  for (const history of histories) history.lastArrival += downtimeMs
  lastCheck = elapsed()
  lastPause = ABSENT
  memberList[self] = max(newGeneration(), memberList[self])
}
`
