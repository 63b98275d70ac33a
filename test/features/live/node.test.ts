import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import type { Address } from '../../../src/features/live/address.ts'
import { readDatagram } from '../../../src/features/live/codec/datagram.ts'
import { NO_ENVELOPE } from '../../../src/features/live/codec/envelope.ts'
import { type Part, writePart } from '../../../src/features/live/codec/part.ts'
import { readStream, writePushPull } from '../../../src/features/live/codec/stream.ts'
import type { AgentEvent } from '../../../src/features/live/events.ts'
import { formatConnectionError } from '../../../src/features/live/format.ts'
import { join, realNodeScenario } from '../../../src/features/live/join.ts'
import { createMemberDirectory } from '../../../src/features/live/member-directory.ts'
import { type RealNode, startNode } from '../../../src/features/live/node.ts'
import { openSockets } from '../../../src/features/live/sockets.ts'
import { createRng } from '../../../src/sim/core/math/rng.ts'
import { share } from '../../support/cases.ts'
import { cli } from '../../support/cli.ts'
import { DATAGRAMS, STREAMS } from './support/capture.ts'

const anyPort = { host: '127.0.0.1', port: 0 }
const NOTHING = new Uint8Array()
const profile = { meta: NOTHING, versions: Uint8Array.of(1, 5, 2, 0, 0, 0) }

/** Starts a node that waits for others to join, and records its beliefs. */
async function found(name: string, envelope = NO_ENVELOPE) {
  let node: RealNode | null = null
  const sockets = await openSockets(anyPort, envelope, {
    datagram: (bytes, from) => node?.handlers.datagram(bytes, from),
    stream: (speech, from, reply) => node?.handlers.stream(speech, from, reply) ?? false,
  })
  if (!sockets.ok) throw new Error(formatConnectionError(sockets.error))
  const { address } = sockets.value
  const news: AgentEvent[] = []
  node = startNode({
    scenario: realNodeScenario('lan', name),
    directory: createMemberDirectory(name, address, profile),
    sockets: sockets.value,
    user: NOTHING,
    emit: (item: AgentEvent) => news.push(item),
  })
  return { node, address, news }
}

async function joined(at: Address, name: string, bind: Address | null = null) {
  const news: AgentEvent[] = []
  const node = await join({ at, name, bind, profile: 'lan' }, (item) => news.push(item))
  if (!node.ok) throw new Error(formatConnectionError(node.error))
  return { node: node.value, news }
}

const sentence = async (at: Address, options: { name?: string; bind?: Address } = {}) => {
  const node = await join({ at, name: null, bind: null, profile: 'lan', ...options }, () => {})
  if (node.ok) await node.value.leave()
  return node.ok ? 'joined' : formatConnectionError(node.error)
}

/** Returns a node's latest belief about another. */
const believed = (news: readonly AgentEvent[], member: string) =>
  news.flatMap((item) => (item.event === 'belief' && item.member === member ? [item.belief] : [])).at(-1)

let first: Awaited<ReturnType<typeof found>>

beforeAll(async () => {
  first = await found('first')
})

afterAll(async () => {
  await first.node.leave()
})

describe('our nodes over real sockets', () => {
  test('discover each other, suspect no member, and leave', async () => {
    const others = await Promise.all(['second', 'third'].map((name) => joined(first.address, name)))
    const all = [first, ...others]
    await vi.waitFor(
      () => {
        for (const { news } of all)
          expect(new Set(news.flatMap((item) => (item.event === 'belief' ? [item.member] : []))).size).toBe(2)
      },
      { timeout: 10_000 },
    )
    await others[1]?.node.leave()
    await vi.waitFor(
      () => {
        expect([first, others[0]].map((one) => believed(one?.news ?? [], 'third'))).toEqual([
          'removed',
          'removed',
        ])
      },
      { timeout: 10_000 },
    )
    await others[0]?.node.leave()
    const doubts = all.flatMap(({ news }) =>
      news.filter(
        (item) => item.event === 'refuted' || (item.event === 'belief' && item.belief === 'suspect'),
      ),
    )
    expect(doubts).toEqual([])
  })

  test('ack any ping over UDP or TCP, except one for another name', async () => {
    const socket = createSocket('udp4')
    const ask = (node: string) => writePart({ kind: 'ping', seq: 77, node, source: null })
    const heard: (readonly Part[])[] = []
    socket.on('message', (bytes) => {
      const parts = readDatagram(bytes)
      if (parts.ok) heard.push(parts.value)
    })
    for (const bytes of [Uint8Array.of(0, 1, 2), NOTHING, ask('another'), ask('first')])
      socket.send(bytes, first.address.port, first.address.host)
    await once(socket, 'message')
    expect(heard.map(([head]) => head)).toEqual([{ kind: 'ack', seq: 77 }])
    socket.close()
    const said = await converse(first.address, ask('first'))
    expect(said).toEqual({ ok: true, value: { kind: 'ack', seq: 77 } })
  })

  test('reply to a push/pull with their own list, and close a stream that needs no reply', async () => {
    const list = await converse(first.address, writePushPull({ join: false, members: [], user: NOTHING }))
    expect(list).toMatchObject({ ok: true, value: { kind: 'push-pull' } })
    const members = list.ok && list.value.kind === 'push-pull' ? list.value.members : []
    expect(members.find(({ name }) => name === 'first')).toMatchObject({
      state: 'alive',
      address: first.address,
    })
    for (const bytes of [Buffer.from('GET / HTTP/1.1'), writePart({ kind: 'ack', seq: 1 })])
      expect(await converse(first.address, bytes)).toEqual({ ok: false, why: 'truncated' })
  })
})

const MUTATIONS = share(5_000)

