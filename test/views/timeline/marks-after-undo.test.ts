/** A run keeps the marks that the user has seen, also ahead of the cursor, and gets no others. */
import { expect, test, vi } from 'vitest'
import { addNode } from '../../../src/app/playground/commands.ts'
import { withSetting } from '../../../src/app/playground/controls/changes.ts'
import { en } from '../../../src/locales/en.ts'
import { timelineMarks } from '../../../src/model/event-marks.ts'
import { furthestTickShown } from '../../../src/model/simulated/seen-events.ts'
import { someOf } from '../../support/cases.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { pickProtocol } from '../../support/pick-protocol.ts'
import { scenarioOf } from '../../support/play.ts'

const KILLED = { nodes: 5, params: { tFailMs: 2000 }, actions: [{ at: 100, kind: 'kill', node: 3 }] }

function marksOf(run) {
  run.player.draw(0, false)
  const seen = run.events.filter(({ tick }) => tick < furthestTickShown(run))
  return timelineMarks(seen, en, run.schedule.timeBase).map(({ text }) => text)
}

const CHANGES = {
  'adding a node': (run) => addNode(run),
  'a kill': (run) => run.inject({ kind: 'kill', node: 1 }),
  'another timeout': (run) => run.rerun((base) => withSetting(base, 'tFailMs', 3000, run.registry), {}),
  'another size': (run) => run.resize(12),
  'another protocol': (run) => pickProtocol(run, 'swim'),
}

test.each(
  someOf(
    Object.keys(CHANGES).flatMap((name) => [0, 50, 400].map((tick) => [name, tick])),
    4,
  ),
)('the marks are back after Undo of %s at tick %i', async (name, tick) => {
  const run = openLocalRun(scenarioOf(KILLED))
  await drawAt(run, 400)
  const marks = marksOf(run)
  expect(marks.length).toBeGreaterThan(2)
  await drawAt(run, tick)
  const { scenario } = run.store.get()
  CHANGES[name](run)
  await vi.waitFor(() => expect(run.store.get().scenario).not.toBe(scenario))
  await drawAt(run, tick + 5)
  await run.undo()
  await vi.waitFor(() => expect(marksOf(run)).toEqual(marks))
  expect(run.frame.tick).toBe(tick)
})

test('Undo does not give away a future that only the undone run has reached', async () => {
  const run = openLocalRun(scenarioOf({ ...KILLED, params: { tFailMs: 5000 } }))
  await drawAt(run, 50)
  await run.inject({ kind: 'kill', node: 1 })
  await drawAt(run, 400)
  await run.undo()
  // The search computes the rounds ahead, but finds nothing to move to.
  run.player.setEventFilter('recovered')
  await run.player.runToEvent()
  expect(run.trace.rounds).toBeGreaterThan(40)
  expect(marksOf(run).join()).not.toContain('n3')
})
