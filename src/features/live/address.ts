/** Parses and formats IP addresses and ports. */
import { isIPv6 } from 'node:net'

/** An IP address in its usual text form, and a port. */
export interface Address {
  readonly host: string
  readonly port: number
}

const IPV4_BYTES = 4
const IPV6_BYTES = 16
/** The 12-byte prefix of an IPv4-mapped IPv6 address. */
const MAPPED = '0,0,0,0,0,0,0,0,0,0,255,255'

/** Formats 4 or 16 bytes as an IP address. Returns null for any other length. */
export function ipFromBytes(bytes: Uint8Array): string | null {
  if (bytes.length === IPV4_BYTES) return bytes.join('.')
  if (bytes.length !== IPV6_BYTES) return null
  if (bytes.subarray(0, 12).join() === MAPPED) return bytes.subarray(12).join('.')
  const groups = Array.from({ length: 8 }, (_, i) =>
    (((bytes[2 * i] as number) << 8) | (bytes[2 * i + 1] as number)).toString(16),
  )
  return canonicalIp(groups.join(':'))
}

/** Converts an IP address in canonical form to bytes. */
export function ipToBytes(host: string): Uint8Array {
  if (!host.includes(':')) return Uint8Array.from(host.split('.'), Number)
  const [left = [], right = []] = host.split('::').map((side) => side.split(':').filter(Boolean))
  const zeros = Array.from({ length: 8 - left.length - right.length }, () => '0')
  const groups = [...left, ...zeros, ...right].map((group) => Number.parseInt(group, 16))
  return Uint8Array.from(groups.flatMap((group) => [group >> 8, group & 0xff]))
}

/** Converts an IP address as a socket reports it to canonical form. */
export function canonicalIp(host: string): string {
  const [address = ''] = host.replace(/^::ffff:(?=\d+\.)/i, '').split('%')
  return address.includes(':') ? new URL(`http://[${address}]`).hostname.slice(1, -1) : address
}

/**
 * Parses `host:port`, or `[host]:port` for IPv6. With a default port, a host alone will do. Returns null for
 * anything else.
 */
export function parseHostPort(text: string, defaultPort?: number): Address | null {
  if (defaultPort !== undefined) {
    const bare = text.replace(/^\[(.*)\]$/, '$1')
    // Digits alone are a port without its host.
    if (isIPv6(bare) || /^(?!\d+$)[^:[\]\s]+$/.test(text)) return { host: bare, port: defaultPort }
  }
  const [, six, other, digits] = /^(?:\[([\da-f:.]+)\]|([^:[\]\s]+)):(\d{1,5})$/i.exec(text) ?? []
  const host = six ?? other
  const port = Number(digits)
  return host === undefined || port > 65_535 ? null : { host, port }
}

/** Formats an address as `host:port`, or `[host]:port` for IPv6. */
export function formatHostPort({ host, port }: Address): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
}
