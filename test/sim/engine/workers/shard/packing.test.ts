import { serialize } from 'node:v8'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { nodeScheduleOf } from '../../../../../src/sim/core/actions/node-schedule.ts'
import { scheduleOf } from '../../../../../src/sim/core/actions/schedule.ts'
import { createRng } from '../../../../../src/sim/core/math/rng.ts'
import { MAXIMUM_MEMBERS } from '../../../../../src/sim/core/records/event.ts'
import { NEVER } from '../../../../../src/sim/core/time/clock.ts'
import { corruptRandomStamp, corruptStamp } from '../../../../../src/sim/engine/node/dispatch.ts'
import { createNodeEnvironment } from '../../../../../src/sim/engine/node/environment.ts'
import {
  blockWindow,
  createBufferPool,
  packBlock,
  packReports,
  packWork,
  restoreBodies,
  unpackBlock,
  unpackReports,
  unpackWork,
} from '../../../../../src/sim/engine/workers/shard/packing.ts'
import { CASES } from '../../../../support/cases.ts'
import { scenarioOf } from '../../../../support/play.ts'

test('reports round-trip through a reused buffer', async () => {
  const pool = createBufferPool<Uint32Array>(Uint32Array)
  const words = fc.array(fc.nat(), { maxLength: 6 }).map((list) => Uint32Array.from(list))
  const [tick, node] = [fc.nat(), fc.nat()]
  const ticks = { wakeTick: tick, sendTick: tick, quitTick: tick }
  const report = fc.record({ node, ...ticks, posted: words, words })
  const call = fc.record({ shard: fc.nat(MAXIMUM_MEMBERS), isFirst: fc.boolean() })
  await fc.assert(
    fc.property(fc.array(report), fc.array(call), (reports, calls) => {
      expect(unpackReports(packReports(reports, calls, pool))).toEqual({ reports, calls })
    }),
    { numRuns: CASES.plain },
  )
})

test('a plain work order is packed as numbers and round-trips', () => {
  const work = { window: 7, expect: 3, from: 20, until: 30, starts: [], opens: [{ node: 4 }, { node: 5 }] }
  const order = packWork(work)
  expect('type' in order ? order : unpackWork(order)).toEqual(work)
  expect('type' in order).toBe(false)
  const special = { ...work, opens: [{ node: 4, thawed: true }] }
  expect(packWork(special)).toEqual({ type: 'open', ...special })
  const start = { node: 4, tick: 20, firstSeq: 0 }
  expect(packWork({ ...work, starts: [{ start, memory: null }] })).toHaveProperty('type', 'open')
})

test('messages round-trip through a block, whatever their bodies', async () => {
  const pool = createBufferPool<Float64Array>(Float64Array)
  const body = fc.oneof(
    fc.array(fc.double()).map((list) => Float64Array.from(list)),
    fc.constantFrom(null, { news: [1, 2] }, 'text'),
  )
  const [one, tick] = [fc.nat(), fc.nat(NEVER)]
  const message = fc.record({
    from: one,
    to: one,
    seq: one,
    kind: one,
    body,
    bytes: one,
    sentTick: tick,
    dueTick: tick,
    transport: fc.constantFrom('datagram' as const, 'stream' as const),
  })
  await fc.assert(
    fc.property(fc.nat(), fc.array(message), (window, messages) => {
      const block = packBlock(window, messages, pool)
      expect([blockWindow(block), unpackBlock(block)]).toEqual([window, messages])
    }),
    { numRuns: CASES.plain },
  )
})

test('a corrupted body is a copy with one bit of one stamp flipped', () => {
  const body = Float64Array.of(Number.NEGATIVE_INFINITY, 8, 16)
  expect(corruptStamp({}, body, 1, 3)).toEqual(Float64Array.of(Number.NEGATIVE_INFINITY, 0, 16))
  expect(corruptStamp({}, body, 0, 3), 'nothing is said of that member').toBe(body)
  expect(corruptStamp({}, 'text', 0, 3)).toBe('text')
  expect(corruptStamp({ garble: (one, subject, bit) => [one, subject, bit] }, 'text', 1, 2)).toEqual([
    'text',
    1,
    2,
  ])
  const turned = Array.from({ length: 60 }, (_, tick) => {
    const garbled = corruptRandomStamp({}, body, 3, createRng(1, 0, tick, 'garble')) as Float64Array
    return [1, 2].filter((member) => garbled[member] !== body[member])
  })
  expect(new Set(turned.flat())).toEqual(new Set([1, 2]))
  expect(turned.every((members) => members.length === 1)).toBe(true)
  expect(corruptRandomStamp({}, body.slice(0, 1), 3, createRng(1, 0, 0, 'garble'))).toEqual(body.slice(0, 1))
})

