/** QuickJS, with its own number representation and sort, computes bit-identical runs. */
import * as fc from 'fast-check'
import { getQuickJS, type QuickJSContext } from 'quickjs-emscripten'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { TIMEOUT_MS } from '../support/cases.ts'
import { digestOf, play } from '../support/play.ts'
import { cases } from '../support/scenarios.ts'
import { logarithmDigest } from './logarithms.ts'

/** QuickJS, with the simulation engine loaded. */
let context: QuickJSContext

beforeAll(async () => {
  const { bundle } = await import('./bundle.ts')
  context = (await getQuickJS()).newContext()
  context.unwrapResult(context.evalCode(await bundle('entry.ts'))).dispose()
}, TIMEOUT_MS)
afterAll(() => context.dispose())

function ask(call: string): string {
  const answer = context.unwrapResult(context.evalCode(call))
  const text = context.getString(answer)
  answer.dispose()
  return text
}

test(
  'QuickJS computes the same bits of every logarithm and exponential',
  () => expect(ask('logarithmDigest(7, 2000)')).toBe(logarithmDigest(7, 2000)),
  TIMEOUT_MS,
)

const SCENARIOS = 10

test(
  `QuickJS computes the same digests of ${SCENARIOS} scenarios`,
  async () => {
    const options = { nodes: { min: 2, max: 6 }, rounds: { min: 5, max: 12 } }
    const scenarios = await fc.sample(cases(options), { numRuns: SCENARIOS, seed: 7 })
    for (const { scenario, rounds } of scenarios) {
      const call = `digestOf(${JSON.stringify(JSON.stringify(scenario))}, ${rounds})`
      expect(ask(call), call).toBe(digestOf(play(scenario, rounds)))
    }
    expect(new Set(scenarios.map(({ scenario, rounds }) => digestOf(play(scenario, rounds)))).size).toBe(
      SCENARIOS,
    )
  },
  TIMEOUT_MS,
)
