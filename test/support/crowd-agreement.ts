/** Compares a browser's large cluster, in any number of workers, with a single-thread run in Node. */
import { deepStrictEqual } from 'node:assert'
import { joinRoundSamples } from '../../src/sim/engine/fast/round-sample.ts'
import { columnFrom, openCrowdHere } from './crowd.ts'
import type { CrowdHeard, CrowdWish } from './crowd-in-page.ts'

/** One protocol sends its lists in packed buffers, the other sends objects. */
export const CROWDS = [
  { protocol: 'timestamps', params: { exchange: 'push-pull', fanout: 2 } },
  { protocol: 'swim', params: { dialect: 'memberlist', roundMs: 1000, pushPullMs: 1000 } },
]

const ROUNDS = 7
const ROWS = new Set(['up', 'beliefs', 'has', 'calls', 'lost'])
const revive = (key: string, value: number[]) => (ROWS.has(key) ? Uint16Array.from(value) : value)

export async function expectAsInOneThread(hear: (wish: CrowdWish) => Promise<CrowdHeard>): Promise<void> {
  const here = openCrowdHere(1)
  try {
    for (const shards of [1, 2, 3, 4]) {
      const { scenario, member, told } = await hear({ nodes: 1024, shards, rounds: ROUNDS })
      const theirs = joinRoundSamples(told.map((text) => JSON.parse(text, revive)))
      const ours = await columnFrom(here, { scenario, member, rounds: ROUNDS })
      deepStrictEqual([told.length, JSON.stringify(theirs)], [shards, JSON.stringify(ours)])
    }
  } finally {
    here.dispose()
  }
}
