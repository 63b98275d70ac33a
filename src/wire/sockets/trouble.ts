/** What can go wrong between a person's command and a cluster, as plain data; `words.ts` makes sentences of it. */
import type { Refusal } from '../codec/refusal.ts'

export type Trouble =
  /** Nobody answers at an address, or nobody in time. */
  | { readonly what: 'no-answer'; readonly address: string; readonly code: string }
  /** Somebody answers, but not as a memberlist does. */
  | { readonly what: 'not-understood'; readonly address: string; readonly why: Refusal }
  /** The other end says itself what is wrong. */
  | { readonly what: 'complaint'; readonly address: string; readonly text: string }
  | { readonly what: 'no-host'; readonly host: string }
  | { readonly what: 'no-members'; readonly address: string }
  | { readonly what: 'name-taken'; readonly name: string; readonly address: string }
  | { readonly what: 'port-taken'; readonly address: string }
  | { readonly what: 'no-such-address'; readonly address: string }
  | { readonly what: 'no-socket'; readonly address: string; readonly code: string }

export type SocketResult<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly trouble: Trouble }

/** It went well. */
export function fine<T>(value: T): SocketResult<T> {
  return { ok: true, value }
}

/** It did not. */
export function trouble(what: Trouble): { readonly ok: false; readonly trouble: Trouble } {
  return { ok: false, trouble: what }
}

/** The system's name for an error, such as ECONNREFUSED. */
export function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : 'unknown'
}
