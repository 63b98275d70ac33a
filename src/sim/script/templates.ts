/** The scripts that a student can start from. */
import { parseScript } from './parse.ts'

/** The lab's start, with the function names of the original article. It runs, but no node learns of another. */
export const SKELETON_SCRIPT = `// Every node runs its own copy of this script.
// self is its id. seeds lists the ids that it knows at first.
let memberList = {} // id -> timestamp. Listed means alive.

// Runs once a round, four times a second.
function onRound() {
  memberList[self] = Date.now()
  Gossip()
}

// Runs for each message that arrives.
function onMessage(from, kind, body) {
  Receive(body)
}

function Receive(list) {
  for (const [id, time] of Object.entries(list)) {
    UpdateMemberList(Number(id), time)
  }
}

function UpdateMemberList(id, time) {
  // TODO: another node has this entry. What do you keep?
}

// Sends the whole list to one node.
function Gossip() {
  const peer = selectRandomNode()
  if (peer !== undefined) send(peer, 'gossip', memberList)
}

// Picks another member, or a seed if there is none.
function selectRandomNode() {
  const ids = Object.keys(memberList).map(Number)
  const others = ids.filter((id) => id !== self)
  const peers = others.length > 0 ? others : seeds
  return peers[Math.floor(Math.random() * peers.length)]
}
`

/** The example: a small protocol that detects crashes. */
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
export const BLANK_SCRIPT = `let memberList = {} // id -> number. Listed means alive.

function onRound() {
  memberList[self] = Date.now()
}

function onMessage(from, kind, body) {
}
`

export const TEMPLATES = { skeleton: SKELETON_SCRIPT, example: STARTER_SCRIPT, blank: BLANK_SCRIPT }

/** The skeleton of release 1.5, which students may still have among their drafts. */
const EARLIER_SKELETON = SKELETON_SCRIPT.replace(/peers\[(.*)\]/, 'peers.at($1)')

/** Returns the name of the template that a script equals, apart from comments and layout. Throws if it does not parse. */
export function unchangedTemplate(text: string): string | null {
  const syntax = syntaxOf(text)
  if (syntax === syntaxOf(EARLIER_SKELETON)) return 'skeleton'
  return Object.entries(TEMPLATES).find(([, template]) => syntaxOf(template) === syntax)?.[0] ?? null
}

function syntaxOf(text: string): string {
  return JSON.stringify(parseScript(text), (key, value) =>
    ['start', 'end', 'raw'].includes(key) ? undefined : value,
  )
}
