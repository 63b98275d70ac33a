import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { loggedHistory } from '../../../src/model/logged/history.ts'
import { wallClock } from '../../../src/model/logged/text.ts'
import { createReplay } from '../../../src/session/incident/replay.ts'
import { anyIncident } from '../../support/incidents.ts'

test("a logged member's spans cover the time axis without a hole", async () => {
  await fc.assert(
    fc.property(anyIncident, (incident) => {
      const history = loggedHistory(createReplay(incident), en)
      const range = history.following(800)
      const { lanes } = history.window(range)
      expect(lanes).toHaveLength(incident.members.length)
      for (const { spans } of lanes)
        expect([0, ...spans.map(({ toTick }) => toTick)]).toEqual([
          ...spans.map(({ fromTick }) => fromTick),
          range.spanTicks,
        ])
    }),
  )
})

test('each label of a zoomed axis gives the time at its place', async () => {
  let labelled = 0
  await fc.assert(
    fc.property(anyIncident, fc.constantFrom(1, 2), (incident, textScale) => {
      const replay = createReplay(incident)
      const range = { fromTick: replay.axis.length / 4, spanTicks: replay.axis.length / 2 }
      for (const { x, text } of loggedHistory(replay, en).axis(range, 800, textScale).labels) {
        labelled++
        expect(text).toContain(
          wallClock(replay.axis.timeAt(range.fromTick + (x / 800) * range.spanTicks)).time,
        )
      }
    }),
  )
  expect(labelled).toBeGreaterThan(0)
})
