/**
 * A starting Cassandra node logs "has restarted" for every peer that it has saved. Such a report only shows that the peer
 * is up, so it must not count as a restart.
 */

import { groupBy } from '../../../sim/core/lists.ts'
import { EPISODE_GAP_MS, PROBE_LAG_MS } from '../findings/accusations.ts'
import type { LogRecord } from './parse.ts'

const isAboutPeer = ({ kind, writerIs }: LogRecord): boolean => kind === 'started' && writerIs === undefined
const isStartUpLine = ({ kind, writerIs, detail }: LogRecord): boolean =>
  kind === 'banner' || (kind === 'started' && writerIs !== undefined && detail !== 'restated')

/** Marks a report as `restated` if its writer may have been starting. `records` are one file's, oldest first. */
export function withPeerStartsInDoubt(records: readonly LogRecord[]): LogRecord[] {
  const doubted = new Set<LogRecord>()
  const ofCassandra = records.filter(({ table }) => table === 'cassandra')
  for (const own of groupBy(ofCassandra, ({ label, section }) => label ?? section).values()) {
    // After a shutdown this is Infinity, because the next report then comes from a new process.
    let startedMs = -Infinity
    // A log that has start-up lines can only hide a start from before its first line.
    const hiddenUntilMs = own.some(isStartUpLine)
      ? (own.find(({ time }) => time)?.time?.ms ?? 0) + EPISODE_GAP_MS
      : Infinity
    const reports = own.filter(isAboutPeer)
    const nextReports = new Map(reports.map((report, index) => [report, reports[index + 1]]))
    for (const [index, record] of own.entries()) {
      const { kind, writerIs, pid, subject, time } = record
      if (time === null) continue
      const hasNewPid = pid !== (own[index - 1]?.pid ?? pid)
      if (kind === 'stopped' && writerIs) startedMs = Infinity
      else if (kind === 'banner' || (kind === 'started' && writerIs) || hasNewPid) startedMs = time.ms
      if (!isAboutPeer(record)) continue
      // A filtered log may have no sign of the start, other than reports of several peers at once.
      const next = nextReports.get(record)
      const isOneOfSeveral =
        next?.subject !== subject && (next?.time?.ms ?? Infinity) - time.ms <= PROBE_LAG_MS
      if (startedMs === Infinity || (isOneOfSeveral && time.ms <= hiddenUntilMs)) startedMs = time.ms
      if (time.ms - startedMs <= EPISODE_GAP_MS) doubted.add(record)
    }
  }
  return records.map((record) => (doubted.has(record) ? { ...record, detail: 'restated' } : record))
}
