import { describe, expect, test } from 'vitest'
import { countHolders, newestStamp } from '../../../src/model/sampled/counts.ts'
import {
  followedStamp,
  hasDiedOut,
  sampledSpread,
  theoryForSamples,
} from '../../../src/model/sampled/spread.ts'
import { spreadTheory } from '../../../src/sim/core/math/spread-theory.ts'
import { sampleRounds } from '../../support/samples.ts'

const NODES = 64
const MEMBER = 40
const PARTITION = { at: 200, kind: 'partition', members: '0-31' }
const nextAfter = (round: number) => ({ member: MEMBER, stamp: 0, next: true, round }) as const
const run = (actions: object[], seed = 1) =>
  sampleRounds({ nodes: NODES, seed, params: { tFailMs: 30_000, tCleanupMs: 60_000 }, actions }, MEMBER, 50)

function theoryAt({ schedule, samples }: ReturnType<ReturnType<typeof run>>, round: number) {
  const spread = sampledSpread(samples, nextAfter(round))
  if (spread === null) throw new Error('nothing has spread')
  const theory = () => spreadTheory(NODES, 'push', 1)
  return theoryForSamples(schedule, { theory }, spread.start, spread.full ?? spread.counts.length - 1)
}

describe('a followed update', () => {
  test('starts at its author, at most doubles per round, and is compared with the theory', () => {
    const at = run([])
    expect(followedStamp(at(25).samples, nextAfter(25))).toBe(null)
    const { counts = [], full = null } = sampledSpread(at(50).samples, nextAfter(25)) ?? {}
    expect(counts.slice(0, 2)).toEqual([1, 2])
    expect(counts.every((count, round) => count <= 2 ** round)).toBe(true)
    expect(full).toBe(counts.indexOf(NODES))
    expect(theoryAt(at(50), 25).theory?.nodes).toBe(NODES)
  })

  test('has no theory while the nodes are joining', () => {
    expect(theoryAt(run([])(30), 1)).toEqual({ theory: null, mismatch: 'notConverged' })
  })

  test.each([1, 2, 3, 4, 5, 6, 7, 8])('stays on its side of a partition (seed %i)', (seed) => {
    const { samples, now } = run([PARTITION], seed)(40)
    const stamp = followedStamp(samples, nextAfter(20)) ?? Number.NaN
    const holders = [...now.has.keys()].filter(
      (node) => (now.stamps[now.has[node] as number] as number) >= stamp,
    )
    expect(holders.length).toBeGreaterThan(NODES / 4)
    expect(holders.filter((node) => node < NODES / 2)).toEqual([])
  })

  test('crosses after the partition has healed, and then has no theory', () => {
    const at = run([PARTITION, { at: 350, kind: 'heal' }])
    const { counts = [] } = sampledSpread(at(50).samples, nextAfter(20)) ?? {}
    expect(counts[15]).toBeLessThanOrEqual(NODES / 2)
    expect(counts.at(-1)).toBeGreaterThan(NODES / 2)
    expect(theoryAt(at(50), 20).mismatch).toBe('disturbed')
  })

  test('does not exist while its member is paused', () => {
    const at = run([
      { at: 200, kind: 'freeze', node: MEMBER },
      { at: 400, kind: 'thaw', node: MEMBER },
    ])
    expect(sampledSpread(at(35).samples, nextAfter(30))).toBe(null)
    expect(sampledSpread(at(45).samples, nextAfter(30))?.start.round).toBeGreaterThanOrEqual(40)
  })
})

describe('a rumour', () => {
  const ROUNDS = 60
  function roundsOf(raw: object) {
    const at = sampleRounds({ protocol: 'rumour', nodes: NODES, ...raw }, 0, ROUNDS)
    return Array.from({ length: ROUNDS + 1 }, (_, round) => {
      const { samples, now, schedule, status } = at(round)
      return {
        isOver: hasDiedOut(samples, now, schedule),
        holders: countHolders(now, newestStamp(now)),
        status,
      }
    })
  }

  test.each([
    { exchange: 'push', stagger: false },
    { exchange: 'push', stagger: true },
    { exchange: 'pull', stagger: false },
    { exchange: 'pull', stagger: true },
    { exchange: 'pull', feedback: false, interest: 'coin' },
  ])('is reported to have died out, and reaches no node after that: %j', (params) => {
    const rounds = roundsOf({ params })
    const first = rounds.findIndex(({ isOver }) => isOver)
    expect(first).toBeGreaterThan(0)
    expect(new Set(rounds.slice(first).map(({ holders, isOver }) => `${holders} ${isOver}`)).size).toBe(1)
    expect(rounds.at(-1)?.status()).toContain('The rumour has died out')
  })

  test('has not died out while its only spreader is paused', () => {
    const rounds = roundsOf({ actions: [{ at: 0, kind: 'freeze', node: 0, forTicks: 100 }] })
    expect(rounds[8]).toMatchObject({ isOver: false, holders: 1 })
    expect(rounds.at(-1)?.isOver).toBe(true)
  })

  test('has not died out while it is in flight for several rounds', () => {
    const rounds = roundsOf({ params: { latencyMinTicks: 60, latencyMaxTicks: 60, feedback: false, k: 1 } })
    expect(rounds.at(-1)?.holders).toBeGreaterThan(rounds[5]?.holders ?? 0)
    expect(rounds[5]?.isOver).toBe(false)
  })
})
