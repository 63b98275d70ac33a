/** What a text begins with that is to become a protocol of one's own: nodes that know themselves and say nothing yet. */
export const BLANK = `let memberList = perMember(ABSENT)
let beliefs = perMember(UNKNOWN)

function start() {
  memberList[self] = now()
  beliefs[self] = LIVE
}

function onRound() {
  memberList[self] = now()
}

function onMessage(from, kind, list) {
}
`
