/**
 * What becomes of a stranger's bytes: a value, or why they are refused. Reading them never throws, and never takes more
 * room or time than its limits say.
 */
export type Refusal =
  /** The bytes end before the message does; of a stream, more may come. */
  | 'truncated'
  /** The bytes are no message, or one of its fields is not what it must be. */
  | 'malformed'
  /** A message of a type that is not known. */
  | 'unknown-type'
  | 'bad-checksum'
  /** More bytes, parts or layers than are read. */
  | 'too-much'
  | 'encrypted'
  /** The cluster has a label, and so speaks with nobody who does not name it. */
  | 'labelled'

export type Decoded<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly why: Refusal }

/** Bytes that could be read. */
export function got<T>(value: T): Decoded<T> {
  return { ok: true, value }
}

/** Bytes that could not. */
export function refused(why: Refusal): { readonly ok: false; readonly why: Refusal } {
  return { ok: false, why }
}
