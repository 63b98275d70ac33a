/** Compares a browser's large cluster, in any number of workers, with a single-thread run in Node. */
import { deepStrictEqual } from 'node:assert'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { joinRoundSamples } from '../../src/sim/engine/fast/round-sample.ts'
import { columnFrom, openLocalCluster } from './local-cluster.ts'
import { atNight } from './sample.ts'

/** One protocol sends its lists in packed buffers, the other sends objects. */
export const LARGE_SCENARIOS = [
  { protocol: 'timestamps', nodes: 1024, params: { exchange: 'push-pull', fanout: 2 } },
  {
    protocol: 'swim',
    nodes: 1024,
    params: { dialect: 'memberlist', roundMs: 1000, pushPullMs: 1000, acquainted: true },
  },
]

const ROUNDS = 7
const ROWS = new Set(['up', 'beliefs', 'has', 'calls', 'lost'])
const revive = (key: string, value: number[]) => (ROWS.has(key) ? Uint16Array.from(value) : value)

interface WorkerResponses {
  readonly scenario: Scenario
  readonly member: number
  /** Each worker's sample of the last round, as JSON with the rows as arrays. */
  readonly responses: readonly string[]
}

/** `record` opens the page with that many workers and runs `recordResponses` in it. */
export async function expectAsInOneThread(
  record: (workers: number, rounds: number) => Promise<WorkerResponses>,
): Promise<void> {
  const here = openLocalCluster(1)
  try {
    for (const workers of [1, 3, ...atNight([2, 4])]) {
      const { scenario, member, responses } = await record(workers, ROUNDS)
      const theirs = joinRoundSamples(responses.map((text) => JSON.parse(text, revive)))
      const ours = await columnFrom(here, { scenario, member, rounds: ROUNDS })
      deepStrictEqual([responses.length, JSON.stringify(theirs)], [workers, JSON.stringify(ours)])
    }
  } finally {
    here.dispose()
  }
}

/** Runs a scenario and listens to its workers. Runs in the page, so it cannot use anything else in this file. */
export async function recordResponses({
  raw,
  rounds,
}: {
  raw: object
  rounds: number
}): Promise<WorkerResponses> {
  const post = Worker.prototype.postMessage
  const responses: string[] = []
  let member = -1
  const plain = (_: string, value: unknown) => (ArrayBuffer.isView(value) ? Object.values(value) : value)
  Worker.prototype.postMessage = function postMessage(message, ...rest: unknown[]) {
    if (message.rounds === rounds && 'member' in message) {
      const index = responses.push('') - 1
      member = message.member
      const record = ({ data }: MessageEvent): void => {
        responses[index] = JSON.stringify(data, plain)
      }
      this.addEventListener('message', record, { once: true })
    }
    Reflect.apply(post, this, [message, ...rest])
  }
  const scenario = await window.playground.load(raw)
  await window.playground.step(rounds)
  // The page's own listener comes first, and may have resolved the step.
  await new Promise((resolve) => setTimeout(resolve))
  return { scenario, member, responses }
}
