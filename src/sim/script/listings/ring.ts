/** Listing of ring heartbeating, in which each node monitors its predecessor. */
export const RING = `let memberList = perMember(ABSENT)
let beliefs = perMember(LIVE)
let watched = self, greets = true
let beatAt = 0, timer = Infinity

function start() {
  memberList[self] = max(newGeneration(), memberList[self])
  beatAt = elapsed()
  greets = true
  watch()
}

function resume() {
  timer += elapsed() - beatAt
  start()
}

function onJoin() {
  beliefs = perMember(LIVE)
  greets = true
  beginRound()
  watch()
}

function watch() {
  const before = neighbour(self, -1)
  if (before === watched && timer !== Infinity) return
  watched = before
  timer = before === self ? Infinity : elapsed() + tFailMs
}

function neighbour(id, step) {
  let next = (id + step + nodes) % nodes
  while (beliefs[next] !== LIVE) next = (next + step + nodes) % nodes
  return next
}

function onRound() {
  memberList[self] += 1
  beatAt = elapsed()
  if (greets) tellEveryone('hello', self)
  else tell(neighbour(self, 1), 'beat', [self])
  greets = false
}

function onTimer() {
  beliefs[watched] = DEAD
  tellEveryone('gone', watched)
  watch()
}

function onLeave() { tellEveryone('gone', self) }

function tellEveryone(kind, id) {
  for (const to of range(nodes)) tell(to, kind, [id])
}

function tell(to, kind, about) {
  if (to === self || about.length === 0) return
  const list = join(perMember(ABSENT), perMember(ABSENT))
  for (const id of about) list[id] = memberList[id]
  for (const id of about) list[nodes + id] = 1
  send(to, kind, list, 8 * about.length)
}

function onMessage(from, kind, list) {
  if (kind === 'gone' || kind === 'back') readNews(kind, list)
  else if (list[from] > memberList[from]) hear(from, kind, list)
  watch()
}

function hear(from, kind, list) {
  const wasDead = beliefs[from] === DEAD
  memberList[from] = list[from]
  beliefs[from] = LIVE
  if (from === watched) timer = elapsed() + tFailMs
  const dead = []
  for (const id of range(nodes)) if (beliefs[id] === DEAD) dead.push(id)
  if (neighbour(from, 1) !== self) return
  if (kind === 'hello') tell(from, 'gone', dead)
  else if (wasDead) tellEveryone('back', from)
}

function readNews(kind, list) {
  for (const id of range(nodes)) {
    if (list[nodes + id] !== 1) continue
    if (id === self) greets = greets || kind === 'gone'
    else if (list[id] >= memberList[id] + (kind === 'gone' ? 0 : 1)) {
      memberList[id] = list[id]
      beliefs[id] = kind === 'gone' ? DEAD : LIVE
    }
  }
}
`
