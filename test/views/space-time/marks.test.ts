import { expect, test } from 'vitest'
import { planOf } from '../../../src/core/plan.ts'
import { FAULTS } from '../../../src/faults/registry.ts'
import { newsOf } from '../../../src/trace/questions/news-fold.ts'
import { cutOffIn } from '../../../src/views/news/cut-off.ts'
import { contentOf } from '../../../src/views/space-time/content.ts'
import { marksOf } from '../../../src/views/space-time/marks.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'

test('suspecting a node across a partition is not a false positive', () => {
  const scenario = scenarioOf({
    nodes: 4,
    params: { exchange: 'push-pull', tFailMs: 2000 },
    actions: [{ at: 50, kind: 'partition', members: '0-1' }],
  })
  const trace = traceOf(scenario, play(scenario, 30))
  const news = newsOf(trace)
  const content = contentOf({ trace, news, fromTick: 0, toTick: 300, flightRounds: 2 })
  const alarms = (marks: ReturnType<typeof marksOf>) => marks.filter(({ isFalseAlarm }) => isFalseAlarm)
  expect(alarms(marksOf(content)).length).toBeGreaterThanOrEqual(8)
  const isCutOff = cutOffIn({ plan: planOf(scenario, FAULTS), events: news })
  for (const { node, subject } of alarms(marksOf(content, isCutOff)))
    expect(Math.floor(node / 2), 'within a side').toBe(Math.floor((subject as number) / 2))
})