test('a node begins its rounds at its own phase, and not before the given tick', () => {
  const roundsOf = (stagger: boolean, node: number) => {
    const scenario = scenarioOf({ nodes: 8, params: { stagger } })
    const { env, setTick } = createNodeEnvironment(
      scenario,
      node,
      nodeScheduleOf(scheduleOf(scenario, []), node),
    )
    const first = env.nextRoundTick
    const next = (tick: number): number => {
      setTick(tick, tick)
      return env.nextRoundTick - first
    }
    return [first, ...[0, 10, 11, 20, 25].map(next)]
  }
  expect(roundsOf(false, 1)).toEqual([0, 0, 10, 20, 20, 30])
  const phases = Array.from({ length: 8 }, (_, node) => roundsOf(true, node)[0] as number)
  expect(new Set(phases).size).toBeGreaterThan(3)
  expect(Math.min(...phases)).toBeGreaterThanOrEqual(0)
  expect(Math.max(...phases)).toBeLessThan(10)
})

test('lists travel in one row and are copied out unless there is only one', () => {
  const message = {
    from: 0,
    to: 1,
    seq: 2,
    kind: 0,
    body: Float64Array.of(7, 8),
    bytes: 1,
    sentTick: 3,
    dueTick: 4,
  }
  const heldBy = (count: number) => {
    const block = packBlock(1, Array(count).fill(message), createBufferPool<Float64Array>(Float64Array))
    expect(block).toHaveLength(1 + 11 * count)
    return unpackBlock(block).map(({ body }) => (body as Float64Array).buffer.byteLength / 8)
  }
  expect([1, 2].map(heldBy)).toEqual([[12], [2, 2]])
})

test('reports of similar length reuse the same buffer', () => {
  const pool = createBufferPool<Uint32Array>(Uint32Array)
  const [one, other, long] = [0, 245, 246].map((length) =>
    packReports(
      [{ node: 0, posted: [], wakeTick: 0, sendTick: 0, quitTick: 0, words: new Uint32Array(length) }],
      [],
      pool,
    ),
  )
  expect([one === other, one?.length, long?.length]).toEqual([true, 256, 512])
})

test('random corruption hits the drawn stamp, up to bit 41, and only in a list', () => {
  const highest = { next: () => 0, below: (sides: number) => sides - 1 }
  expect(corruptRandomStamp({}, [0, 0, 0], 3, highest)).toEqual([0, 0, 2 ** 41])
  expect(corruptRandomStamp({}, null, 3, highest)).toBeNull()
})

test('a work order stays an object if any opening has extra fields', () => {
  const work = {
    window: 1,
    expect: 0,
    from: 0,
    until: 5,
    starts: [],
    opens: [{ node: 0 }, { node: 1, thawed: true }],
  }
  expect(packWork(work)).toEqual({ type: 'open', ...work })
})

test('a heavy block holds each long string once, and leaves the bodies as they were on both sides', () => {
  const text = '好'.repeat(1000)
  const head = { from: 0, to: 1, kind: 0, bytes: 8, transport: 'datagram', sentTick: 0, dueTick: 1 }
  const bodyOf = (seq) => [text, { text, seq, short: 'a', none: null, table: new Float64Array(1) }]
  const messages = Array.from({ length: 50 }, (_, seq) => ({ ...head, seq, body: seq ? bodyOf(seq) : text }))
  const expected = structuredClone(messages)
  const pack = (sharesStrings) => packBlock(0, messages, createBufferPool(Float64Array), sharesStrings)
  expect(serialize(pack(false)).length).toBeGreaterThan(190_000)

  const block = pack(true)
  expect(serialize(block).length).toBeLessThan(10_000)
  const received = unpackBlock(structuredClone(block))
  restoreBodies(block)
  expect([received, messages]).toStrictEqual([expected, expected])
})
