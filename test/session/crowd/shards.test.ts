import { expect, test } from 'vitest'
import { createCrowd } from '../../../src/session/crowd/crowd.ts'
import { shardsFor, suggestShards } from '../../../src/session/crowd/shards.ts'
import { openCrowdHere } from '../../support/crowd.ts'
import { scenarioOf } from '../../support/play.ts'

test('SWIM gets all cores but one, at most four; full-list protocols get one worker', () => {
  expect([1, 2, 3, 5, 16].map((cores) => suggestShards({ protocol: 'swim' }, cores))).toEqual([1, 1, 2, 4, 4])
  expect(suggestShards({ protocol: 'timestamps' }, 16)).toBe(1)
})

test('no shard is without nodes', () => expect(shardsFor(scenarioOf({ nodes: 3 }), 4)).toBe(3))

test.each([{ kind: 'offset', node: 2, aheadMs: 100 }, { kind: 'garble' }])(
  'a cluster stays sharded through a kill, uses one worker for $kind, and is sharded again on undo',
  async (fault) => {
    const started: number[] = []
    const crowd = createCrowd((shards = 1) => {
      started.push(shards)
      return openCrowdHere(shards)
    })
    const reaches = (round: number) =>
      new Promise<void>((resolve) =>
        crowd.watch(() => crowd.get().state?.samples.at(-1)?.round === round && resolve()),
      )
    crowd.open({ scenario: scenarioOf({ nodes: 6 }), member: 0, close: null, marks: [0] }, 1, null, 3)
    await reaches(1)
    crowd.inject({ kind: 'kill', node: 1 })
    await reaches(2)
    crowd.inject(fault)
    await reaches(3)
    crowd.inject({ kind: 'kill', node: 3 }, 0)
    await reaches(1)
    expect(started).toEqual([3, 1, 3])
  },
)
