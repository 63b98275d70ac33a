/** A playlist of 1.3.0 that read a detection off Spread still leads to it. The browser suite presses the button. */
import { expect, test } from 'vitest'
import { crashToShow } from '../../src/model/crash-story.ts'
import { topicOf } from '../../src/session/topic/topic.ts'
import { showDetection } from '../../src/views/spread/curve-section.tsx'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'
import playlist from './upgrade/spread-playlist.json' with { type: 'json' }

const [{ scenario, asked, view, display }] = playlist.questions

test.each([display, {}, { selected: 1 }])(
  'Space–time shows the crash and every verdict, from %j',
  async (shown) => {
    const run = openLocalRun(scenarioOf(scenario), { viewState: { view, ...shown } })
    await drawAt(run, asked)
    expect(run.viewState.get()).toMatchObject(shown)
    const crash = crashToShow(run)
    showDetection(run, crash)
    const { view: next, story } = run.viewState.get()
    expect([next, topicOf(run).member, run.shownTick, crash.givenUp.size]).toEqual([
      'space-time',
      3,
      asked,
      7,
    ])
    const { roundMs, ticksPerRound } = run.schedule.timeBase
    const [from, to] = story.rangeMs.map((ms) => (ms * ticksPerRound) / roundMs)
    expect(from).toBeLessThan(50)
    expect(to).toBeGreaterThan(Math.max(...crash.givenUp.values()))
  },
)

test.each([
  ['before the crash', scenario, 40],
  ['without a failure detector', { ...scenario, protocol: 'rumour' }, asked],
])('nothing is offered %s', async (_, raw, tick) => {
  const run = openLocalRun(scenarioOf(raw))
  await drawAt(run, tick)
  expect(crashToShow(run)).toBeNull()
})
