/**
 * Syslog writes local time without a zone, while a program such as Consul adds its own time with one. The kernel's lines
 * have only the former, so they would seem to be hours away from the outage that they explain.
 */

import { groupBy } from '../../../sim/core/lists.ts'
import type { LogLine } from '../../../sim/trace/incident.ts'
import type { DatedFile } from './date-order.ts'
import { inUtc, type LogTime, lacksZone, localOffsetIn, missingParts, syslogTimeIn } from './time.ts'

interface Timed {
  readonly time: LogTime | null
  readonly label?: string
  readonly line?: LogLine
}

const isLocal = ({ time }: Timed): boolean => time !== null && lacksZone(time)

/** Converts the other lines' local times to UTC, unless membership lines are in local time too. */
export function withLocalTimesInUtc(files: readonly DatedFile[]): readonly DatedFile[] {
  if (files.some(({ records }) => records.some(isLocal))) return files
  if (!files.some(({ others }) => others.some(isLocal))) return files
  // A host's kern.log has only local times, but its syslog may have both.
  const ofAllFiles = offsetsByHost(files.flatMap(sampleOf).filter(({ label }) => label !== undefined))
  return files.map((file) => fileInUtc(file, ofAllFiles))
}

type Offsets = ReadonlyMap<string, number | undefined>

function sampleOf({ records, others }: DatedFile): Timed[] {
  return [...records.slice(0, 1), ...records.slice(-1), ...others]
}

function offsetsByHost(lines: readonly Timed[]): Offsets {
  const byHost = groupBy(lines, ({ label }) => label ?? '')
  return new Map([...byHost].map(([host, own]) => [host, commonOffsetMs(own)]))
}

function fileInUtc(file: DatedFile, ofAllFiles: Offsets): DatedFile {
  const { others, edges } = file
  if (!others.some(isLocal)) return file
  const sample = sampleOf(file)
  const ofFile = commonOffsetMs(sample)
  const ofHosts = offsetsByHost(sample)

  function converted<T extends Timed>(item: T): T {
    const host = item.label ?? ''
    const offsetMs = ofHosts.get(host) ?? ofAllFiles.get(host) ?? ofFile
    if (offsetMs === undefined || !isLocal(item)) return item
    const time = syslogTimeIn(item.line?.text ?? '') ?? item.time
    // A time with a year is the program's own, and may be in UTC already.
    if (time === null || !missingParts(time.missing).includes('year')) return item
    return { ...item, time: inUtc(time, offsetMs) }
  }
  return { ...file, others: others.map(converted), edges: edges.map(converted) }
}

/** Undefined if no line has both times, or if such lines disagree. */
function commonOffsetMs(lines: readonly Timed[]): number | undefined {
  const offsets = lines.flatMap(({ line, time }) => (line && time && localOffsetIn(line.text, time)) ?? [])
  return new Set(offsets).size === 1 ? offsets[0] : undefined
}
