import { readFileSync } from 'node:fs'
import { beforeAll, expect } from 'vitest'
import { slowTest } from '../../../support/cases.ts'
import { CAUSES, CONSECUTIVE, EXCERPTS, recordedIncidents } from './incidents.ts'
import { judge } from './judge.ts'
import { simulatedIncidents } from './simulate.ts'

const results = []

beforeAll(async () => {
  for (const [source, incidents] of Object.entries({
    Real: recordedIncidents(),
    Simulated: simulatedIncidents(CAUSES),
    Consecutive: simulatedIncidents(CONSECUTIVE),
  }))
    for (const incident of incidents)
      for (const [view, excerptsOf] of Object.entries(EXCERPTS))
        for (const excerpt of excerptsOf(incident.logs))
          results.push({ source, view, name: incident.name, ...(await judge(incident, excerpt)) })
}, 300_000)

const summaryOf = ({ name, view, findings }) =>
  `${name}, ${view}: ${findings.map(({ kind, members, causes }) => `${kind} ${members} (${causes})`).join('; ')}`

slowTest.each(['namesWrongCause', 'isContradicted', 'isAllClear', 'blamesHealthy', 'asksForSuppliedLog'])(
  'for no input %s',
  (fault) => {
    expect(results.filter((result) => result[fault]).map(summaryOf)).toEqual([])
  },
)

slowTest(
  'with complete logs, the first finding includes the true cause in at least 90% of 200 incidents',
  () => {
    const complete = results.filter(({ view }) => view === 'Complete')
    const missed = complete.filter(({ includesCause }) => !includesCause).map(summaryOf)
    expect(complete.length).toBeGreaterThanOrEqual(200)
    expect(missed.length, missed.join('\n')).toBeLessThanOrEqual(0.1 * complete.length)
  },
)

slowTest('docs/logs.md has the measured table', () => {
  const rows = ['Real', 'Simulated', 'Consecutive'].flatMap((source) =>
    Object.keys(EXCERPTS).map((view) => {
      const own = results.filter((result) => result.source === source && result.view === view)
      const count = (key) => own.filter((result) => result[key]).length
      const cells = [source, view, own.length, count('namesCause'), count('namesWrongCause')]
      return `| ${cells.join(' | ')} |`
    }),
  )
  const manual = readFileSync(new URL('../../../../docs/logs.md', import.meta.url), 'utf8')
  expect(manual.match(/^\| (Real|Simulated|Consecutive) \|.*\|/gm)).toEqual(rows)
})
