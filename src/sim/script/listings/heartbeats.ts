/**
 * Listing of heartbeat gossip (van Renesse, Minsky and Hayden 1998). T_fail and T_cleanup are the paper's
 * names; it names no functions.
 */
export const HEARTBEATS = `let memberList = perMember(ABSENT) // Each member's counter.
let beliefs = perMember(UNKNOWN)
let heard = perMember(0) // When it last rose, in local time.
let timer = Infinity // When the next entry expires.

function start() {
  memberList[self] = 0
  beliefs[self] = LIVE
  heard[self] = elapsed()
}

function onRound() { // Count one heartbeat, then spread it.
  memberList[self] += 1
  heard[self] = elapsed()
  gossip()
}

function onMessage(from, kind, list) { // The higher counter wins.
  for (const id of range(nodes)) {
    if (id === self || list[id] <= memberList[id]) continue
    memberList[id] = list[id]
    heard[id] = elapsed()
    beliefs[id] = LIVE
    timer = min(timer, elapsed() + tFailMs)
  }
}

function onTimer() { // Stale after T_fail, gone after T_cleanup.
  for (const id of range(nodes)) {
    if (id === self || memberList[id] === ABSENT) continue
    const silent = elapsed() - heard[id]
    const hasFailed = silent > tFailMs
    const limit = hasFailed ? tCleanupMs : tFailMs
    beliefs[id] = hasFailed ? STALE : LIVE
    if (silent > limit) forget(id)
    else timer = min(timer, heard[id] + limit)
  }
}

function forget(id) {
  beliefs[id] = REMOVED
  memberList[id] = ABSENT
}

function gossip() { // Send the counters to random members.
  const list = copy(memberList)
  for (const id of range(nodes)) {
    if (withhold && beliefs[id] !== LIVE) list[id] = ABSENT
  }
  for (const id of choosePartners()) send(id, 'push', list)
}

function choosePartners() {
  if (topology !== 'full') return pick(neighbours(), fanout, 'target')
  const found = []
  for (const id of range(nodes)) {
    if (id !== self && isCandidate(id)) found.push(id)
  }
  if (found.length === 0) return pick(seeds, 1, 'seed')
  const drawn = pick(found, fanout, 'target')
  return drawn.concat(extraPartners(drawn))
}

function isCandidate(id) { // A live member, or an unknown seed.
  if (memberList[id] === ABSENT) return seeds.includes(id)
  return beliefs[id] === LIVE
}

const joinEnd = elapsed() + tFailMs // Set when the node starts.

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

function resume() { // Time spent down does not count as silence.
  const away = elapsed() - heard[self]
  for (const id of range(nodes)) heard[id] += away
  timer += away
}
`
