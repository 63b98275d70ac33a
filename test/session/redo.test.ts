import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Run } from '../../src/session/session.ts'
import { share } from '../support/cases.ts'
import { openLocalRun, stateOf } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'

const momentOf = (run: Run) => [stateOf(run).scenario, stateOf(run).cursorTick, run.digest()]

const CHANGES = {
  now: (run: Run, node: number) => run.inject({ kind: 'kill', node }),
  past: (run: Run, node: number) => run.act({ kind: 'restart', node, at: node }),
  future: (run: Run, node: number) => run.act({ kind: 'kill', node, at: 900 }),
  load: (run: Run, seed: number) => run.load({ nodes: 4, seed }),
}

test('undoing every change and redoing it passes through the same scenarios and ends at the same moment', async () => {
  const name = fc.constantFrom(...(Object.keys(CHANGES) as (keyof typeof CHANGES)[]))
  const script = fc.array(fc.tuple(name, fc.nat(3), fc.integer({ min: -1, max: 2 })), {
    minLength: 1,
    maxLength: 5,
  })
  await fc.assert(
    fc.property(script, async (changes) => {
      const run = openLocalRun(scenarioOf({ nodes: 4 }))
      await run.player.step(2)
      const scenarios = [stateOf(run).scenario]
      for (const [change, node, rounds] of changes) {
        await CHANGES[change](run, node)
        await run.player.step(rounds)
        scenarios.push(stateOf(run).scenario)
      }
      const last = momentOf(run)
      for (let pass = 0; pass < 2; pass++) {
        for (const scenario of scenarios.slice(0, -1).reverse()) {
          await run.undo()
          expect(stateOf(run).scenario).toEqual(scenario)
        }
        for (const scenario of scenarios.slice(1)) {
          await run.redo()
          expect(stateOf(run).scenario).toEqual(scenario)
        }
        expect(momentOf(run)).toEqual(last)
      }
    }),
    { numRuns: share(100, 15) },
  )
})

test('any other change ends redo, and the undone run stays as a branch', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 4 }))
  await run.inject({ kind: 'kill', node: 1 })
  await run.undo()
  await run.inject({ kind: 'kill', node: 2 })
  const before = momentOf(run)
  await run.redo()
  expect(momentOf(run)).toEqual(before)
  expect(stateOf(run).branches[0]?.scenario.actions).toEqual([{ at: 0, kind: 'kill', node: 1 }])
})
