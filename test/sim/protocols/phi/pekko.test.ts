import { describe, expect, test } from 'vitest'
import { LIVE, STALE } from '../../../../src/sim/core/members/belief.ts'
import { ringReceivers } from '../../../../src/sim/protocols/phi/pekko.ts'
import { phi } from '../../../../src/sim/protocols/phi.ts'
import { emptyFrame, foldFrame } from '../../../../src/sim/trace/frame.ts'
import { readEvents } from '../../../../src/sim/trace/reader.ts'
import { slowTest, someOf } from '../../../support/cases.ts'
import { play, scenarioOf } from '../../../support/play.ts'

const TIMING = { roundMs: 1000, ticksPerRound: 20, window: 1000, latencyMinTicks: 1, latencyMaxTicks: 1 }
const PEKKO = { ...TIMING, carrier: 'direct' }
const SEEDS = [1, 2, 3, 4, 5]

/** Plays a run, and returns its last frame, its messages and each change to stale. */
function run(nodes, actions, rounds, { params = PEKKO, seed = 1 } = {}) {
  const frame = emptyFrame(nodes, 2)
  const sent = []
  const convictions = []
  for (const { words } of play(scenarioOf({ protocol: 'phi', nodes, seed, params, actions }), rounds)) {
    foldFrame(frame, words, Number.POSITIVE_INFINITY)
    readEvents(words, {
      send: (tick, from, _seq, to, _due, kind) =>
        sent.push({ tick, from, to, kind: phi.messageKinds[kind].name }),
      judge: (tick, observer, subject, _from, to) =>
        to === STALE && convictions.push({ tick, observer, subject }),
    })
  }
  const staleFor = (observer) =>
    [...frame.up.keys()].filter((member) => frame.beliefs[observer * nodes + member] === STALE)
  return { frame, sent, convictions, staleFor }
}

describe('a Pekko cluster', () => {
  test.each(someOf(SEEDS, 1))(
    'makes both ends of one cut link unreachable for everyone (seed %i)',
    (seed) => {
      const { staleFor } = run(5, [{ at: 600, kind: 'cut', from: 1, to: 2 }], 50, { seed })
      expect([0, 1, 2, 3, 4].map(staleFor)).toEqual([[1, 2], [2], [1], [1, 2], [1, 2]])
    },
  )

  test('does the same if only one direction is cut, since a heartbeat needs its reply', () => {
    expect(run(5, [{ at: 600, kind: 'one-way', from: 1, to: 2 }], 50).staleFor(0)).toEqual([1, 2])
  })

  slowTest('has nine monitors for each member', () => {
    const requests = run(24, [], 30).sent.filter(({ tick, kind }) => tick >= 580 && kind === 'beat-request')
    const counts = (end) =>
      new Set(
        Array.from({ length: 24 }, (_, node) => requests.filter((request) => request[end] === node).length),
      )
    expect([counts('from'), counts('to')]).toEqual([new Set([9]), new Set([9])])
  })

  slowTest('detects a crash after about the acceptable pause, and tells the other members by gossip', () => {
    const { convictions } = run(24, [{ at: 600, kind: 'kill', node: 3 }], 45)
    expect(new Set(convictions.map(({ subject }) => subject))).toEqual(new Set([3]))
    expect(convictions).toHaveLength(23)
    // φ reaches 8 at 1 s + 3 s + 5.2 × 0.1 s after the last reply, and is checked once a second.
    expect((convictions[0].tick - 600) / 20).toBeGreaterThan(3.5)
    expect((convictions[0].tick - 600) / 20).toBeLessThan(5.7)
  })

  slowTest('heals after a partition', () => {
    const { frame, convictions } = run(
      24,
      [{ at: 600, kind: 'partition', members: '0-11', forTicks: 600 }],
      80,
    )
    expect(convictions.length).toBeGreaterThanOrEqual(2 * 12 * 12)
    expect(new Set(frame.beliefs)).toEqual(new Set([LIVE]))
  })

  test('lets a node that was paused report all that it monitors', () => {
    const { convictions } = run(5, [{ at: 600, kind: 'freeze', node: 0, forTicks: 200 }], 45)
    expect(convictions.filter(({ observer }) => observer === 0).map(({ subject }) => subject)).toEqual([
      1, 2, 3, 4,
    ])
  })

  test('drops the reports of an observer when it restarts', () => {
    const actions = [
      { at: 600, kind: 'cut', from: 1, to: 2, forTicks: 300 },
      { at: 850, kind: 'kill', node: 1 },
    ]
    expect(run(5, actions, 70).staleFor(0)).toEqual([1, 2])
    expect(run(5, [...actions, { at: 1000, kind: 'restart', node: 1 }], 70).staleFor(0)).toEqual([])
  })
})

test('the ring passes over unreachable members, and keeps the nearest of them', () => {
  const members = [0, 1, 2, 3, 4, 5, 6, 7]
  const ring = ringReceivers(0, members, () => true, 7)
  const receivers = (...unreachable) =>
    ringReceivers(0, members, (member) => !unreachable.includes(member), 2)
  expect(receivers()).toEqual(ring.slice(0, 2))
  expect(receivers(ring[0], ring[2])).toEqual([ring[0], ring[1], ring[3]])
})

test.each([
  ['Cassandra', { ...TIMING, form: 'cassandra' }, 'streams', 'datagrams'],
  ['Pekko', PEKKO, 'streams', 'datagrams'],
  ['chitchat', { ...TIMING, form: 'chitchat', fanout: 3 }, 'datagrams', 'streams'],
])('%s uses only its own transport', (_, params, used, unused) => {
  const convictionsWithout = (transport) =>
    run(4, [{ at: 600, kind: 'loss', percent: 100, transport }], 90, { params }).convictions.filter(
      ({ tick }) => tick > 600,
    )
  expect(convictionsWithout(unused)).toEqual([])
  expect(convictionsWithout(used)).toHaveLength(12)
})
