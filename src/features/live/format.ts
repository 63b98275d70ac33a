/** Formats the events and errors of real clusters for the terminal. */
import type { Belief } from '../../sim/core/members/belief.ts'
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
  malformed: 'is not a memberlist message',
  'unknown-type': 'has an unknown message type',
  'bad-checksum': 'has a wrong checksum',
  'too-much': 'exceeds the size limit',
  encrypted: 'is encrypted',
  'wrong-key': 'is encrypted with another key',
  unencrypted: 'is not encrypted',
  labelled: 'has another label',
}

/** Describes a decoding error, as the predicate of a sentence about the bytes. */
export function formatDecodeError(why: DecodeError): string {
  return DECODE_ERRORS[why]
}

const CAPTURES: Readonly<Record<CaptureError, string>> = {
  'no-capture': 'is not a pcap or pcapng capture.',
  'link-type': 'has an unsupported link type. Capture on Ethernet, loopback or "any".',
}

/** Describes why a capture cannot be read. */
export function formatCaptureError(path: string, why: CaptureError): string {
  return `${path} ${CAPTURES[why]}`
}

/** memberlist closes a connection with another label without saying why. */
const LABEL_OR_PORT =
  'If the cluster has a label, give the same one with --label. Otherwise check that this is the gossip port, not the RPC or HTTP port.'

/** Explanations of system error codes. */
const CODES: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'the connection was refused. Is an agent running there?',
  ECONNRESET: `the connection was reset. ${LABEL_OR_PORT}`,
  EOF: `the connection was closed without a reply. ${LABEL_OR_PORT}`,
  ETIMEDOUT: 'the connection timed out. Is a firewall in the way?',
  EHOSTUNREACH: 'there is no route to that host.',
  ENETUNREACH: 'there is no route to that network.',
  EACCES: 'permission denied.',
}

/** Describes a connection error in a sentence that the user can act on. */
export function formatConnectionError(error: ConnectionError): string {
  switch (error.what) {
    case 'no-answer':
      return `No reply from ${error.address}: ${CODES[error.code] ?? `${error.code}.`}`
    case 'not-understood': {
      const hints: Partial<Record<DecodeError, string>> = {
        encrypted: ' Give the gossip key with --encrypt.',
        'wrong-key': ' Check --encrypt.',
        unencrypted: ' Leave out --encrypt, or check that this is the gossip port.',
      }
      const hint = hints[error.why] ?? ' Check that this is the gossip port, not the RPC or HTTP port.'
      return `The reply from ${error.address} ${formatDecodeError(error.why)}.${hint}`
    }
    case 'remote-error':
      return `${error.address} refuses: ${sanitizeForTerminal(error.text)}`
    case 'no-host':
      return `Cannot resolve the host "${sanitizeForTerminal(error.host)}".`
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
export function formatAgentEvent(event: AgentEvent): string {
  switch (event.event) {
    case 'joined':
      return `${event.name} listens at ${event.address} and joins through ${sanitizeForTerminal(event.through)}`
    case 'belief':
      return `${sanitizeForTerminal(event.member)} at ${event.address} ${formatBelief(event.was, event.belief, event.incarnation)}`
    case 'refuted':
      return `this node was suspected and refutes it in incarnation ${event.incarnation}`
    case 'full':
      return `the limit of ${event.members} member names is reached, so new members are ignored`
    case 'over':
      return 'the time limit of a run is reached'
    case 'left':
      return 'has left'
  }
}

function formatBelief(was: Belief, belief: Belief, incarnation: number | null): string {
  if (belief === 'removed') return was === 'dead' ? 'is forgotten' : 'has left'
  const word = belief === 'live' && was === 'suspect' ? 'is live again' : `is ${belief}`
  return incarnation === null ? word : `${word}, incarnation ${incarnation}`
}
