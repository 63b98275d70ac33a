/**
 * Syslog writes local time without a zone, while a program such as Consul adds its own time with one. The kernel's lines
 * have only the former, so they would seem to be hours away from the outage that they explain.
 */

import { groupBy } from '../../../sim/core/lists.ts'
import type { LogLine } from '../../../sim/trace/incident.ts'
import type { DatedFile } from './date-order.ts'
import { type LogTime, lacksZone, localOffsetIn, missingParts, syslogTimeIn } from './time.ts'

interface Timed {
  readonly time: LogTime | null
  readonly label?: string
  readonly line?: LogLine
}

const isLocal = ({ time }: Timed): boolean => time !== null && lacksZone(time)

/** Converts the other lines' local times to UTC, unless membership lines are in local time too. */
export function withLocalTimesInUtc(files: readonly DatedFile[]): readonly DatedFile[] {
  return files.some(({ records }) => records.some(isLocal)) ? files : files.map(fileInUtc)
}

function fileInUtc(file: DatedFile): DatedFile {
  const { records, others, edges } = file
  if (!others.some(isLocal)) return file
  const sample = [...records.slice(0, 1), ...records.slice(-1), ...others]
  const ofFile = commonOffsetMs(sample)
  const byHost = groupBy(sample, ({ label }) => label ?? '')
  const ofHosts = new Map([...byHost].map(([host, lines]) => [host, commonOffsetMs(lines)]))

  function inUtc<T extends Timed>(item: T): T {
    const offsetMs = ofHosts.get(item.label ?? '') ?? ofFile
    if (offsetMs === undefined || !isLocal(item)) return item
    const time = syslogTimeIn(item.line?.text ?? '') ?? item.time
    // A time with a year is the program's own, and may be in UTC already.
    if (time === null || !missingParts(time.missing).includes('year')) return item
    return { ...item, time: { ...time, ms: time.ms - offsetMs } }
  }
  return { ...file, others: others.map(inUtc), edges: edges.map(inUtc) }
}

/** Undefined if no line has both times, or if such lines disagree. */
function commonOffsetMs(lines: readonly Timed[]): number | undefined {
  const offsets = lines.flatMap(({ line, time }) => (line && time && localOffsetIn(line.text, time)) ?? [])
  return new Set(offsets).size === 1 ? offsets[0] : undefined
}
