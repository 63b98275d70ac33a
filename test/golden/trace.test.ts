import { test } from 'vitest'
import { play, scenarioOf } from '../support/play.ts'
import { formatTrace } from './format-trace.ts'
import { expectGolden } from './golden-file.ts'

test('the trace of four nodes and one kill matches its golden file', () => {
  const scenario = scenarioOf({
    nodes: 4,
    seed: 7,
    actions: [{ at: 21, kind: 'kill', node: 2 }],
    params: { tFailMs: 500, tCleanupMs: 750 },
  })
  expectGolden('trace-kill', formatTrace(scenario, play(scenario, 6)))
})
