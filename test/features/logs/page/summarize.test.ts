import { expect, test } from 'vitest'
import { unmatchedHosts } from '../../../../src/features/logs/members/unmatched.ts'
import { withoutRepeats } from '../../../../src/features/logs/page/incident-panel.tsx'
import { createFormat } from '../../../../src/locales/format.ts'
import type { Incident, LoggedEvent } from '../../../../src/sim/trace/incident.ts'

const incidentOf = (names: readonly string[], events: readonly LoggedEvent[]): Incident => ({
  system: 'serf',
  members: names.map((name) => ({ name })),
  events,
})
const dead = (observer: number, subject: number, timeMs = 0): LoggedEvent => ({
  kind: 'dead',
  observer,
  subject,
  timeMs,
})

test('a labelled host may be a member without a log, unless it accuses that member', () => {
  const incident = incidentOf(['a1', 'b2'], [dead(2, 0), dead(3, 0), dead(3, 1)])
  const members = [
    ...incident.members,
    ...['agent_1', 'agent_2'].map((name) => ({ name, labelled: true as const })),
  ]
  expect(unmatchedHosts({ ...incident, members })).toEqual({ labels: ['agent_1'], fewestMembers: 3 })
})

test('evidence lists a failure once for each observer, and a later failure again', () => {
  const incident = incidentOf(
    ['a', 'b', 'c'],
    [dead(0, 2), dead(1, 2), { ...dead(0, 2), kind: 'accused' }, dead(0, 2, 1000), dead(0, 2, 2000)],
  )
  expect(withoutRepeats(incident, [0, 1, 2, 3, 4])).toEqual([0, 1, 2, 4])
})

test.each([
  [250, '0.25 s'],
  [90_500, '1 min 30.5 s'],
  [7_196_000, '1 h 59 min 56 s'],
  [7_200_000, '2 h'],
])('a clock that is %i ms behind reads as %s', (ms, text) => {
  expect(createFormat('en').longDuration(ms).replaceAll('\u00a0', ' ')).toBe(text)
})
