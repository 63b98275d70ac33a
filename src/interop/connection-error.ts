/** Errors in connecting to a cluster, as plain data. `format.ts` turns them into sentences. */
import type { DecodeError } from './codec/result.ts'

export type ConnectionError =
  /** The connection failed or timed out. */
  | { readonly what: 'no-answer'; readonly address: string; readonly code: string }
  /** The reply is not a valid memberlist message. */
  | { readonly what: 'not-understood'; readonly address: string; readonly why: DecodeError }
  /** The remote end reported an error. */
  | { readonly what: 'remote-error'; readonly address: string; readonly text: string }
  | { readonly what: 'no-host'; readonly host: string }
  | { readonly what: 'no-members'; readonly address: string }
  | { readonly what: 'name-taken'; readonly name: string; readonly address: string }
  | { readonly what: 'port-taken'; readonly address: string }
  | { readonly what: 'no-such-address'; readonly address: string }
  | { readonly what: 'no-socket'; readonly address: string; readonly code: string }

export type SocketResult<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: ConnectionError }

/** Returns a successful result. */
export function socketOk<T>(value: T): SocketResult<T> {
  return { ok: true, value }
}

/** Returns a failed result. */
export function socketErr(what: ConnectionError): { readonly ok: false; readonly error: ConnectionError } {
  return { ok: false, error: what }
}

/** Returns an error's system code, such as ECONNREFUSED. */
export function systemErrorCode(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : 'unknown'
}
