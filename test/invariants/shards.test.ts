/** The number of workers does not affect a run. */
import { afterEach, beforeEach, expect, test } from 'vitest'
import { generateFuzzCase } from '../../src/analysis/fuzz/fuzz-case.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createWorkerEngine } from '../../src/sim/engine/workers/worker-engine.ts'
import { share, TIMEOUT_MS } from '../support/cases.ts'
import { digestOf, play } from '../support/play.ts'
import { stubWorkers } from '../support/threads.ts'

/** The worker counts to test, in addition to one worker per node. */
const COUNTS = [1, 2, 3, 4]

/** Each scenario runs in up to five engines. */
const FUZZ_RUNS = share(300)

let stub: ReturnType<typeof stubWorkers>
beforeEach(() => {
  stub = stubWorkers()
})
afterEach(() => stub.end())

test(
  `${FUZZ_RUNS} fuzzed runs of any protocol give the same digest in ${COUNTS.join(', ')} workers and in one per node`,
  async () => {
    for (let number = 0; number < FUZZ_RUNS; number++) {
      const { scenario, rounds } = generateFuzzCase(17, number, LOCAL_REGISTRY)
      const { nodes } = scenario
      const expected = digestOf(play(scenario, rounds))
      for (const shards of new Set([...COUNTS, nodes].filter((count) => count <= nodes))) {
        const reports: object[] = []
        const report = (what: object) => reports.push(what)
        const engine = createWorkerEngine(
          scenario,
          { crashed: report, failed: (message) => report({ message }) },
          shards,
        )
        const digest = digestOf(await engine.advance(rounds))
        engine.dispose()
        expect({ digest, reports }, JSON.stringify({ number, shards, rounds, scenario })).toEqual({
          digest: expected,
          reports: [],
        })
      }
    }
  },
  TIMEOUT_MS * 5,
)
