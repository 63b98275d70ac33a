/**
 * The two optional layers around memberlist's messages: a label that keeps clusters apart, and AES-GCM
 * encryption, which also authenticates the label (hashicorp/memberlist, label.go and security.go).
 */
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import { readUintAt } from './msgpack.ts'
import { concatBytes, ENCRYPTED, LABEL } from './part.ts'
import { type Decoded, decodeErr, decodeOk } from './result.ts'
import { MAX_STREAM_BYTES, readStream, type StreamMessage } from './stream.ts'

/** A cluster's label and keys. */
export interface Envelope {
  /** Empty for none. */
  readonly label: string
  /** The first key encrypts, and any of them decrypts. Empty for no encryption. */
  readonly keys: readonly Uint8Array[]
}

export const NO_ENVELOPE: Envelope = { label: '', keys: [] }
export const MAX_LABEL_BYTES = 255

const CIPHERS = { 16: 'aes-128-gcm', 24: 'aes-192-gcm', 32: 'aes-256-gcm' } as const
/** Version 0 pads the plaintext as PKCS #7 does; version 1 does not. */
const VERSION = 1
const NONCE_BYTES = 12
const TAG_BYTES = 16
const CIPHER_OVERHEAD = 1 + NONCE_BYTES + TAG_BYTES
/** An encrypted stream starts with its type and a 32-bit length. */
const STREAM_HEADER_BYTES = 5

/** Decodes a key as `serf keygen` and `consul keygen` print it. Returns null if it is none. */
export function parseKey(text: string): Uint8Array | null {
  if (!/^[A-Za-z0-9+/]+={0,2}$/.test(text)) return null
  const key = Buffer.from(text, 'base64')
  return key.length in CIPHERS ? key : null
}

/** The bytes that an envelope adds to a datagram. */
export function overheadOf({ label, keys }: Envelope): number {
  return labelHeader(label).length + (keys.length > 0 ? CIPHER_OVERHEAD : 0)
}

export function sealDatagram(bytes: Uint8Array, { label, keys: [key] }: Envelope): Uint8Array {
  return concatBytes([labelHeader(label), key ? encrypt(bytes, key, Buffer.from(label)) : bytes])
}

/** Returns the plaintext of a datagram that carries the cluster's label. */
export function openDatagram(bytes: Uint8Array, { label, keys }: Envelope): Decoded<Uint8Array> {
  const split = splitLabel(bytes)
  if (!split.ok) return split
  if (split.value.label !== label) return decodeErr('labelled')
  const { rest } = split.value
  return keys.length > 0 ? decrypt(rest, keys, Buffer.from(label)) : decodeOk(rest)
}

/** Whether bytes that are no plain message have the form of ciphertext. A datagram has no marker for it. */
export function looksEncrypted(bytes: Uint8Array): boolean {
  return bytes.length >= CIPHER_OVERHEAD && (bytes[0] as number) <= VERSION
}

/** Only the side that opens a stream sends the label. */
export type StreamSide = 'request' | 'reply'

export function sealStream(bytes: Uint8Array, envelope: Envelope, side: StreamSide): Uint8Array {
  const { label, keys } = envelope
  const [key] = keys
  const start = labelHeader(side === 'request' ? label : '')
  if (key === undefined) return concatBytes([start, bytes])
  const header = Buffer.alloc(STREAM_HEADER_BYTES, ENCRYPTED)
  header.writeUInt32BE(bytes.length + CIPHER_OVERHEAD, 1)
  return concatBytes([start, header, encrypt(bytes, key, concatBytes([header, Buffer.from(label)]))])
}

/** Decodes the bytes of a stream received so far. `truncated` means that more are needed. */
export function openStream(
  bytes: Uint8Array,
  { label, keys }: Envelope,
  side: StreamSide,
): Decoded<StreamMessage> {
  if (bytes.length === 0) return decodeErr('truncated')
  const split = splitLabel(bytes)
  if (!split.ok) return split
  if (split.value.label !== (side === 'request' ? label : '')) return decodeErr('labelled')
  const { rest } = split.value
  if (keys.length === 0 || rest.length === 0) return readStream(rest)
  if (rest[0] !== ENCRYPTED) return decodeErr('unencrypted')
  if (rest.length < STREAM_HEADER_BYTES) return decodeErr('truncated')
  const end = STREAM_HEADER_BYTES + readUintAt(rest, 1, STREAM_HEADER_BYTES - 1)
  if (end > MAX_STREAM_BYTES) return decodeErr('too-much')
  if (end > rest.length) return decodeErr('truncated')
  const data = concatBytes([rest.subarray(0, STREAM_HEADER_BYTES), Buffer.from(label)])
  const plain = decrypt(rest.subarray(STREAM_HEADER_BYTES, end), keys, data)
  if (!plain.ok) return plain
  const message = readStream(plain.value)
  return !message.ok && message.why === 'truncated' ? decodeErr('malformed') : message
}

/** Splits off the label, which is never encrypted. It is empty if there is none. */
export function splitLabel(
  bytes: Uint8Array,
): Decoded<{ readonly label: string; readonly rest: Uint8Array }> {
  if (bytes[0] !== LABEL) return decodeOk({ label: '', rest: bytes })
  const end = 2 + (bytes[1] ?? 0)
  if (end > bytes.length) return decodeErr('truncated')
  if (end === 2) return decodeErr('malformed')
  return decodeOk({ label: Buffer.from(bytes.subarray(2, end)).toString(), rest: bytes.subarray(end) })
}

function labelHeader(label: string): Uint8Array {
  const text = Buffer.from(label)
  return text.length === 0 ? text : concatBytes([Uint8Array.of(LABEL, text.length), text])
}

function cipherOf(key: Uint8Array): (typeof CIPHERS)[keyof typeof CIPHERS] {
  return CIPHERS[key.length as keyof typeof CIPHERS]
}

function encrypt(plain: Uint8Array, key: Uint8Array, data: Uint8Array): Uint8Array {
  const nonce = randomBytes(NONCE_BYTES)
  const cipher = createCipheriv(cipherOf(key), key, nonce).setAAD(data)
  return concatBytes([
    Uint8Array.of(VERSION),
    nonce,
    cipher.update(plain),
    cipher.final(),
    cipher.getAuthTag(),
  ])
}

function decrypt(bytes: Uint8Array, keys: readonly Uint8Array[], data: Uint8Array): Decoded<Uint8Array> {
  if (!looksEncrypted(bytes)) return decodeErr('unencrypted')
  for (const key of keys) {
    const decipher = createDecipheriv(cipherOf(key), key, bytes.subarray(1, 1 + NONCE_BYTES))
    decipher.setAAD(data).setAuthTag(bytes.subarray(-TAG_BYTES))
    try {
      const plain = concatBytes([
        decipher.update(bytes.subarray(1 + NONCE_BYTES, -TAG_BYTES)),
        decipher.final(),
      ])
      const padding = bytes[0] === 0 ? (plain.at(-1) ?? 0) : 0
      return decodeOk(plain.subarray(0, Math.max(0, plain.length - padding)))
    } catch {
      // The tag does not match this key.
    }
  }
  return decodeErr('wrong-key')
}
