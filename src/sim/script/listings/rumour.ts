/**
 * Listing of rumour mongering (Demers et al. 1987, section 1.4), with the paper's susceptible, infective and
 * removed.
 */
export const RUMOUR = `const ORIGIN = 0
const SUSCEPTIBLE = 0 // Has not heard the rumour.
const INFECTIVE = 1 // Knows it and spreads it.
const REMOVED = 2 // Knows it, but has lost interest.
let memberList = perMember(ABSENT)
let beliefs = perMember(LIVE)
let phase = SUSCEPTIBLE
let heardIn = 0 // The round in which the rumour arrived.
let misses = 0 // Rounds in a row with only useless calls.
let told = 0
let wasUseful = false
let wasUseless = false
let awake = exchange === 'pull'

function start() {
  if (self === ORIGIN) infect(1)
}

function infect(rumour) {
  memberList[ORIGIN] = rumour
  phase = INFECTIVE
  heardIn = round()
  misses = 0
  awake = true
}

function onRound() { // Push to, or pull from, one neighbour.
  if (phase === INFECTIVE && (wasUseful || wasUseless)) updateInterest()
  wasUseful = false
  wasUseless = false
  for (const partner of pick(neighbours(), 1, 'partner')) {
    if (exchange === 'pull') send(partner, 'request', null, 8)
    else sendRumour(partner)
  }
  awake = exchange === 'pull' || phase === INFECTIVE
}

function updateInterest() {
  if (wasUseful) {
    misses = 0
  } else {
    misses += 1
    if (losesInterest()) phase = REMOVED
  }
}

function losesInterest() { // After k misses, or with chance 1/k.
  if (interest === 'counter') return misses >= k
  return random(k, 'coin') === 0
}

function sendRumour(id) { // Not in the round of its arrival.
  if (phase !== INFECTIVE || heardIn === round()) return
  told += 1
  if (!feedback) wasUseless = true
  send(id, 'rumour', [memberList[ORIGIN]], 32)
}

function onMessage(from, kind, list) {
  if (kind === 'request') sendRumour(from)
  if (kind === 'news') wasUseful = true
  if (kind === 'known') wasUseless = true
  if (kind !== 'rumour') return
  const isKnown = self === ORIGIN || memberList[ORIGIN] >= list[0]
  const wasKnown = isKnown && heardIn < round()
  if (!isKnown) infect(list[0])
  if (feedback) send(from, wasKnown ? 'known' : 'news', null, 8)
}
`
