/**
 * Syslog writes local time without a zone, while a program such as Consul adds its own time with one. The kernel's lines
 * have only the former, so they would seem to be hours away from the outage that they explain.
 */
import type { DatedFile } from './date-order.ts'
import { type LogTime, lacksZone, localOffsetIn } from './time.ts'

interface Timed {
  readonly time: LogTime | null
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
  const offsets = new Set(sample.flatMap(({ line, time }) => (time && localOffsetIn(line.text, time)) ?? []))
  if (offsets.size !== 1) return file
  const [offsetMs = 0] = offsets
  function inUtc<T extends Timed>(item: T): T {
    const { time } = item
    return time && lacksZone(time) ? { ...item, time: { ...time, ms: time.ms - offsetMs } } : item
  }
  return { ...file, others: others.map(inUtc), edges: edges.map(inUtc) }
}
