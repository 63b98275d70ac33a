/**
 * Decides which of the lines that are not about membership can be compared in time with those that are. If one has a
 * zone and the other has none, they may be hours apart although they look simultaneous.
 */
import { groupBy } from '../../../sim/core/lists.ts'
import type { LogEvent } from '../members/attribute.ts'
import type { OtherLine } from '../parsing/other-lines.ts'
import { completeTime, type LogTime, lacks, lacksZone, ZONE_STEP_MS } from './time.ts'
import type { Zones } from './zones.ts'

export interface ZonelessHost {
  /** A host's `id`, or an ambiguous abbreviation. */
  readonly id: string
  readonly files: readonly string[]
}

interface Placement {
  /** No event has a zone, and the user has not given that of every host. */
  readonly unzoned: boolean
  readonly zoneless: readonly ZonelessHost[]
  isPlaced(line: Stamp): boolean
}

interface Stamp {
  readonly file: string
  readonly host: string
  readonly time: LogTime
}

type Line = Stamp & { readonly number: number }
type Event = LogEvent & { readonly host: string }

const sourceOf = ({ file, host }: Stamp): string => `${file}\n${host}`

export function placeInTime(
  events: readonly Event[],
  others: readonly { readonly other: OtherLine; readonly host: string }[],
  { zones, offsetsMs }: { readonly zones?: Zones; readonly offsetsMs?: ReadonlyMap<string, number> },
): Placement {
  // With an offset of this size, the user has placed the host's times themselves.
  const isGiven = (host: string): boolean =>
    zones?.has(host) || Math.abs(offsetsMs?.get(host) ?? 0) >= ZONE_STEP_MS
  const local = events.filter(({ missing }) => lacks(missing, 'zone'))
  // doubts.ts has compared these hosts' times with the others.
  const localHosts = new Set(local.map(({ host }) => host))
  const isAllLocal = local.length === events.length
  const undecided = [...localHosts].filter((host) => !zones?.has(host))
  const unzoned = isAllLocal && undecided.length > 0

  const lines = others.flatMap(({ other: { line, time }, host }): Line[] =>
    time ? [{ file: line.file, number: line.number, host, time }] : [],
  )
  const isAlike = ({ time, host }: Stamp, isUnzoned: boolean): boolean =>
    lacksZone(time) ? isUnzoned || localHosts.has(host) : !isUnzoned
  const unlike = lines.filter((line) => !isAlike(line, isAllLocal))
  const confirmed = sourcesOnOneClock(unlike, events)
  const fits = (line: Stamp, isUnzoned: boolean): boolean =>
    !(line.time.zone && lacksZone(line.time)) && (isAlike(line, isUnzoned) || confirmed.has(sourceOf(line)))

  // A line that has a zone can be placed once the events have one. Then the lines without a zone need theirs too.
  const sharesZone = new Set([...localHosts].map((host) => zones?.get(host))).size === 1
  const asked = sharesZone ? [...localHosts] : undecided
  const needsEvents = isAllLocal && asked.length > 0 && unlike.some((line) => !fits(line, true))
  const open = lines.filter((line) => !fits(line, unzoned && !needsEvents))
  const needed = new Map<string, readonly Stamp[]>([
    ...(needsEvents ? asked.map((host) => [host, []] as const) : []),
    ...groupBy(open, ({ time, host }) => time.zone ?? host),
  ])
  return {
    unzoned,
    zoneless: [...needed].map(([id, own]) => ({ id, files: [...new Set(own.map(({ file }) => file))] })),
    isPlaced: (line) => (lacksZone(line.time) && isGiven(line.host)) || fits(line, unzoned),
  }
}

/** A log is in order of time. So if its lines with and without a zone follow each other closely, both are in UTC. */
function sourcesOnOneClock(lines: readonly Line[], events: readonly Event[]): Set<string> {
  const sources = groupBy(lines, sourceOf)
  const files = new Set(lines.map(({ file }) => file))
  for (const { line, host, timeMs, missing } of events) {
    if (!files.has(line.file)) continue
    const event = { file: line.file, number: line.number, host, time: { ms: timeMs, missing } }
    sources.get(sourceOf(event))?.push(event)
  }
  return new Set([...sources].flatMap(([source, own]) => (isOnOneClock(own) ? source : [])))
}

function isOnOneClock(lines: readonly Line[]): boolean {
  const times = lines.toSorted((a, b) => a.number - b.number).map(({ time }) => time)
  const gapsMs = times.flatMap((time, index) => {
    const previous = times[index - 1]
    if (previous === undefined || lacksZone(previous) === lacksZone(time)) return []
    return Math.abs(completeTime(time, previous.ms, false) - completeTime(previous, time.ms, false))
  })
  return gapsMs.filter((gapMs) => gapMs < ZONE_STEP_MS).length > gapsMs.length / 2
}
