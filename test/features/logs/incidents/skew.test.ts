/** Gives each host of the known incidents a wrong clock, and counts how often the number of outages is wrong. */
import { readFileSync } from 'node:fs'
import { expect } from 'vitest'
import { outagesOf } from '../../../../src/features/logs/findings/outages.ts'
import { buildIncident } from '../../../../src/features/logs/incident.ts'
import { readLogs } from '../../../../src/features/logs/read.ts'
import { timeDoubtOf } from '../../../../src/features/logs/time/doubts.ts'
import { slowTest } from '../../../support/cases.ts'
import { textFile } from '../../../support/text-file.ts'
import { CAUSES, CONSECUTIVE, type HostLogs, recordedIncidents, timeOf } from './incidents.ts'
import { simulatedIncidents } from './simulate.ts'

const TRIALS = 3

function withSkew(logs: HostLogs, nextSeconds: () => number): HostLogs {
  const shifted = Object.entries(logs).map(([host, lines]) => {
    const skewMs = 1000 * nextSeconds()
    const clockOf = (line) => new Date(timeOf(line) + skewMs).toISOString().slice(11, 19)
    return [host, lines.map((line) => line.replace(/(?<= )\d\d:\d\d:\d\d(?=[. ])/, () => clockOf(line)))]
  })
  return Object.fromEntries(shifted)
}

/** Counts the outages with the times as logged. */
async function countIn(hosts: HostLogs) {
  const read = await readLogs(
    Object.entries(hosts).map(([host, lines]) => textFile(`${host}.log`, lines.join('\n'))),
  )
  if (!read.ok) return { count: 0, isAsked: false, inversions: [] }
  const built = buildIncident(read.value, {})
  const outages = outagesOf(built.incident)
  const isAsked = timeDoubtOf(read.value, {}, { ...built, outages }) !== undefined
  return { count: outages.length, isAsked, inversions: built.summary.inversions }
}

slowTest(
  'docs/logs.md has the measured table of wrong clocks',
  async () => {
    let seed = 1
    function random() {
      seed = (seed * 48_271) % 2_147_483_647
      return seed / 2_147_483_647
    }
    const incidents = [
      ...recordedIncidents(),
      ...simulatedIncidents(CAUSES),
      ...simulatedIncidents(CONSECUTIVE),
    ]
    const rows = []
    for (const seconds of [0, 2, 10, 45]) {
      const results = []
      for (const { logs } of incidents) {
        const truth = await countIn(logs)
        for (let trial = 0; trial < TRIALS; trial++) {
          const { count, isAsked, inversions } = await countIn(
            withSkew(logs, () => Math.round((2 * random() - 1) * seconds)),
          )
          results.push({ isAsked, isWrong: count !== truth.count, inversions })
        }
      }
      const asked = results.filter(({ isAsked }) => isAsked)
      const missed = results.filter(({ isAsked, isWrong }) => isWrong && !isAsked)
      // A note about a wrong clock is no substitute for the question.
      expect(missed.flatMap(({ inversions }) => inversions)).toEqual([])
      const cells = [`${seconds} s`, results.length, asked.length, missed.length]
      rows.push(`| ${cells.join(' | ')} |`)
    }
    const manual = readFileSync(new URL('../../../../docs/logs.md', import.meta.url), 'utf8')
    expect(manual.match(/^\| \d+ s \|.*\|/gm)).toEqual(rows)
  },
  180_000,
)
