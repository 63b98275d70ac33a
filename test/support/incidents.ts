/** Incidents for tests: written out, or random. */
import * as fc from 'fast-check'
import {
  type Incident,
  LOGGED_BELIEFS,
  LOGGED_SIGNALS,
  type LoggedEvent,
} from '../../src/sim/trace/incident.ts'

export const START_MS = Date.UTC(2025, 2, 4, 9)

type Row = readonly [
  seconds: number,
  observer: number,
  kind: LoggedEvent['kind'],
  subject: number | null,
  more?: Partial<LoggedEvent>,
]

export function incidentOf(names: readonly string[], rows: readonly Row[]): Incident {
  return {
    system: 'serf',
    members: names.map((name) => ({ name })),
    events: rows.map(([seconds, observer, kind, subject, more], index) => ({
      timeMs: START_MS + seconds * 1000,
      kind,
      observer,
      subject,
      line: { file: 'all.log', number: index + 1, text: `line ${index + 1}` },
      ...more,
    })),
  }
}

/** a and b have logs. c fails, and is back a day later. */
export const OUTAGE = incidentOf(
  ['a', 'b', 'c', 'd'],
  [
    [0, 0, 'live', 2],
    [10, 0, 'suspect', 2],
    [14, 0, 'dead', 2],
    [14, 1, 'dead', 2],
    [86_400, 0, 'live', 2],
  ],
)

/** Four members, of which the last writes no log. Gaps range from none to a week. */
export const anyIncident: fc.Arbitrary<Incident> = fc
  .array(
    fc.tuple(
      fc.constantFrom(0, 0.001, 3, 119, 121, 604_800),
      fc.nat(2),
      fc.constantFrom(...LOGGED_BELIEFS, ...LOGGED_BELIEFS, ...LOGGED_SIGNALS),
      fc.nat(3),
    ),
    { minLength: 1, maxLength: 40, size: 'max' },
  )
  .map((rows) => {
    let seconds = 0
    return incidentOf(
      ['a', 'b', 'c', 'd'],
      rows.map(([gap, ...rest]): Row => {
        seconds += gap
        return [seconds, ...rest]
      }),
    )
  })
