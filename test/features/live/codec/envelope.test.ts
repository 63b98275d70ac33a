import { webcrypto } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import {
  NO_ENVELOPE,
  openDatagram,
  openStream,
  overheadOf,
  parseKey,
  sealDatagram,
  sealStream,
} from '../../../../src/features/live/codec/envelope.ts'
import { writePart } from '../../../../src/features/live/codec/part.ts'

const keyOf = (length, fill = 7) => new Uint8Array(length).fill(fill)
const ack = { kind: 'ack', seq: 5 } as const
const plain = writePart(ack)
const ENVELOPES = ['', 'é-prod'].flatMap((label) =>
  [[], [keyOf(16)], [keyOf(24)], [keyOf(32)]].map((keys) => ({ label, keys })),
)

/** Encrypts as memberlist's security.go does, with another implementation of AES-GCM. */
async function encrypted(version, key, bytes, additionalData) {
  const iv = keyOf(12, 3)
  const imported = await webcrypto.subtle.importKey('raw', key, 'AES-GCM', false, ['encrypt'])
  const sealed = await webcrypto.subtle.encrypt({ name: 'AES-GCM', iv, additionalData }, imported, bytes)
  return Uint8Array.of(version, ...iv, ...new Uint8Array(sealed))
}

describe.each(ENVELOPES)('with the label $label and $keys.0.length bytes of key', (envelope) => {
  test('a datagram survives, and grows by the stated overhead', () => {
    const sealed = sealDatagram(plain, envelope)
    expect(sealed.length - plain.length).toBe(overheadOf(envelope))
    expect(openDatagram(sealed, envelope)).toEqual({ ok: true, value: plain })
  })

  test.each(['request', 'reply'] as const)('a %s is truncated until its last byte', (side) => {
    const sealed = sealStream(plain, envelope, side)
    for (let length = 0; length < sealed.length; length++)
      expect(openStream(sealed.subarray(0, length), envelope, side)).toEqual({ ok: false, why: 'truncated' })
    expect(openStream(sealed, envelope, side)).toEqual({ ok: true, value: ack })
  })
})

test('the label precedes the ciphertext and is authenticated with it', async () => {
  const envelope = { label: 'dc', keys: [keyOf(16, 1), keyOf(32)] }
  const [header, label] = [[244, 2, 100, 99], Uint8Array.of(100, 99)]
  const datagram = Uint8Array.of(...header, ...(await encrypted(1, keyOf(32), plain, label)))
  expect(openDatagram(datagram, envelope)).toEqual({ ok: true, value: plain })
  expect(openDatagram(datagram.with(3, 98), { ...envelope, label: 'db' })).toEqual({
    ok: false,
    why: 'wrong-key',
  })

  const frame = [10, 0, 0, 0, plain.length + 29]
  const body = await encrypted(1, keyOf(32), plain, Uint8Array.of(...frame, ...label))
  expect(openStream(Uint8Array.of(...header, ...frame, ...body), envelope, 'request')).toEqual({
    ok: true,
    value: ack,
  })
  expect(openStream(Uint8Array.of(...frame, ...body), envelope, 'reply')).toEqual({ ok: true, value: ack })
})

test('version 0 is padded to whole blocks', async () => {
  const padding = 16 - (plain.length % 16)
  const datagram = await encrypted(
    0,
    keyOf(16),
    Uint8Array.of(...plain, ...keyOf(padding, padding)),
    keyOf(0),
  )
  expect(openDatagram(datagram, { label: '', keys: [keyOf(16)] })).toEqual({ ok: true, value: plain })
})

test('a mismatch is named', () => {
  const secret = { label: '', keys: [keyOf(16)] }
  const why = (sender, receiver) => openStream(sealStream(plain, sender, 'request'), receiver, 'request').why
  expect(why(secret, NO_ENVELOPE)).toBe('encrypted')
  expect(why(NO_ENVELOPE, secret)).toBe('unencrypted')
  expect(why(secret, { label: '', keys: [keyOf(16, 8)] })).toBe('wrong-key')
  expect(why({ label: 'a', keys: [] }, NO_ENVELOPE)).toBe('labelled')
  expect(why(NO_ENVELOPE, { label: 'a', keys: [] })).toBe('labelled')
  expect(openStream(Uint8Array.of(10, 255, 255, 255, 255), secret, 'reply').why).toBe('too-much')
})

test('an encrypted datagram with a changed byte is rejected', () => {
  const envelope = { label: 'dc', keys: [keyOf(16)] }
  const sealed = sealDatagram(plain, envelope)
  for (const [at, byte] of sealed.entries())
    expect(openDatagram(sealed.with(at, byte ^ 0x80), envelope).ok).toBe(false)
})

test('a key is 16, 24 or 32 bytes in base64', () => {
  const lengthOf = (bytes) => parseKey(Buffer.from(keyOf(bytes)).toString('base64'))?.length
  expect([15, 16, 24, 32, 33].map(lengthOf)).toEqual([undefined, 16, 24, 32, undefined])
  expect(parseKey('not base64, but long enough')).toBe(null)
})
