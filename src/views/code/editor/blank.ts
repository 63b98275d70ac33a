/** The template of a custom protocol: each node knows only itself and sends nothing. */
export const BLANK_SCRIPT = `let memberList = perMember(ABSENT)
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
