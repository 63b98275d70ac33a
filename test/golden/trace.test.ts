import { test } from 'vitest'
import { play, scenarioOf } from '../support/play.ts'
import { expectKept } from './kept.ts'
import { inWords } from './words.ts'

test('the trace of four nodes and one kill matches its golden file', () => {
  const scenario = scenarioOf({
    nodes: 4,
    seed: 7,
    actions: [{ at: 21, kind: 'kill', node: 2 }],
    params: { tFailMs: 500, tCleanupMs: 750 },
  })
  expectKept('trace-kill', inWords(scenario, play(scenario, 6)))
})
