/** Listing of timestamp gossip. It keeps the function names of the short Go example that the protocol follows. */
export const TIMESTAMPS = `let memberList = perMember(ABSENT)
let beliefs = perMember(UNKNOWN)
let alarm = Infinity

function start() {
  memberList[self] = now()
  beliefs[self] = LIVE
}

function onRound() {
  memberList[self] = max(now(), memberList[self])
  onAlarm()
  if (spread === 'broadcast') UpdateMemberList()
  else Gossip()
}

function onAlarm() {
  alarm = Infinity
  for (const id of range(nodes)) {
    if (id === self || memberList[id] === ABSENT) continue
    const age = now() - memberList[id]
    const isLive = age <= tFailMs
    const limit = isLive ? tFailMs : tCleanupMs
    beliefs[id] = isLive ? LIVE : age <= limit ? STALE : REMOVED
    if (age > limit) memberList[id] = ABSENT
    else alarm = min(alarm, memberList[id] + limit)
  }
}

function onMessage(from, kind, list) {
  const asks = kind === 'request'
  const tells = !asks || exchange === 'push-pull'
  if (tells || beliefs[from] !== LIVE) Receive(list)
  if (asks) send(from, 'reply', liveMembers(false))
}

function Gossip() {
  for (const id of selectRandomNode(fanout)) Call(id)
}

function UpdateMemberList() {
  for (const id of callable()) {
    if (spread === 'relay') send(id, 'push', liveMembers(false))
    else Call(id)
  }
}

function Call(id) {
  const kind = exchange === 'push' ? 'push' : 'request'
  send(id, kind, liveMembers(exchange === 'pull'))
}

function Receive(list) {
  let hasLearned = false
  for (const id of range(nodes)) {
    const isNewer = list[id] > memberList[id]
    const isFresh = now() - list[id] <= tFailMs
    if (id === self || !isNewer || !isFresh) continue
    memberList[id] = list[id]
    beliefs[id] = LIVE
    alarm = min(alarm, list[id] + tFailMs)
    hasLearned = true
  }
  if (hasLearned && spread === 'relay') UpdateMemberList()
}

function selectRandomNode(count) {
  return pick(callable(), count, 'target')
}

function callable() {
  if (topology !== 'full') return neighbours()
  const found = []
  for (const id of range(nodes)) if (FindNodeByID(id)) found.push(id)
  return found.length > 0 ? found : pick(seeds, 1, 'seed')
}

function FindNodeByID(id) {
  if (memberList[id] === ABSENT) return seeds.includes(id)
  return id !== self && beliefs[id] === LIVE
}

function liveMembers(onlyMyself) {
  const list = copy(memberList)
  for (const id of range(nodes)) {
    const isOld = now() - list[id] > tFailMs
    if (id !== self && (onlyMyself || isOld)) list[id] = ABSENT
  }
  return list
}
`
