import { expect, test } from 'vitest'
import serf from '../../../src/features/course/lessons/real-logs/incident.json' with { type: 'json' }
import { en } from '../../../src/locales/en.ts'
import { loggedHistory } from '../../../src/model/logged/history.ts'
import { createReplay } from '../../../src/session/incident/replay.ts'

function notesOf(incident, member) {
  const replay = createReplay(incident)
  const history = loggedHistory(replay, en)
  replay.select(member)
  const { lines, periods } = history.window(history.following(800)).logged
  const inWords = ({ node, texts }) => `${incident.members[node].name}: ${texts[0].replace(/\s/g, ' ')}`
  return { lines: lines.map(inWords), periods: periods.map(inWords) }
}

test('a selected member’s diagram has each host’s lines about it, and the gap in its own log', () => {
  const { lines, periods } = notesOf(serf, 1)
  expect(lines.filter((line) => line.startsWith('web-5'))).toEqual(
    ['alive', 'suspect', 'dead', 'alive'].map((belief) => `web-5: web-2 ${belief}`),
  )
  expect(periods).toEqual([
    expect.stringMatching(/^web-2: its own log: no membership event for 11 s/),
    'web-3: declared dead 4 s after the first suspicion',
  ])
  expect(notesOf(serf, 3).periods).toContain('web-4: its own log: no further membership event')
})

test('without a selection, each member’s suspicions are timed', () => {
  expect(notesOf(serf, null).periods).toEqual([
    'web-2: declared dead 4 s after the first suspicion',
    'web-4: declared dead 5 s after the first suspicion',
  ])
})

test('a missing log is not taken for a silent one', () => {
  const members = [{ name: 'a' }, { name: 'b' }, { name: 'c', quiet: true }]
  const events = [{ timeMs: 0, kind: 'dead', observer: 0, subject: 1 }]
  expect(notesOf({ system: 'serf', members, events }, 1).periods).toEqual([
    'b: no log',
    'c: logged nothing about b',
  ])
})

test('a member that is cut off shows its own suspicions, and no silence', () => {
  const suspects = (timeMs, observer) => ({ timeMs, kind: 'suspect', observer, subject: 1 - observer })
  const events = [{ ...suspects(0, 1), kind: 'live' }, suspects(60_000, 0), suspects(61_000, 1)]
  const { lines, periods } = notesOf({ system: 'serf', members: [{ name: 'a' }, { name: 'b' }], events }, 1)
  expect(lines).toContain('b: a suspect')
  expect(periods).toEqual([])
})
