/**
 * Cassandra's "local pause" is the time since the node last judged a peer, so a node that had no peer reports one too, as
 * does one whose gossip was switched off. If the process logged during that time, it was not paused.
 */

import { firstBetween, groupBy } from '../../../sim/core/lists.ts'
import type { DatedFile } from '../time/date-order.ts'
import { type OtherLine, patternOf } from './other-lines.ts'
import type { LogRecord } from './parse.ts'

/** Peers are judged once a second, so the reported time starts before a real pause does. */
const START_SLACK_MS = 2000
/** After a real pause, other threads may log just before the report. */
const END_SLACK_MS = 1000
/** A system log also has the lines of other programs, which go on during a pause. */
const BY_CASSANDRA = /\d:\d\d:\d\d.{0,200}(?:\.java[: ]|org\.apache\.cassandra| cassandra\[\d)/

const isPause = ({ kind, table }: LogRecord): boolean => kind === 'paused' && table === 'cassandra'
const writerOf = ({ label, section }: LogRecord | OtherLine): string | number => label ?? section

/** Moves each report that the file contradicts from its records to its other lines. */
export function withoutFalsePauses(file: DatedFile): DatedFile {
  const reports = file.records.filter(isPause)
  if (reports.length === 0) return file
  const signsOfLife = [
    ...file.records.filter((record) => record.table === 'cassandra' && !isPause(record)),
    ...file.others.filter(({ line }) => BY_CASSANDRA.test(line.text)),
  ]
    .flatMap((one) => (one.time ? { writer: writerOf(one), timeMs: one.time.ms } : []))
    .sort((a, b) => a.timeMs - b.timeMs)
  const byWriter = groupBy(signsOfLife, ({ writer }) => writer)
  const gossipStarts = groupBy(
    file.records.filter(({ kind, detail }) => kind === 'started' && detail === 'restated'),
    writerOf,
  )
  const contradicted = new Set(
    reports.filter((report) => {
      const endMs = report.time?.ms ?? 0
      const startMs = endMs - (report.durationMs ?? 0)
      const writer = writerOf(report)
      return (
        firstBetween(byWriter.get(writer), startMs + START_SLACK_MS, endMs - END_SLACK_MS - 1) ||
        gossipStarts.get(writer)?.some(({ time }) => time && time.ms > startMs && time.ms <= endMs)
      )
    }),
  )
  return {
    ...file,
    records: file.records.filter((record) => !contradicted.has(record)),
    others: file.others.concat([...contradicted].map(asOtherLine)),
  }
}

function asOtherLine({ line, time, label, section }: LogRecord): OtherLine {
  return { line, time, label, section, pattern: patternOf(line.text), count: 1, isWarning: true, score: 0 }
}
