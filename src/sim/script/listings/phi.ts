/** Listing of φ accrual (Hayashibara et al. 2004), in Apache Pekko's form. */
export const PHI = `let memberList = perMember(ABSENT), beliefs = perMember(UNKNOWN)
let meanUs = perMember(0), sdUs = perMember(0)
let heard = [], looked = 0, stopped = ABSENT

function start() {
  memberList[self] = newGeneration()
  beliefs[self] = LIVE
  looked = elapsed()
  for (const id of range(nodes)) heard.push({ last: ABSENT, gaps: [] })
}

function onRound() {
  memberList[self] += 1
  if (elapsed() - looked > 5 * roundMs) stopped = elapsed()
  looked = elapsed()
  const calm = elapsed() - stopped >= 5 * roundMs
  for (const id of having(beliefs, LIVE))
    if (calm && id !== self && phi(id) >= threshold) beliefs[id] = STALE
  const kind = exchange === 'push' ? 'push' : 'request'
  for (const id of choosePartners()) send(id, kind, memberList)
  if (carrier === 'direct') tellEveryone('beat')
}

function phi(id) {
  const past = heard[id], expected = past.mean + pauseMs
  const y = (elapsed() - past.last - expected) / max(past.sd, minSdMs)
  const e = exp(-y * (1.5976 + 0.070566 * y * y))
  return y > 0 ? -log10(e / (1 + e)) : -log10(1 - 1 / (1 + e))
}

function onMessage(from, kind, list) {
  const isOwn = kind === 'beat' || kind === 'farewell'
  for (const id of range(nodes)) {
    if (id === self || list[id] <= memberList[id]) continue
    const isFirst = memberList[id] === ABSENT
    if (isOwn || isFirst || carrier === 'gossip') hear(id, list[id])
  }
  const isLast = list[from] === memberList[from]
  if (kind === 'farewell' && isLast) beliefs[from] = STALE
  if (kind === 'request') send(from, 'reply', memberList)
}

function hear(id, count) {
  const last = heard[id].last, guess = floor(estimateMs / 4)
  if (last === ABSENT) learn(id, estimateMs - guess)
  if (last === ABSENT) learn(id, estimateMs + guess)
  else if (phi(id) < threshold) learn(id, max(0, elapsed() - last))
  heard[id].last = elapsed()
  memberList[id] = count
  beliefs[id] = LIVE
}

function learn(id, gap) {
  const past = heard[id]
  past.gaps.push(gap)
  if (past.gaps.length > window) past.gaps.shift()
  past.mean = max(0.001, mean(past.gaps))
  past.sd = deviation(past.gaps)
  meanUs[id] = min(2147483647, floor(past.mean * 1000 + 0.5))
  sdUs[id] = min(2147483647, floor(past.sd * 1000 + 0.5))
}

function choosePartners() {
  const found = [], gone = having(beliefs, STALE)
  for (const id of range(nodes)) {
    const isSeed = beliefs[id] === UNKNOWN && seeds.includes(id)
    if (isSeed || (id !== self && beliefs[id] === LIVE)) found.push(id)
  }
  const live = having(beliefs, LIVE).length
  const some = random(live + 1, 'gone') < gone.length ? 1 : 0
  const others = pick(gone, some, 'which')
  if (found.length === 0) return pick(seeds, 1, 'seed').concat(others)
  return pick(found, fanout, 'target').concat(others)
}

function tellEveryone(kind) {
  const list = perMember(ABSENT)
  list[self] = memberList[self]
  for (const id of range(nodes))
    if (id !== self && memberList[id] !== ABSENT) send(id, kind, list)
}

function onLeave() { tellEveryone('farewell') }

function resume() {
  for (const past of heard) past.last += elapsed() - looked
  looked = elapsed()
  stopped = ABSENT
  memberList[self] = max(newGeneration(), memberList[self])
}
`
