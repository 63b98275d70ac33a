/** Listing of peer sampling (Jelasity et al. 2007). HEALING and SWAPPING are the paper's H and S. */
export const PEER_SAMPLING = `const HALF = floor(viewSize / 2)
const HEALING = policy === 'healer' ? HALF : 0
const SWAPPING = policy === 'swapper' ? HALF : 0
let view = [] // The few members that this node knows, with ages.
let memberList = perMember(ABSENT)
let beliefs = perMember(UNKNOWN)
let ages = perMember(0)

function onRound() { // Offer entries to one member of the view.
  for (const partner of pick(view, 1, 'partner')) {
    sendOffer(partner.member, 'offer')
    if (exchange === 'push') increaseAges()
  }
}

function onMessage(from, kind, offer) {
  if (kind === 'offer' && exchange === 'push-pull') {
    sendOffer(from, 'reply')
  }
  for (const entry of offer) keepYounger(entry)
  trimView()
  increaseAges()
}

function sendOffer(to, kind) { // Itself, and part of its view.
  view = pick(view, view.length, 'shuffle')
  const oldest = removeOldest(HEALING)
  view = view.concat(oldest)
  const offer = [{ member: self, age: 0 }]
  for (const entry of view) {
    if (offer.length < HALF) offer.push(entry)
  }
  send(to, kind, offer, 8 * offer.length)
}

function trimView() { // Drop old, then sent, then random entries.
  removeOldest(min(HEALING, excess()))
  // The entries at the front are those just offered.
  view.splice(0, min(SWAPPING, excess()))
  while (excess() > 0) view.splice(random(view.length, 'drop'), 1)
}

function excess() {
  return max(0, view.length - viewSize)
}

function keepYounger(entry) { // One entry per member.
  if (entry.member === self) return
  for (const held of view) {
    if (held.member !== entry.member) continue
    if (held.age <= entry.age) return
    view.splice(view.indexOf(held), 1)
    break
  }
  view.push(entry)
}

function removeOldest(count) {
  const oldest = sorted(view, 'age')
  oldest.splice(0, max(0, view.length - count))
  for (const entry of oldest) view.splice(view.indexOf(entry), 1)
  return oldest
}

function increaseAges() {
  for (const entry of view) entry.age += 1
  showView()
}

// The page draws the view from beliefs and ages.
function showView() {
  beliefs = perMember(UNKNOWN)
  ages = perMember(0)
  for (const entry of view) {
    beliefs[entry.member] = LIVE
    ages[entry.member] = entry.age
  }
}

function onJoin(through) {
  sendOffer(through, 'offer')
}

function start() {
  for (const member of firstMembers()) {
    if (view.length < viewSize) view.push({ member: member, age: 0 })
  }
  showView()
}

function firstMembers() { // The view that a node starts with.
  if (tick() > 0) return seeds
  if (overlay === 'star') return seeds.length > 0 ? [seeds[0]] : []
  const others = []
  for (let step = 1; step < nodes; step += 1) {
    const member = (self + step) % nodes
    if (!lateJoiners.includes(member)) others.push(member)
  }
  if (overlay === 'random') return pick(others, viewSize, 'overlay')
  // Keep the nearest members on both sides.
  if (others.length > viewSize) {
    others.splice(ceil(viewSize / 2), others.length - viewSize)
  }
  return others
}
`
