/** What the terminal is told. */
import type { Belief } from '../core/belief.ts'
import type { NoCapture } from './capture/pcap.ts'
import type { Refusal } from './codec/refusal.ts'
import type { AgentNews } from './news.ts'
import type { Trouble } from './sockets/trouble.ts'

const LONGEST = 200

/** A name or a text from elsewhere, without what a terminal would obey. */
export function plain(text: string): string {
  return text.replaceAll(/[\p{C}\p{Z}]/gu, (sign) => (sign === ' ' ? sign : '\uFFFD')).slice(0, LONGEST)
}

const REFUSALS: Readonly<Record<Refusal, string>> = {
  truncated: 'is cut off',
  malformed: 'is no message of memberlist',
  'unknown-type': 'is of a type that memberlist does not have',
  'bad-checksum': 'has another checksum than it says',
  'too-much': 'is larger than is read',
  encrypted: 'is encrypted',
  labelled: 'is for a cluster with a label',
}

/** What is wrong with bytes, as the rest of a sentence about them. */
export function refusalInWords(why: Refusal): string {
  return REFUSALS[why]
}

const CAPTURES: Readonly<Record<NoCapture, string>> = {
  'no-capture': 'is no capture: it does not begin as those of tcpdump do.',
  pcapng: 'is a capture in the newer format: save it as pcap, with "editcap -F pcap" or "tcpdump -w".',
  'link-type': 'was captured on a kind of link that is not known here: Ethernet, loopback and "any" are.',
}

/** Why a file is not shown. */
export function captureInWords(path: string, why: NoCapture): string {
  return `${path} ${CAPTURES[why]}`
}

/** What the system says in one word, in more. */
const CODES: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'the connection is refused. Is an agent running there?',
  ECONNRESET: 'the connection is broken off. Is this the port for members, and not that for clients?',
  EOF: 'the connection is ended without a word. Is this the port for members, and not that for clients?',
  ETIMEDOUT: 'nothing comes back in time. Is there a firewall between?',
  EHOSTUNREACH: 'there is no way to that host.',
  ENETUNREACH: 'there is no way to that network.',
  EACCES: 'this user may not use it.',
}

/** What went wrong, as a sentence that a person can act on. */
export function troubleInWords(trouble: Trouble): string {
  switch (trouble.what) {
    case 'no-answer':
      return `Nobody answers at ${trouble.address}: ${CODES[trouble.code] ?? `${trouble.code}.`}`
    case 'not-understood': {
      const hints: Partial<Record<Refusal, string>> = {
        encrypted: ' This node has no key, and can join only a cluster that does not encrypt.',
        labelled: ' This node knows no label.',
      }
      const hint = hints[trouble.why] ?? ' Is this the port for members, and not that for clients?'
      return `What ${trouble.address} answers ${refusalInWords(trouble.why)}.${hint}`
    }
    case 'complaint':
      return `${trouble.address} refuses: ${plain(trouble.text)}`
    case 'no-host':
      return `No host is called "${plain(trouble.host)}".`
    case 'no-members':
      return `${trouble.address} answers, but no member of its cluster is alive.`
    case 'name-taken':
      return `The cluster knows a member called ${plain(trouble.name)} at ${trouble.address}: choose another with --name.`
    case 'port-taken':
      return `${trouble.address} is taken by another process: choose another port with --bind.`
    case 'no-such-address':
      return `This machine does not have the address ${trouble.address}: choose one of its own with --bind.`
    case 'no-socket':
      return `${trouble.address} cannot be opened: ${CODES[trouble.code] ?? `${trouble.code}.`}`
  }
}

/** What there is to tell. */
export function newsInWords(news: AgentNews): string {
  switch (news.event) {
    case 'joined':
      return `${news.name} listens at ${news.address} and joins through ${plain(news.through)}`
    case 'belief':
      return `${plain(news.member)} at ${news.address} ${beliefInWords(news.was, news.belief, news.incarnation)}`
    case 'refuted':
      return `somebody doubted this node, which objects in incarnation ${news.incarnation}`
    case 'full':
      return `there is no room for more than ${news.members} members: whoever is new is not heard`
    case 'over':
      return 'the run has lasted as long as a run can, and ends'
    case 'left':
      return 'has left'
  }
}

function beliefInWords(was: Belief, belief: Belief, incarnation: number | null): string {
  if (belief === 'removed') return was === 'dead' ? 'is forgotten' : 'has left'
  const word = belief === 'live' && was === 'suspect' ? 'is live after all' : `is ${belief}`
  return incarnation === null ? word : `${word}, incarnation ${incarnation}`
}
