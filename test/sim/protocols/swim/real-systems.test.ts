/** Compares the presets with measurements of the real systems and with their bug reports. */
import { describe, expect, test } from 'vitest'
import { measureSplit } from '../../../../scripts/docs/figures/split.ts'
import { DEAD, LIVE, REMOVED, SUSPECT } from '../../../../src/sim/core/members/belief.ts'
import { swim } from '../../../../src/sim/protocols/swim.ts'
import { readEvents } from '../../../../src/sim/trace/reader.ts'
import { nightly, slowTest, TIMEOUT_MS } from '../../../support/cases.ts'
import { play, scenarioOf } from '../../../support/play.ts'
import { watch } from '../../../support/watch.ts'

const SECOND = 20
const presetOf = (name) => swim.presets.find((preset) => preset.name === name).params
const seeds = (count) => Array.from({ length: count }, (_, i) => i + 1)
const chunksOf = (scenario, rounds) => play(scenarioOf({ protocol: 'swim', ...scenario }), rounds)
const listen = (scenario, rounds, listener) => {
  for (const { words } of chunksOf(scenario, rounds)) readEvents(words, listener)
}

test.each(swim.presets)('the preset $name meets its own timing assumptions', ({ params }) => {
  expect(swim.checkTiming(scenarioOf({ protocol: 'swim', params }).params)).toBe(null)
})

// Real memberlist 0.2.2, with the starts and the cut spread over the period: the mean of 48 runs and its standard error.
for (const [nodes, real, realError, when] of [
  [10, 5.97, 0.1, slowTest],
  [12, 6.98, 0.09, nightly],
])
  when(
    `${nodes} memberlist nodes cut in halves for 12 s still list ${real} members, and usually reunite`,
    () => {
      const { listed, standardError, reunited } = measureSplit(nodes, 100)
      expect(Math.abs(listed - real)).toBeLessThan(2 * Math.hypot(realError, standardError))
      // Twelve of twelve real runs of ten nodes reunited, which puts the rate above 78 % with 95 % confidence.
      if (nodes === 10) expect(reunited).toBeGreaterThan(0.78)
    },
    5 * TIMEOUT_MS,
  )

describe('after six of eight members have left, one of the last two', () => {
  const secondsUntilDead = (params) => (seed) => {
    const leaves = [2, 3, 4, 5, 6, 7].map((node) => ({ at: 100 + 20 * node, kind: 'leave', node }))
    const actions = [...leaves, { at: 1300, kind: 'kill', node: 1 }]
    let deadTick = Number.NaN
    listen({ nodes: 8, seed, params: { dialect: 'memberlist', ...params }, actions }, 100, {
      judge(tick, _observer, subject, _from, to) {
        if (subject === 1 && to === DEAD) deadTick = tick
      },
    })
    return (deadTick - 1300) / SECOND
  }

  slowTest('is declared dead after 5 to 7 s, as measured on memberlist 0.5.0', () => {
    const seconds = seeds(20).map(secondsUntilDead({}))
    expect(Math.min(...seconds)).toBeGreaterThanOrEqual(5)
    expect(Math.max(...seconds)).toBeLessThanOrEqual(7)
  })

  test('takes the maximum suspicion timeout before 0.3.1', () => {
    expect(Math.min(...seeds(5).map(secondsUntilDead({ reapLeft: false })))).toBeGreaterThan(24)
  })
})

slowTest(
  'an agent that restarts at once with a new address keeps running in Consul, but may exit in Serf',
  () => {
    const exitsUnder = (preset) =>
      seeds(20).filter((seed) => {
        const actions = [
          { at: 1200, kind: 'kill', node: 4 },
          { at: 1220, kind: 'restart', node: 4 },
        ]
        let hasExited = false
        listen({ nodes: 5, seed, params: { ...presetOf(preset), freshAddress: true }, actions }, 100, {
          down(tick) {
            hasExited ||= tick > 1220
          },
        })
        return hasExited
      }).length
    expect(exitsUnder('consul')).toBe(0)
    expect(exitsUnder('serf')).toBeGreaterThan(0)
  },
)

