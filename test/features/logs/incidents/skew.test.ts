/** Gives the hosts of the known incidents wrong clocks, and counts how often the number of outages is wrong. */
import { hash } from 'node:crypto'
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
/** Which hosts have a wrong clock, and the largest error in seconds. */
const ROWS = [
  ['Every host', 0],
  ['Every host', 2],
  ['Every host', 10],
  ['Every host', 45],
  ['Every host', 1800],
  ['One host', 45],
  ['One host', 300],
  ['One host', 10_800],
] as const

function withSkew(logs: HostLogs, secondsOf: (host: number) => number): HostLogs {
  const shifted = Object.entries(logs).map(([host, lines], index) => {
    const skewMs = 1000 * secondsOf(index)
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
    // Many trials shift no clock, and so need not be read again.
    const counts = new Map()
    const countOnce = (logs) =>
      counts.getOrInsertComputed(hash('sha1', JSON.stringify(logs)), () => countIn(logs))
    const rows = []
    for (const [hosts, seconds] of ROWS) {
      const results = []
      for (const { logs } of incidents) {
        const truth = await countOnce(logs)
        for (let trial = 0; trial < TRIALS; trial++) {
          const odd = hosts === 'One host' ? Math.floor(random() * Object.keys(logs).length) : undefined
          const { count, isAsked, inversions } = await countOnce(
            withSkew(logs, (host) => ((odd ?? host) === host ? Math.round((2 * random() - 1) * seconds) : 0)),
          )
          results.push({ isAsked, isWrong: count !== truth.count, inversions })
        }
      }
      const asked = results.filter(({ isAsked }) => isAsked)
      const missed = results.filter(({ isAsked, isWrong }) => isWrong && !isAsked)
      // A note about a wrong clock is no substitute for the question.
      expect(missed.flatMap(({ inversions }) => inversions)).toEqual([])
      const cells = [hosts, `${seconds.toLocaleString('en')} s`, results.length, asked.length, missed.length]
      rows.push(`| ${cells.join(' | ')} |`)
    }
    const manual = readFileSync(new URL('../../../../docs/logs.md', import.meta.url), 'utf8')
    expect(manual.match(/^\| \w+ host \|.*\|/gm)).toEqual(rows)
  },
  360_000,
)
