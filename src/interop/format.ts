/** Formats the events and errors of real clusters for the terminal. */
import type { Belief } from '../sim/core/belief.ts'
import type { CaptureError } from './capture/pcap.ts'
import type { DecodeError } from './codec/result.ts'
import type { AgentEvent } from './events.ts'
import type { ConnectionError } from './sockets.ts'

const MAX_LENGTH = 200

/** Makes untrusted text safe for a terminal: replaces control characters and limits the length. */
export function sanitizeForTerminal(text: string): string {
  return text.replaceAll(/[\p{C}\p{Z}]/gu, (sign) => (sign === ' ' ? sign : '\uFFFD')).slice(0, MAX_LENGTH)
}

const DECODE_ERRORS: Readonly<Record<DecodeError, string>> = {
  truncated: 'is cut off',
  malformed: 'is no message of memberlist',
  'unknown-type': 'is of a type that memberlist does not have',
  'bad-checksum': 'has another checksum than it says',
  'too-much': 'is larger than is read',
  encrypted: 'is encrypted',
  labelled: 'is for a cluster with a label',
}

/** Describes a decoding error, as the predicate of a sentence about the bytes. */
export function formatDecodeError(why: DecodeError): string {
  return DECODE_ERRORS[why]
}

const CAPTURES: Readonly<Record<CaptureError, string>> = {
  'no-capture': 'is no capture: it does not begin as those of tcpdump do.',
  pcapng: 'is a capture in the newer format: save it as pcap, with "editcap -F pcap" or "tcpdump -w".',
  'link-type': 'was captured on a kind of link that is not known here: Ethernet, loopback and "any" are.',
}

/** Describes why a capture cannot be read. */
export function formatCaptureError(path: string, why: CaptureError): string {
  return `${path} ${CAPTURES[why]}`
}

/** Explanations of system error codes. */
const CODES: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'the connection is refused. Is an agent running there?',
  ECONNRESET: 'the connection is broken off. Is this the port for members, and not that for clients?',
  EOF: 'the connection is ended without a word. Is this the port for members, and not that for clients?',
  ETIMEDOUT: 'nothing comes back in time. Is there a firewall between?',
  EHOSTUNREACH: 'there is no way to that host.',
  ENETUNREACH: 'there is no way to that network.',
  EACCES: 'this user may not use it.',
}

/** Describes a connection error in a sentence that the user can act on. */
export function formatConnectionError(error: ConnectionError): string {
  switch (error.what) {
    case 'no-answer':
      return `Nobody answers at ${error.address}: ${CODES[error.code] ?? `${error.code}.`}`
    case 'not-understood': {
      const hints: Partial<Record<DecodeError, string>> = {
        encrypted: ' This node has no key, and can join only a cluster that does not encrypt.',
        labelled: ' This node knows no label.',
      }
      const hint = hints[error.why] ?? ' Is this the port for members, and not that for clients?'
      return `What ${error.address} answers ${formatDecodeError(error.why)}.${hint}`
    }
    case 'remote-error':
      return `${error.address} refuses: ${sanitizeForTerminal(error.text)}`
    case 'no-host':
      return `No host is called "${sanitizeForTerminal(error.host)}".`
    case 'no-members':
      return `${error.address} answers, but no member of its cluster is alive.`
    case 'name-taken':
      return `The cluster knows a member called ${sanitizeForTerminal(error.name)} at ${error.address}: choose another with --name.`
    case 'port-taken':
      return `${error.address} is taken by another process: choose another port with --bind.`
    case 'no-such-address':
      return `This machine does not have the address ${error.address}: choose one of its own with --bind.`
    case 'no-socket':
      return `${error.address} cannot be opened: ${CODES[error.code] ?? `${error.code}.`}`
  }
}

/** Describes an event. */
export function formatAgentEvent(news: AgentEvent): string {
  switch (news.event) {
    case 'joined':
      return `${news.name} listens at ${news.address} and joins through ${sanitizeForTerminal(news.through)}`
    case 'belief':
      return `${sanitizeForTerminal(news.member)} at ${news.address} ${formatBelief(news.was, news.belief, news.incarnation)}`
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

function formatBelief(was: Belief, belief: Belief, incarnation: number | null): string {
  if (belief === 'removed') return was === 'dead' ? 'is forgotten' : 'has left'
  const word = belief === 'live' && was === 'suspect' ? 'is live after all' : `is ${belief}`
  return incarnation === null ? word : `${word}, incarnation ${incarnation}`
}