slowTest.each(seeds(5))(
  'a Consul agent that can only dial out fails and rejoins again and again (seed %i)',
  (seed) => {
    const actions = [{ at: 200, kind: 'firewall', node: 3 }]
    const changes = []
    listen({ nodes: 8, seed, params: presetOf('consul'), actions }, 300, {
      judge: (tick, observer, subject, from, to) =>
        tick > 200 && changes.push({ observer, subject, from, to }),
    })
    expect(new Set(changes.filter(({ to }) => to !== LIVE).map(({ subject }) => subject))).toEqual(
      new Set([3]),
    )
    const rejoins = changes.filter(({ observer, from, to }) => observer === 0 && from === DEAD && to === LIVE)
    expect(rejoins.length).toBeGreaterThanOrEqual(3)
  },
)

test('three Serf agents send about 214 bytes per node and second', () => {
  let sent = 0
  listen({ nodes: 3, params: presetOf('serf') }, 300, {
    send(tick, _from, _seq, _to, _due, _kind, bytes) {
      if (tick >= 60 * SECOND) sent += bytes
    },
  })
  expect(Math.abs(sent / 3 / 240 / 214 - 1)).toBeLessThan(0.05)
})

const watchPreset = (preset, seed, params, actions, rounds) =>
  watch(
    scenarioOf({ protocol: 'swim', nodes: 4, seed, params: { ...presetOf(preset), ...params }, actions }),
    rounds,
  )

test.each(seeds(3))(
  'a Consul agent that was cut off learns that a member has left, not failed (seed %i)',
  (seed) => {
    const actions = [
      { at: 10 * SECOND, kind: 'partition', members: '0', forTicks: 60 * SECOND },
      { at: 12 * SECOND, kind: 'leave', node: 3 },
    ]
    const beliefUnder = (params) => watchPreset('consul', seed, params, actions, 160).opinionsOf(3, 159)[0]
    expect([beliefUnder({}), beliefUnder({ leftTimeoutMs: 0 })]).toEqual([REMOVED, DEAD])
  },
)

test.each(seeds(3))('Alertmanager’s peers reunite at its next reconnect, within 10 s (seed %i)', (seed) => {
  const actions = [{ at: 10 * SECOND, kind: 'partition', members: '0-1', forTicks: 81 * SECOND }]
  const run = watchPreset('alertmanager', seed, {}, actions, 105)
  expect(run.opinionsOf(0, 90)).toEqual([LIVE, DEAD, DEAD])
  expect([0, 1, 2, 3].map((member) => run.isLive(member, 102))).toEqual([true, true, true, true])
})

describe('Loki sends every packet over a new TCP connection, so', () => {
  const ROUND = presetOf('loki').ticksPerRound
  const watchLoki = (action, params = {}) =>
    watchPreset('loki', 1, params, [{ at: 5 * ROUND, ...action }], 70)

  test('blocking UDP has no effect', () => {
    const run = watchLoki({ kind: 'loss', percent: 100, transport: 'datagrams' })
    expect([0, 1, 2, 3].map((member) => run.isLive(member, 69))).toEqual([true, true, true, true])
  })

  test('a node that can only dial out gets no acks', () => {
    const suspectsOthers = (params) => {
      const run = watchLoki({ kind: 'firewall', node: 3 }, params)
      return seeds(69).some((round) => run.at(round).beliefs.subarray(12).includes(SUSPECT))
    }
    expect([suspectsOthers({}), suspectsOthers({ tcpPackets: false })]).toEqual([true, false])
  })
})

test('a long partition of Loki heals only with a rejoin interval', () => {
  const { ticksPerRound } = presetOf('loki')
  const actions = [{ at: 5 * ticksPerRound, kind: 'partition', members: '0-1', forTicks: 60 * ticksPerRound }]
  const isHealed = (rejoinMs) => watchPreset('loki', 1, { rejoinMs }, actions, 80).isLive(0, 79)
  expect([isHealed(0), isHealed(30_000)]).toEqual([false, true])
})
