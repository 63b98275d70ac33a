/**
 * Listing of SWIM (Das, Gupta and Motivala 2002), with the paper's ping, ping-req, ack, alive, suspect and
 * confirm.
 */
export const SWIM = `let memberList = perMember(ABSENT), beliefs = perMember(UNKNOWN)
let members = [self], queue = [], suspects = [], helped = []
let probe = null, isDue = false, pings = 0
let patience = perMember(Infinity), wake = Infinity

function start() { alive(0) }

function onRound() {
  lookAtTimes()
  isDue = true
  joinSomebody()
  pingSomebody()
}

function onWake() {
  lookAtTimes()
  pingSomebody()
}

function pingSomebody() {
  const isNext = isDue && probe === null
  for (const id of pick(others(self), isNext ? 1 : 0, 'target')) {
    pings += 1
    probe = { target: id, ping: pings, incarnation: memberList[id],
      askAt: after(probeTimeoutMs), endAt: after(roundMs) }
    say(id, 'ping', pings, id)
  }
  if (isNext) isDue = false
  plan()
}

function lookAtTimes() {
  for (const id of copy(suspects))
    if (tick() >= patience[id]) hear(news(id, DEAD, memberList[id]))
  while (helped.length > 0 && tick() >= helped[0].endAt) helped.shift()
  if (probe === null) return
  const id = probe.target, incarnation = probe.incarnation
  if (tick() >= probe.endAt) {
    probe = null
    const word = suspicion ? SUSPECT : DEAD
    if (memberList[id] >= incarnation) hear(news(id, word, incarnation))
  } else if (tick() >= probe.askAt) {
    probe.askAt = Infinity
    for (const helper of pick(others(id), indirectChecks, 'helpers'))
      say(helper, 'ping-req', probe.ping, id)
  }
}

function plan() {
  wake = isDue && probe === null ? tick() : Infinity
  if (probe !== null) wake = min(probe.askAt, probe.endAt)
  for (const id of suspects) wake = min(wake, patience[id])
}

function onMessage(from, kind, said) {
  if (kind === 'ping') {
    const isStranger = !members.includes(from)
    if (isStranger) hear(news(from, LIVE, said.incarnation))
    say(from, 'ack', said.ping, from)
  }
  if (kind === 'ping-req') {
    pings += 1
    const endAt = after(roundMs)
    helped.push({ ping: pings, from, asked: said.ping, endAt })
    say(said.target, 'ping', pings, said.target)
  }
  if (kind === 'ack') hearAck(said.ping)
  if (kind === 'push-pull') tellAll(from, 'push-pull-reply')
  for (const one of said.updates) hear(one)
  plan()
}

function hearAck(ping) {
  if (probe !== null && probe.ping === ping) probe = null
  for (const one of helped) {
    if (one.ping !== ping || tick() > one.endAt) continue
    one.endAt = 0
    say(one.from, 'ack', one.asked, one.from)
  }
}

function news(member, belief, incarnation) {
  const isItsOwn = belief === LIVE || belief === REMOVED
  const word = belief === LIVE ? 'alive'
    : belief === SUSPECT ? 'suspect' : 'dead'
  return { word, member, incarnation, from: isItsOwn ? member : self,
    address: 0, meta: 0, place: member, told: 0 }
}

function beliefIn(said) {
  if (said.word === 'alive') return LIVE
  if (said.word === 'suspect') return SUSPECT
  return said.from === said.member ? REMOVED : DEAD
}

function hear(said) {
  const id = said.member, belief = beliefIn(said)
  const isListed = members.includes(id)
  const newer = said.incarnation - memberList[id]
  if (id === self) {
    if (belief !== LIVE && newer >= 0) alive(said.incarnation + 1)
    return
  }
  if (belief === LIVE ? isListed && newer <= 0 : !isListed) return
  const isOld = newer < 0 || (newer === 0 && beliefs[id] === SUSPECT)
  if (belief === SUSPECT && isOld) return
  const known = isListed ? memberList[id] : ABSENT
  if (!isListed) enter(id)
  drop(suspects, id)
  if (belief === SUSPECT) {
    suspects.push(id)
    patience[id] = after(suspicionMult * digits() * roundMs)
  }
  if (belief === DEAD || belief === REMOVED) drop(members, id)
  note(id, belief, max(said.incarnation, known))
}

function enter(id) {
  members.splice(random(members.length + 1, 'place of ' + id), 0, id)
}

function drop(list, id) {
  if (list.includes(id)) list.splice(list.indexOf(id), 1)
}

function alive(incarnation) { note(self, LIVE, incarnation) }

function digits() { return ceil(log(members.length + 1)) }

function note(id, belief, incarnation) {
  beliefs[id] = belief
  memberList[id] = belief === REMOVED ? ABSENT : incarnation
  passOn(news(id, belief, incarnation))
}

function passOn(latest) {
  const rest = [latest]
  for (const one of queue)
    if (one.member !== latest.member) rest.push(one)
  queue = rest
}

function say(to, kind, ping, target) {
  const most = updatesPerMessage === 0 ? 70 : updatesPerMessage
  const updates = [], rest = []
  for (const one of sorted(queue, 'told')) {
    if (updates.length === most) break
    one.told += 1
    updates.push(one)
  }
  for (const one of queue)
    if (one.told < retransmitMult * digits()) rest.push(one)
  queue = rest
  post(to, kind, ping, target, updates, 15 + 20 * updates.length)
}

function others(but) {
  const found = []
  for (const id of members)
    if (id !== self && id !== but) found.push(id)
  return found
}

function joinSomebody() {
  const strangers = []
  for (const id of seeds)
    if (beliefs[id] === UNKNOWN) strangers.push(id)
  const isAlone = strangers.length === 0 && members.length === 1
  const some = pick(isAlone ? seeds : strangers, 1, 'seed')
  for (const id of some) onJoin(id)
}

function onJoin(id) { tellAll(id, 'push-pull') }

function tellAll(to, kind) {
  const updates = []
  for (const id of members)
    updates.push(news(id, beliefs[id], memberList[id]))
  post(to, kind, 0, to, updates, 30 + 65 * updates.length)
}

function post(to, kind, ping, target, updates, bytes) {
  const incarnation = memberList[self]
  send(to, kind, { address: 0, sender: 0, nack: false,
    ping, target, incarnation, updates }, bytes)
}

function onLeave() {
  drop(members, self)
  passOn(news(self, REMOVED, memberList[self]))
  for (const id of pick(members, retransmitMult * digits(), 'gossip'))
    if (queue.length > 0) say(id, 'gossip', 0, id)
}

function resume(last) {
  for (const id of last.members) {
    if (id === self) continue
    members.push(id)
    beliefs[id] = LIVE
    memberList[id] = last.memberList[id]
  }
  alive(last.memberList[self] + 1)
}
`
