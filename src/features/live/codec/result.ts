/** The result and error types of the memberlist decoders. */

/** Why untrusted bytes were rejected. Decoding never throws, and its memory and time are bounded. */
export type DecodeError =
  /** The bytes end before the message does. On a stream, more may follow. */
  | 'truncated'
  /** The bytes are not a message, or a field is invalid. */
  | 'malformed'
  /** The message type is unknown. */
  | 'unknown-type'
  | 'bad-checksum'
  /** A limit on bytes, parts or nesting is exceeded. */
  | 'too-much'
  /** The bytes are encrypted and there is no key. */
  | 'encrypted'
  /** No key decrypts the bytes. */
  | 'wrong-key'
  /** There is a key, but the bytes are not encrypted. */
  | 'unencrypted'
  /** The label is not the cluster's. */
  | 'labelled'

export type Decoded<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly why: DecodeError }

/** Returns a successful result. */
export function decodeOk<T>(value: T): Decoded<T> {
  return { ok: true, value }
}

/** Returns a failed result. */
export function decodeErr(why: DecodeError): { readonly ok: false; readonly why: DecodeError } {
  return { ok: false, why }
}
