/** With several failures at once, Next step shows what happens to every victim. */
import { expect, test } from 'vitest'
import { stepAtCursor } from '../../../src/model/simulated/current-step.ts'
import { detectsFailures } from '../../../src/sim/core/protocol.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { actsOf } from '../../../src/sim/trace/queries/acts.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'
import { pressStep, stepUntil } from '../../support/steps.ts'

const VICTIMS = [2, 3]

async function afterFaults(raw, fault = { kind: 'kill' }) {
  const actions = VICTIMS.map((node) => ({ at: 100, node, ...fault }))
  const run = openLocalRun(scenarioOf({ nodes: 5, ...raw, actions }), {
    viewState: { focus: 3, topic: 'member' },
  })
  await drawAt(run, 101)
  return run
}

test.for([
  ...DECLARATIONS.filter(detectsFailures).map(({ name }) => [name, { kind: 'kill' }]),
  ['swim', { kind: 'freeze', forTicks: 70 }],
])('%s passes over no belief about either victim of %o', async ([protocol, fault]) => {
  const run = await afterFaults({ protocol }, fault)
  const shown = new Set()
  for (let steps = 0; steps < 60; steps++) {
    await run.player.stepMessage(1)
    for (const { after } of stepAtCursor(run)?.happenings ?? []) shown.add(after)
  }
  const { cursorTick } = run.player.store.get()
  const verdicts = Array.from({ length: run.trace.rounds }, (_, round) => actsOf(run.trace, round))
    .flat()
    .filter(({ after }) => after > 101 && after <= cursorTick)
    .filter(({ changes }) => changes.some(({ member }) => VICTIMS.includes(member)))
  expect(verdicts.some(({ changes }) => changes.some(({ member }) => member === 2))).toBe(true)
  expect(verdicts.filter(({ after }) => !shown.has(after))).toEqual([])
})

test('the probe of the other victim is told too', async () => {
  const run = await afterFaults({ protocol: 'swim' })
  const captions = await stepUntil(run, /probe of n2 ends/)
  expect(captions).toContain('n1 pings n2, but n2 is down.')
  expect(captions).toContain('n0 and n4 ping n2 for n1, but n2 is down.')
})

test('messages to several victims are named by their routes', async () => {
  const params = { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 }
  const run = await afterFaults({ params })
  await drawAt(run, 140)
  expect(await pressStep(run)).toBe('3 messages go to nodes that are down: n0 → n3, n1 → n3, and n4 → n2.')
})
