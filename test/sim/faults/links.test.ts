/** Link faults, as seen in the trace. */
import { describe, expect, test } from 'vitest'
import { activeFaultsOf } from '../../../src/sim/core/actions/active-fault.ts'
import { faultReasonCode, LINK_COPY, reasonName } from '../../../src/sim/core/records/event.ts'
import type { Scenario } from '../../../src/sim/core/scenario.ts'
import { createFastEngine } from '../../../src/sim/engine/fast/fast-engine.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { messageProgress } from '../../../src/sim/trace/queries/in-flight-message.ts'
import { messagesSentBetween } from '../../../src/sim/trace/queries/sent-messages.ts'
import { IS_FULL, slowTest } from '../../support/cases.ts'
import { digestOf, endTick, hear, play, scenarioOf, traceOf } from '../../support/play.ts'
import { expectOfEach, some } from '../../support/some.ts'

const ROUNDS = IS_FULL ? 60 : 40
const NODES = 8

const cluster = (...actions: readonly object[]) =>
  scenarioOf({ nodes: NODES, seed: 4, params: { spread: 'broadcast', tFailMs: 60_000 }, actions })

interface Sent {
  readonly from: number
  readonly to: number
  readonly tick: number
  readonly ticks: number
  /** Why it was lost; null when it was read or is in flight. */
  reason: string | null
  arrived: boolean
}

/** Every message of a run, by `from/seq`. */
function messagesOf(scenario: Scenario, rounds = ROUNDS): Map<string, Sent> {
  const sent = new Map<string, Sent>()
  hear(play(scenario, rounds), {
    send: (tick, from, seq, to, dueTick) =>
      sent.set(`${from}/${seq}`, { from, to, tick, ticks: dueTick - tick, reason: null, arrived: false }),
    deliver(_tick, from, seq) {
      ;(sent.get(`${from}/${seq}`) as Sent).arrived = true
    },
    drop(_tick, from, seq, _to, reason) {
      ;(sent.get(`${from}/${seq}`) as Sent).reason = reasonName(reason, LOCAL_REGISTRY.faults)
    },
  })
  return sent
}

const listOf = (scenario: Scenario) => some(messagesOf(scenario).values())
const share = (all: readonly Sent[], what: (one: Sent) => boolean) => all.filter(what).length / all.length

describe('loss', () => {
  test('drops the given percentage on the named links while active', () => {
    const all = listOf(cluster({ at: 0, kind: 'loss', percent: 30 }))
    expect(share(all, ({ reason }) => reason === 'loss')).toBeCloseTo(0.3, 1)
    const some = listOf(cluster({ at: 100, kind: 'loss', from: '0-2', to: '5', percent: 100, forTicks: 200 }))
    expectOfEach(
      some,
      ({ from, to, tick, reason }) =>
        (reason === 'loss') === (from <= 2 && to === 5 && tick >= 100 && tick < 300),
    )
  })

  slowTest.each([0.05, 0.5, 2.5])('measures %s percent in both engines', (percent) => {
    const scenario = scenarioOf({
      nodes: 32,
      params: { spread: 'broadcast', tFailMs: 60_000 },
      actions: [{ at: 0, kind: 'loss', percent }],
    })
    const rounds = 150
    const traced = { sent: 0, lost: 0 }
    hear(play(scenario, rounds), { send: () => traced.sent++, drop: () => traced.lost++ })
    const fast = { sent: 0, lost: 0 }
    const onTransmit = (_message: unknown, isLost: boolean): void => {
      fast.sent++
      if (isLost) fast.lost++
    }
    createFastEngine({ scenario, registry: LOCAL_REGISTRY, onTransmit }).run(endTick(scenario, rounds))
    for (const { sent, lost } of [traced, fast]) {
      expect(sent).toBeGreaterThan(100_000)
      // The count is nearly a Poisson variable, and may be three standard deviations off.
      const expected = (sent * percent) / 100
      expect(Math.abs(lost - expected)).toBeLessThan(3 * Math.sqrt(expected))
    }
  })

  test.each([0, 0.01, 0.07, 0.29, 1, 2.5, 57.99, 99.99, 100])(
    'of %s percent drops exactly that share of all pairs of draws',
    (percent) => {
      const [activeFault] = activeFaultsOf(
        cluster({ at: 0, kind: 'loss', percent }).actions,
        LOCAL_REGISTRY.faults,
      )
      if (activeFault?.fault.category !== 'omission') throw new Error('loss is not an omission')
      const flight = {
        from: 0,
        to: 1,
        seq: 0,
        kind: 0,
        sentTick: 0,
        ticks: 1,
        seed: 1,
        transport: 'datagram',
      } as const
      let lost = 0
      let secondDraws = 0
      for (let pair = 0; pair < 10_000; pair++) {
        const draws = [Math.floor(pair / 100), pair % 100]
        const draw = (): number => draws.shift() as number
        if (!activeFault.fault.passes(activeFault, flight, { next: draw, below: draw })) lost++
        if (draws.length === 0) secondDraws++
      }
      expect(lost / 100).toBe(percent)
      // A second draw for a whole percentage would change the digests of runs with streams.
      expect(secondDraws).toBe(Number.isInteger(percent) ? 0 : 100)
    },
  )

  test('at a higher rate drops the same messages and more', () => {
    // The cluster has converged by then and T_fail is far off, so the same messages are sent.
    const lost = (percent: number) => messagesOf(cluster({ at: 200, kind: 'loss', percent }))
    const [some, more] = [lost(10), lost(40)]
    let both = 0
    for (const [name, { reason, to, tick }] of some) {
      const other = more.get(name)
      // The runs send different messages once a node has missed an update.
      if (reason !== 'loss' || other?.to !== to || other.tick !== tick) continue
      expect(other.reason).toBe('loss')
      both++
    }
    expect(both).toBeGreaterThan(50)
  })
})

