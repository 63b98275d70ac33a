/** A removed entry that comes back has an event and a mark, also before the cluster has converged. */
import { expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { timelineMarks } from '../../src/model/event-marks.ts'
import { describeTransientEvents } from '../../src/model/simulated/event-feed.ts'
import { publicEventsOf } from '../../src/sim/trace/queries/run-events.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'
import { pressStep, stepUntil } from '../support/steps.ts'

test.for([
  ['kill', 'down'],
  ['freeze', 'paused'],
])('after a %s', async ([kind, state]) => {
  const run = openLocalRun(
    scenarioOf({
      protocol: 'heartbeats',
      nodes: 5,
      params: { tFailMs: 2000, tCleanupMs: 2000 },
      actions: [{ at: 100, kind, node: 2 }],
    }),
  )
  await drawAt(run, 101)
  const caption = (await stepUntil(run, /has removed n2 and cannot tell/)).at(-1)
  const [, observer] = caption.match(/(n\d) has removed/)
  const tick = Math.ceil(run.shownTick) - 1
  const events = run.events.filter((event) => event.tick <= tick)
  const revival = events.findLast((event) => event.node === 2)
  expect(revival.tick).toBe(tick)
  expect(describeTransientEvents([revival], false, en)).toBe(
    `${observer} believes n2 is alive again, although it is ${state}`,
  )
  expect(timelineMarks(events, en, run.schedule.timeBase)).toContainEqual(
    expect.objectContaining({ tick, text: 'n2’s entry is back' }),
  )
  expect(publicEventsOf(run.trace, run.schedule, run.protocol)).not.toContainEqual(revival)

  await drawAt(run, 101)
  await run.player.showStep(revival)
  expect(await pressStep(run, 0)).toContain(`${observer} has removed n2`)
})
