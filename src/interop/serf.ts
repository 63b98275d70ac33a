/**
 * The part of Serf that a node needs on top of memberlist. A member must send Serf's leave intent first, or
 * Serf treats its leave as a failure (hashicorp/serf, serf.go, handleNodeLeave). The intent carries a Lamport
 * time (Lamport 1978) that must be later than every earlier message about the member.
 */
import { decode, encode } from '@msgpack/msgpack'
import { msgpackEnd } from './codec/msgpack.ts'
import { concatBytes, type Profile, type UserMessage } from './codec/part.ts'

const LEAVE = 0
const PUSH_PULL = 2
/** The metadata of a Serf member without tags: a magic byte and an empty map. */
const NO_TAGS = Uint8Array.of(0xff, 0x80)
/** Serf's protocol versions. Alertmanager and other users of memberlist have zeros here. */
const SERF_MIN_VERSION = 2
const SERF_MAX_VERSION = 5

/** Serf's state holds the Lamport time of each member and of its last few hundred events. */
const MAX_VALUES = 100_000

/** Whether a profile belongs to a Serf or Consul agent. */
export function isSerf(profile: Profile | undefined): boolean {
  return profile?.versions[3] === SERF_MIN_VERSION && profile.versions[4] === SERF_MAX_VERSION
}

/** Returns empty metadata in the form that the profile's cluster expects. */
export function emptyMetaFor(profile: Profile): Uint8Array {
  return isSerf(profile) ? NO_TAGS : new Uint8Array(0)
}

/** Returns the Lamport time in Serf's push/pull state, or 0 if it cannot be read. */
export function lamportTimeIn(user: Uint8Array): number {
  const end = msgpackEnd(user, 1, MAX_VALUES)
  if (user[0] !== PUSH_PULL || !end.ok || end.value !== user.length) return 0
  try {
    const { LTime: time } = Object(decode(user.subarray(1), { rawStrings: true })) as { LTime?: unknown }
    return typeof time === 'number' && Number.isSafeInteger(time) && time > 0 ? time : 0
  } catch {
    return 0
  }
}

/** Encodes Serf's leave intent. */
export function leaveIntent(name: string, time: number): UserMessage {
  const intent = encode({ LTime: time, Node: name, Prune: false })
  return { kind: 'user', bytes: concatBytes([Uint8Array.of(LEAVE), intent]) }
}