describe('a fault that affects no message', () => {
  test('leaves the trace unchanged', () => {
    const plain = digestOf(play(cluster(), ROUNDS))
    const harmless = [
      { kind: 'loss', percent: 0 },
      { kind: 'spikes', percent: 0 },
      { kind: 'reorder', percent: 0 },
      { kind: 'duplicates', percent: 0 },
      { kind: 'garble', percent: 0 },
      { kind: 'swizzle', percent: 0 },
      { kind: 'loss', from: '1', to: '1', percent: 100 },
      { kind: 'slow', node: 3, every: 1 },
      { kind: 'heal' },
      { kind: 'sync', node: 3 },
      { kind: 'thaw', node: 3 },
      { kind: 'drop', from: 3, seq: 4_000_000 },
      { kind: 'partition', members: '0-3', forTicks: 1 },
    ]
    for (const action of harmless)
      expect(digestOf(play(cluster({ at: 151, ...action }), ROUNDS)), action.kind).toBe(plain)
  })

  test('and one that affects some leaves the other messages’ draws unchanged', () => {
    const plain = messagesOf(cluster())
    const lossy = messagesOf(cluster({ at: 0, kind: 'loss', from: '0', percent: 50 }))
    const spared = [...lossy].flatMap(([name, { to, tick, ticks }]) => {
      const other = plain.get(name)
      return other?.to === to && other.tick === tick ? [[ticks, other.ticks] as const] : []
    })
    expect(spared.length).toBeGreaterThan(1000)
    expectOfEach(spared, ([ticks, before]) => ticks === before)
  })
})

describe('latency', () => {
  test('is the given value or range on the named links', () => {
    const fixed = listOf(cluster({ at: 0, kind: 'latency', from: '2', minTicks: 1, maxTicks: 1 }))
    expectOfEach(fixed, ({ from, ticks }) => (ticks === 1) === (from === 2))
    const range = listOf(cluster({ at: 0, kind: 'latency', minTicks: 20, maxTicks: 24 }))
    expect(new Set(range.map(({ ticks }) => ticks))).toEqual(new Set([20, 21, 22, 23, 24]))
  })

  test('has spikes', () => {
    const all = listOf(cluster({ at: 0, kind: 'spikes', percent: 10, ticks: 77 }))
    expect(share(all, ({ ticks }) => ticks === 77)).toBeCloseTo(0.1, 1)
    expectOfEach(all, ({ ticks }) => ticks === 77 || (ticks >= 3 && ticks <= 8))
  })

  test('is high to and from a remote region', () => {
    const all = listOf(cluster({ at: 0, kind: 'region', members: '0-2', minTicks: 30, maxTicks: 30 }))
    expectOfEach(all, ({ from, to, ticks }) => (ticks === 30) === (from <= 2 !== to <= 2))
  })

  test('varies so that messages overtake each other', () => {
    const overtaken = (scenario: Scenario) => {
      const dues = new Map<string, number>()
      let count = 0
      for (const { from, to, tick, ticks } of listOf(scenario)) {
        const link = `${from} ${to}`
        if (tick + ticks < (dues.get(link) ?? 0)) count++
        dues.set(link, Math.max(dues.get(link) ?? 0, tick + ticks))
      }
      return count
    }
    expect(overtaken(cluster())).toBe(0)
    expect(overtaken(cluster({ at: 0, kind: 'reorder', percent: 30, ticks: 40 }))).toBeGreaterThan(100)
  })
})

describe('a duplicate', () => {
  test('has its own sequence number and uses none of the sender’s', () => {
    const sent = messagesOf(cluster({ at: 0, kind: 'duplicates', percent: 20 }))
    const copies = [...sent].filter(([name]) => Number(name.split('/')[1]) >= LINK_COPY)
    expect(copies.length / (sent.size - copies.length)).toBeCloseTo(0.2, 1)
    for (const [name, copy] of copies) {
      const [from, seq] = name.split('/').map(Number) as [number, number]
      expect(sent.get(`${from}/${seq - LINK_COPY}`)).toMatchObject({ to: copy.to, tick: copy.tick })
    }
    expect(copies.some(([, { arrived }]) => arrived)).toBe(true)
  })

  test('changes no beliefs', () => {
    const last = (scenario: Scenario) => {
      const trace = traceOf(scenario, play(scenario, ROUNDS))
      const frame = trace.firstFrame()
      trace.seek(frame, 600)
      return frame.beliefs
    }
    expect(last(cluster({ at: 0, kind: 'duplicates', percent: 100 }))).toEqual(last(cluster()))
  })
})

