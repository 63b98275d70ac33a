/** Listing of timestamp gossip. It keeps the function names of the short Go example that the protocol follows. */
export const TIMESTAMPS = `let memberList = perMember(ABSENT) // Each member's timestamp.
let beliefs = perMember(UNKNOWN) // LIVE, STALE or REMOVED.
let alarm = Infinity // When the next entry expires.

function start() { // At first a node lists only itself.
  memberList[self] = now()
  beliefs[self] = LIVE
}

function onRound() { // Renew this node's timestamp and send it.
  memberList[self] = max(now(), memberList[self])
  onAlarm()
  if (spread === 'broadcast') UpdateMemberList()
  else Gossip()
}

function onAlarm() { // Stale after T_fail, gone after T_cleanup.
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

function onMessage(from, kind, list) { // Merge; reply if asked.
  const asks = kind === 'request'
  const tells = !asks || exchange === 'push-pull'
  if (tells || beliefs[from] !== LIVE) Receive(list)
  if (asks) send(from, 'reply', liveMembers(false))
}

function Gossip() { // Call as many members as fanout says.
  for (const id of selectRandomNode(fanout)) Call(id)
}

function UpdateMemberList() { // Send the list to everyone.
  for (const id of callable()) {
    if (spread === 'relay') send(id, 'push', liveMembers(false))
    else Call(id)
  }
}

function Call(id) { // Start an exchange with one member.
  const kind = exchange === 'push' ? 'push' : 'request'
  send(id, kind, liveMembers(exchange === 'pull'))
}

function Receive(list) { // Take what is newer and not expired.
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
  const drawn = pick(callable(), count, 'target')
  return drawn.concat(extraPartners(drawn))
}

function callable() { // The partners to choose from.
  if (topology !== 'full') return neighbours()
  const found = []
  for (const id of range(nodes)) if (FindNodeByID(id)) found.push(id)
  return found.length > 0 ? found : pick(seeds, 1, 'seed')
}

function FindNodeByID(id) { // Whether a member can be called.
  if (memberList[id] === ABSENT) return seeds.includes(id)
  return id !== self && beliefs[id] === LIVE
}

function liveMembers(onlyMyself) { // The entries to send.
  const list = copy(memberList)
  for (const id of range(nodes)) {
    const isOld = now() - list[id] > tFailMs
    if (id !== self && (onlyMyself || isOld)) list[id] = ABSENT
  }
  return list
}

const joinEnd = elapsed() + tFailMs // Set when the node starts.

function extraPartners(drawn) { // One per retried seed node.
  if (elapsed() <= joinEnd || topology !== 'full') return []
  let retries = 0
  for (const id of drawn) if (beliefs[id] !== LIVE) retries += 1
  if (retries === 0) return []
  const others = []
  for (const id of having(beliefs, LIVE)) {
    if (id !== self && !drawn.includes(id)) others.push(id)
  }
  return pick(others, retries, 'partner')
}
`
