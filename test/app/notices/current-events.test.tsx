import { expect, test } from 'vitest'
import { withCurrentLines } from '../../../src/app/notices/current-events.ts'
import { createNarrator } from '../../../src/app/notices/narrator.ts'
import { NO_PROMPT } from '../../../src/app/page.ts'
import { en as t } from '../../../src/locales/en.ts'
import { useEventFeed } from '../../../src/model/simulated/event-feed.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { DEAD, LIVE } from '../../../src/sim/core/members/belief.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { isConverged } from '../../../src/sim/trace/queries/detection.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { markupOf, plain } from '../../support/page-text/render.tsx'

function Speech({ run, narrate }) {
  const { tick } = run.frame
  return narrate({ feed: withCurrentLines(useEventFeed(run), tick), tick, prompt: NO_PROMPT, t })
}

test('that no wrong belief is left is said once, and only while it is true', async () => {
  const scenario = defaultScenario(WORKER_REGISTRY, 12)
  const run = openLocalRun({ ...scenario, params: { ...scenario.params, tFailMs: 1100 } })
  const narrate = createNarrator(run)
  const heard = { agreed: 0, wrong: 0 }
  for (let tick = 100; tick <= 2000; tick += 47) {
    await drawAt(run, tick)
    run.player.play()
    const text = plain(markupOf(<Speech run={run} narrate={narrate} />, t))
    run.player.pause()
    const times = text.split(t.happened.recovery).length - 1
    expect(times, text).toBeLessThanOrEqual(isConverged(run.frame) ? 1 : 0)
    if (times > 0) expect(text).not.toContain('false positive')
    heard.agreed += times
    heard.wrong += Number(text.includes('false positive'))
  }
  expect(heard.agreed).toBeGreaterThan(0)
  expect(heard.wrong).toBeGreaterThan(0)
})

test('a recovery is not spoken once the node has accused the member again', () => {
  const change = (tick, observer, to) => ({
    kind: to === LIVE ? 'recovered' : 'false-alarm',
    tick,
    observer,
    node: 3,
    to,
  })
  const events = [change(1, 0, LIVE), change(2, 1, LIVE), change(3, 0, DEAD)]
  const { lines } = withCurrentLines({ lines: (spoken) => spoken }, 4)
  expect(lines(events)).toEqual(events.slice(1))
})