describe('a cut', () => {
  const crossing = (scenario: Scenario, cut: (from: number, to: number) => boolean, reason: string) =>
    expectOfEach(listOf(scenario), (one) => (one.reason === reason) === cut(one.from, one.to))

  test('blocks both directions between two nodes', () =>
    crossing(
      cluster({ at: 0, kind: 'cut', from: 1, to: 4 }),
      (from, to) => (from === 1 && to === 4) || (from === 4 && to === 1),
      'cut',
    ))

  test('can be one-way', () =>
    crossing(
      cluster({ at: 0, kind: 'one-way', from: 1, to: 4 }),
      (from, to) => from === 1 && to === 4,
      'one-way',
    ))

  test('can partition some members from the rest', () =>
    crossing(
      cluster({ at: 0, kind: 'partition', members: '0-2,7' }),
      (from, to) => (from <= 2 || from === 7) !== (to <= 2 || to === 7),
      'partition',
    ))

  test('ends with a heal, like all other link faults', () => {
    const all = listOf(
      cluster(
        { at: 50, kind: 'partition', members: '0-2' },
        { at: 60, kind: 'latency', minTicks: 40, maxTicks: 40 },
        { at: 200, kind: 'heal' },
      ),
    )
    expectOfEach(all, ({ tick, ticks, reason }) => tick < 200 || (reason === null && ticks <= 8))
    expect(all.some(({ reason }) => reason === 'partition')).toBe(true)
  })

  test('is attributed to the first fault that blocks the message', () => {
    const first = { at: 0, kind: 'cut', from: 1, to: 4 }
    const all = listOf(cluster(first, { at: 0, kind: 'loss', percent: 100 }))
    expectOfEach(
      all,
      ({ from, to, reason }) =>
        reason === ((from === 1 && to === 4) || (from === 4 && to === 1) ? 'cut' : 'loss'),
    )
  })

  test('drops a message at the tick at which it would have arrived', () => {
    const scenario = cluster({ at: 0, kind: 'cut', from: 1, to: 4 })
    const reasons: number[] = []
    hear(play(scenario, 20), { drop: (_tick, _from, _seq, _to, reason) => reasons.push(reason) })
    expect(new Set(reasons)).toEqual(new Set([faultReasonCode('cut')]))
    const flights = messagesSentBetween(traceOf(scenario, play(scenario, 20)), 0, 10)
    for (const { loss, dueTick } of some(flights.filter(({ loss: lost }) => lost !== null)))
      expect(loss?.tick).toBe(dueTick)
  })
})

describe('a swizzle', () => {
  test('cuts and restores each link once, each at its own time', () => {
    const all = listOf(cluster({ at: 100, kind: 'swizzle', percent: 100, forTicks: 400 }))
    const cuts = new Map<string, number[]>()
    for (const { from, to, tick, reason } of all) {
      const link = [from, to].sort().join()
      if (reason === 'swizzle') cuts.set(link, [...(cuts.get(link) ?? []), tick])
    }
    expect(cuts.size).toBe((NODES * (NODES - 1)) / 2)
    expectOfEach(all, ({ from, to, tick, reason }) => {
      const span = cuts.get([from, to].sort().join()) as number[]
      return (reason === 'swizzle') === (tick >= Math.min(...span) && tick <= Math.max(...span))
    })
    expect(new Set([...cuts.values()].map((ticks) => Math.min(...ticks))).size).toBeGreaterThan(5)
    expect(new Set([...cuts.values()].map((ticks) => Math.max(...ticks))).size).toBeGreaterThan(5)
  })
})

describe('a link faster than the scenario’s latency', () => {
  test('keeps lock step, also when added during a run', async () => {
    const slow = { latencyMinTicks: 12, latencyMaxTicks: 20 }
    const quick = { at: 95, kind: 'latency', minTicks: 1, maxTicks: 2, forTicks: 170 }
    const scenario = scenarioOf({ nodes: 6, params: { exchange: 'push-pull', ...slow }, actions: [quick] })
    const run = createLocalRun(scenarioOf({ ...scenario, actions: [] }), LOCAL_REGISTRY)
    await run.advance(20)
    await run.fork(scenario, 95)
    expect(digestOf(await run.advance(40))).toBe(digestOf(play(scenario, 40)))
  })
})

describe('a message delayed in flight', () => {
  test('continues from its position at a different speed', () => {
    const scenario = cluster(
      { at: 0, kind: 'latency', minTicks: 20, maxTicks: 20 },
      { at: 10, kind: 'delay', from: 2, seq: 0, ticks: 30 },
    )
    const trace = traceOf(scenario, play(scenario, 10))
    const flight = messagesSentBetween(trace, 0, 9).find(({ from, seq }) => from === 2 && seq === 0)
    if (!flight) throw new Error('no such flight')
    expect([0, 10, 30, 50].map((tick) => messageProgress(flight, tick))).toEqual([0, 0.5, 0.75, 1])
  })
})
