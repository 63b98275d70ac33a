import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  canonicalIp,
  formatHostPort,
  ipFromBytes,
  ipToBytes,
  parseHostPort,
} from '../../../src/features/live/address.ts'
import { CASES } from '../../support/cases.ts'
import { addresses } from './support/parts.ts'

describe('an address', () => {
  test('round-trips between text and 4 or 16 bytes', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.uint8Array({ minLength: 4, maxLength: 4 }),
          fc.uint8Array({ minLength: 16, maxLength: 16 }),
        ),
        (bytes) => {
          const host = ipFromBytes(bytes) as string
          expect(ipFromBytes(ipToBytes(host))).toBe(host)
          expect(canonicalIp(host)).toBe(host)
        },
      ),
      { numRuns: CASES.plain },
    )
    expect([...ipToBytes('::1')]).toEqual([...new Array(15).fill(0), 1])
    expect([...ipToBytes('2001:db8::7')].slice(0, 4)).toEqual([0x20, 0x01, 0x0d, 0xb8])
    expect(ipFromBytes(Uint8Array.of(...new Array(10).fill(0), 255, 255, 10, 0, 0, 7))).toBe('10.0.0.7')
    expect([ipFromBytes(new Uint8Array(0)), ipFromBytes(new Uint8Array(5))]).toEqual([null, null])
  })

  test('from a socket is converted to canonical form', () => {
    expect(canonicalIp('::ffff:127.0.0.1')).toBe('127.0.0.1')
    expect(canonicalIp('fe80::1%eth0')).toBe('fe80::1')
    expect(canonicalIp('0:0:0:0:0:0:0:1')).toBe('::1')
  })

  test('is parsed as it is formatted', async () => {
    await fc.assert(
      fc.property(addresses, (address) => {
        expect(parseHostPort(formatHostPort(address))).toEqual(address)
      }),
    )
    expect(
      ['db-1', '10.0.0.1', '::1', '[::1]', 'db:1', '7946'].map((text) => parseHostPort(text, 9)),
    ).toEqual([
      ...['db-1', '10.0.0.1', '::1', '::1'].map((host) => ({ host, port: 9 })),
      { host: 'db', port: 1 },
      null,
    ])
    expect(parseHostPort('localhost:7946')).toEqual({ host: 'localhost', port: 7946 })
    for (const none of [
      '',
      '7946',
      'localhost',
      'a:b',
      ':7946',
      '1.2.3.4:65536',
      '::1:7946',
      '[::1]',
      'a b:1',
      '[x]:1',
    ])
      expect(parseHostPort(none)).toBe(null)
  })
})
