/** The starting point of a custom protocol: the saved script, or the starter. */

import { readOwnCode } from '../../../session/drafts.ts'
import type { Code } from '../../../sim/core/custom-protocol.ts'

/** Returns the custom protocol saved in this browser, or the starter. */
export function savedOrStarterScript(): Code {
  const declares = { stamp: 'timestamp', settings: [], messages: ['push'] } as const
  return readOwnCode() ?? { text: STARTER_SCRIPT, members: '', declares }
}

/** A small protocol that works, for students to change. */
export const STARTER_SCRIPT = `// Every node runs its own copy of this script.
const TIMEOUT = 5000 // ms until a silent member is removed
let memberList = {} // id -> timestamp. Listed means alive.

// Runs once a round. self is this node's id.
function onRound() {
  memberList[self] = Date.now()
  for (const id in memberList) {
    if (Date.now() - memberList[id] > TIMEOUT) {
      console.log('removing', id)
      delete memberList[id]
    }
  }
  // Gossip to a random member, or to a seed if none is known.
  const ids = Object.keys(memberList).map(Number)
  const others = ids.filter((id) => id !== self)
  const peers = others.length > 0 ? others : seeds
  if (peers.length === 0) return
  const peer = peers[Math.floor(Math.random() * peers.length)]
  send(peer, 'push', memberList) // to, kind, body
}

// Runs for each message that arrives. The newer timestamp wins.
function onMessage(from, kind, body) {
  for (const [id, time] of Object.entries(body)) {
    // An expired entry would bring a failed member back.
    if (Date.now() - time > TIMEOUT) continue
    memberList[id] = Math.max(time, memberList[id] ?? time)
  }
}
`

/** The smallest script: each node knows only itself and sends nothing. */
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