test(`a node survives ${MUTATIONS} mutated datagrams and lists`, async () => {
  const { node, address, news } = await found('fuzzed')
  const rng = createRng(1, 0, 0, 'mutated datagrams to a node')
  const mutated = (original: Uint8Array): Uint8Array => {
    const bytes = Uint8Array.from(original[0] === 12 ? original.subarray(5) : original)
    // Overwrite up to three random bytes, which mostly hits numbers, names and addresses rather than keys.
    for (let turns = rng.below(4); turns > 0; turns--) bytes[rng.below(bytes.length)] = rng.below(256)
    return bytes
  }
  // Port 0 cannot be replied to.
  const ping = writePart({ kind: 'ping', seq: 8, node: 'fuzzed', source: null })
  node.handlers.datagram(ping, { host: '127.9.9.9', port: 0 })
  for (let i = 0; i < MUTATIONS; i++) {
    const from = { host: '127.9.9.9', port: rng.below(65_536) }
    node.handlers.datagram(mutated(DATAGRAMS[rng.below(DATAGRAMS.length)] as Uint8Array), from)
    const said = readStream(mutated(STREAMS[rng.below(STREAMS.length)] as Uint8Array))
    if (said.ok) node.handlers.stream(said.value, from, () => {})
    if (i % 200 === 0) await new Promise((done) => setTimeout(done, 1))
  }
  const ack = await converse(address, writePart({ kind: 'ping', seq: 9, node: 'fuzzed', source: null }))
  expect(ack).toEqual({ ok: true, value: { kind: 'ack', seq: 9 } })
  // It must have accepted some of the input, or the test would exercise little.
  expect(news.filter(({ event }) => event === 'belief').length).toBeGreaterThan(5)
  await node.leave()
})

/** Writes to a stream and reads the whole reply. */
async function converse(to: Address, bytes: Uint8Array) {
  const socket = connect(to)
  socket.on('error', () => {})
  socket.write(bytes)
  const pieces: Buffer[] = []
  socket.on('data', (piece) => pieces.push(piece))
  await once(socket, 'close')
  return readStream(Buffer.concat(pieces))
}

describe('a failed join reports the reason', () => {
  /** Starts a server that replies to every connection with the same bytes. */
  const answering = async (bytes: Uint8Array) => {
    const server = createServer((socket) => {
      socket.on('error', () => {})
      socket.end(bytes)
    })
    server.listen(0, '127.0.0.1')
    await once(server, 'listening')
    const bound = server.address()
    const port = typeof bound === 'object' ? (bound?.port ?? 0) : 0
    return { at: { host: '127.0.0.1', port }, close: () => server.close() }
  }
  const against = async (bytes: Uint8Array) => {
    const { at, close } = await answering(bytes)
    const said = await sentence(at)
    close()
    return said.replaceAll(String(at.port), 'PORT')
  }

  test('when there is no reply', async () => {
    const { at, close } = await answering(NOTHING)
    close()
    expect(await sentence(at)).toBe(
      `No reply from 127.0.0.1:${at.port}: the connection was refused. Is an agent running there?`,
    )
    expect(await sentence({ host: 'no-such-host.invalid', port: 7946 })).toContain('Cannot resolve the host')
  })

  test('when the reply is not the expected one', async () => {
    expect(await against(Buffer.from('HTTP/1.1 400 Bad Request'))).toContain('has an unknown message type')
    expect(await against(NOTHING)).toContain('give the same one with --label')
    expect(await against(Uint8Array.of(10, 0, 0, 0, 1))).toContain('Give the gossip key with --encrypt')
    expect(await against(Uint8Array.of(244, 1, 65))).toContain('has another label')
    expect(await against(writePushPull({ join: false, members: [], user: NOTHING }))).toContain('no member')
    expect(
      await against(Uint8Array.of(13, 0x81, 0xa5, ...Buffer.from('Error'), 0xa2, ...Buffer.from('no'))),
    ).toBe('127.0.0.1:PORT refuses: no')
  })

  test('when the port is taken, the address is unavailable, or the name is in use', async () => {
    expect(await sentence(first.address, { bind: first.address })).toContain('is taken by another process')
    expect(await sentence(first.address, { bind: { host: '192.0.2.1', port: 0 } })).toContain(
      'does not have the',
    )
    expect(await sentence(first.address, { name: 'first' })).toContain('choose another with --name')
  })
})

test.each([
  ['without encryption', []],
  ['with encryption', [Buffer.alloc(32, 1)]],
])('a cluster with a label, %s, admits `join` only with that --label', async (_, keys) => {
  const host = await found('host', { label: 'prod', keys })
  const encrypt = keys.map((key) => `--encrypt ${key.toString('base64')}`)
  const line = `join 127.0.0.1:${host.address.port} --name guest ${encrypt}`
  for (const label of ['', '--label test'])
    expect(await cli(`${line} ${label}`)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('--label'),
    })
  expect(believed(host.news, 'guest')).toBeUndefined()

  let interrupt = () => {}
  let printed = ''
  const guest = cli(`${line} --label prod`, {
    stdout(text) {
      printed += text
    },
    onInterrupt(handler) {
      interrupt = handler
    },
  })
  await vi.waitFor(() => expect(believed(host.news, 'guest')).toBe('live'), { timeout: 20_000 })
  // The host may know the guest before the guest has its reply, and Ctrl-C would then end it without a leave.
  await vi.waitFor(() => expect(printed).toMatch(/host at \S+ is live/), { timeout: 20_000 })
  interrupt()
  // Unlike the join, a leave travels in a datagram.
  await vi.waitFor(() => expect(believed(host.news, 'guest')).toBe('removed'), { timeout: 20_000 })
  expect(await guest).toMatchObject({ code: 0 })
  await host.node.leave()
})
