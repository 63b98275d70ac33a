/** How chitchat removes dead members, and how they come back. */
import { describe, expect, test } from 'vitest'
import { ABSENT, LIVE, REMOVED, STALE } from '../../../../src/sim/core/members/belief.ts'
import { REQUEST } from '../../../../src/sim/protocols/phi/messages.ts'
import { phi } from '../../../../src/sim/protocols/phi.ts'
import { isolatedNode } from '../../../support/isolated-node.ts'
import { scenarioOf } from '../../../support/play.ts'
import { watch } from '../../../support/watch.ts'

const GRACE_MS = 20_000

describe('a dead member in chitchat', () => {
  /** A node that has known a dead member, and a live one, since 100 s. */
  const observer = () => {
    const params = { form: 'chitchat', roundMs: 1000, graceMs: GRACE_MS }
    const one = isolatedNode(phi, { nodes: 3, clockMs: 100_000, seeds: [2], params })
    one.hear(2, REQUEST, Float64Array.of(ABSENT, 7, ABSENT))
    return one
  }
  /** Returns what the node gossips about the member at a given time after its death. */
  const gossipedAfter = (ms: number) => {
    const one = observer()
    one.at(100_000 + ms)
    const list = one.tick()[0]?.body as Float64Array | undefined
    return list?.[1]
  }

  test('is gossiped only during the first half of the grace period', () => {
    expect([gossipedAfter(GRACE_MS / 2), gossipedAfter(GRACE_MS / 2 + 1)]).toEqual([7, ABSENT])
  })

  test('is forgotten when the grace period ends', () => {
    const one = observer()
    const beliefs = [GRACE_MS - 1, GRACE_MS].map((ms) => {
      one.at(100_000 + ms)
      one.tick()
      return one.state.beliefs[1]
    })
    expect(beliefs).toEqual([STALE, REMOVED])
    expect(one.state.stamps[1]).toBe(ABSENT)
  })

  test('keeps the time at which it was first convicted', () => {
    const one = observer()
    for (let second = 1; second < 20; second++) {
      one.at(100_000 + 1000 * second)
      one.tick()
    }
    expect(one.state.goneMs[1]).toBe(100_000)
  })
})

describe('in a chitchat cluster', () => {
  /** Returns the others' beliefs about a member that died in round 10, given one more action. */
  const beliefsAt = (rounds: readonly number[], actions: readonly object[] = [], rememberRemoved = true) => {
    const params = {
      rememberRemoved,
      form: 'chitchat',
      roundMs: 1000,
      fanout: 3,
      estimateMs: 1000,
      graceMs: GRACE_MS,
    }
    const scenario = scenarioOf({
      protocol: 'phi',
      nodes: 5,
      seed: 1,
      params: { ...params, ticksPerRound: 10 },
      actions: [{ at: 100, kind: 'kill', node: 4 }, ...actions],
    })
    const run = watch(scenario, Math.max(...rounds) + 1)
    return rounds.map((round) => run.opinionsOf(4, round))
  }
  const all = (belief: number): number[] => Array(4).fill(belief)

  test('all forget the dead', () => expect(beliefsAt([25, 60])).toEqual([all(STALE), all(REMOVED)]))

  const stopped = { at: 90, kind: 'freeze', node: 3, forTicks: 400 }

  test('a node paused for longer than the grace period does not bring the dead back', () => {
    for (const beliefs of beliefsAt([48, 52, 56, 64], [stopped]))
      expect(beliefs.slice(0, 3)).toEqual([REMOVED, REMOVED, REMOVED])
  })

  test('a removed member returns with a newer heartbeat', () => {
    expect(beliefsAt([59, 75], [{ at: 600, kind: 'restart', node: 4 }])).toEqual([all(REMOVED), all(LIVE)])
  })

  test('before it remembered removed members, such a node brought the dead back for another grace period', () => {
    const [before, after, last] = beliefsAt([48, 64, 110], [stopped], false)
    expect(before?.slice(0, 3)).toEqual([REMOVED, REMOVED, REMOVED])
    expect([after, last]).toEqual([all(STALE), all(REMOVED)])
  })
})
