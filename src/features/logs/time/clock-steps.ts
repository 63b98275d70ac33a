/** Handles lines whose times go backwards. Events are later sorted by time, which would lose the order of the lines. */

import { groupBy } from '../../../sim/core/lists.ts'
import { isLoggedBelief, type LogLine } from '../../../sim/trace/incident.ts'
import { EPISODE_GAP_MS, isAccusation } from '../findings/accusations.ts'
import { rotationInGrep } from '../members/rotation.ts'
import type { LogRecord } from '../parsing/parse.ts'
import { endsSummerTime, HOUR_MS, type LogTime, wrapsAround } from './time.ts'

export interface ClockStep {
  /** The number of the first line with the earlier time. */
  readonly line: number
  readonly backMs: number
  /** One hour if the step is the end of summer time and the later times were corrected for it, and otherwise 0. */
  readonly addedMs: number
}

/** Identifies the lines that were stamped by one clock. Unless `isOneHost`, they may be several logs joined with `cat`. */
interface Clock {
  readonly id: string
  readonly isOneHost: boolean
}

type Timed = LogRecord & { readonly time: LogTime }

/** Threads can write their lines slightly out of order, so a step up to this size is ignored. */
const JITTER_MS = 2000

/** Reverses a file that is printed newest first. Sorting by time would leave the lines of one second reversed. */
export function oldestFirst(records: readonly LogRecord[]): readonly LogRecord[] {
  const lastMs = new Map<string, number>()
  let direction = 0
  for (const { label, line, time } of records) {
    if (time === null) continue
    const source = `${label} ${rotationInGrep(line.text)}`
    const previousMs = lastMs.get(source) ?? time.ms
    const stepMs = endsSummerTime(time, previousMs) ? 0 : time.ms - previousMs
    direction += Math.sign(wrapsAround(time, stepMs) ? -stepMs : stepMs)
    lastMs.set(source, time.ms)
  }
  if (direction >= 0) return records
  // The sort is stable, so the members that one line lists stay in their written order.
  return records.toSorted((a, b) => b.line.number - a.line.number)
}

/**
 * Returns the corrected records, and the first step back to warn about. `clocks` has an entry for each record. It is
 * null where the order of the lines means nothing, as in a merged file or an export. `unordered` is a member's return
 * that cannot be placed before or after its failure.
 */
export function withSteadyClocks(
  records: readonly LogRecord[],
  clocks: readonly (Clock | null)[],
): { steady: LogRecord[]; clockStep?: ClockStep; unordered?: LogLine } {
  const steady = [...records]
  let clockStep: ClockStep | undefined
  let unordered: LogLine | undefined
  const timed = [...records.keys()].filter((index) => records[index]?.time && clocks[index])
  // Times in different formats may be in different zones, so they are not compared.
  for (const own of groupBy(timed, (at) => `${clocks[at]?.id} ${records[at]?.time?.missing}`).values()) {
    const lines = own.map((index) => records[index] as Timed)
    const steps = stepsIn(lines)
    // A file with a single step back is read as newest first, but its clock may have been set back instead.
    const asWritten = stepsIn(lines.toSorted((a, b) => a.line.number - b.line.number))
    const step = steps[0] ?? (asWritten.length === 1 ? asWritten[0] : undefined)
    if (step === undefined) continue
    const { at, line, backMs } = step
    const [before, after] = [lines.slice(0, at), lines.slice(at)]
    // Several steps, or one of over an hour, more likely come from files that were joined in the wrong order.
    const isClockChange = steps.length === 1 && backMs <= HOUR_MS
    const isSummerEnd = isClockChange && step.isSummerEnd
    clockStep ??= { line, backMs, addedMs: isSummerEnd ? HOUR_MS : 0 }
    if (!isSummerEnd && !(isClockChange && clocks[own[0] as number]?.isOneHost)) {
      const parts = [0, ...steps.map((one) => one.at)].map((from, part) => lines.slice(from, steps[part]?.at))
      for (let part = 1; part < parts.length; part++)
        unordered ??= hiddenReturn(parts[part - 1] as Timed[], parts[part] as Timed[])
      continue
    }
    const moved = isSummerEnd
      ? after.map((one) => withTime(one, one.time.ms + HOUR_MS))
      : keptInOrder(before, after)
    for (const [offset, record] of moved.entries()) steady[own[at + offset] as number] = record
  }
  return { steady, clockStep, unordered }
}

function stepsIn(lines: readonly Timed[]) {
  return lines.flatMap(({ time, line }, at) => {
    const previousMs = lines[at - 1]?.time.ms ?? time.ms
    const backMs = previousMs - time.ms
    if (backMs <= JITTER_MS || wrapsAround(time, backMs)) return []
    return { at, line: line.number, backMs, isSummerEnd: endsSummerTime(time, previousMs) }
  })
}

/**
 * Finds a return after a step back that sorting by time would put before the failure above it. In logs that were joined
 * end to end, such a line is older than the whole first part, or the first part has it too.
 */
function hiddenReturn(before: readonly Timed[], after: readonly Timed[]): LogLine | undefined {
  const beliefsIn = (lines: readonly Timed[]) =>
    groupBy(
      lines.filter(({ kind }) => isLoggedBelief(kind)),
      ({ subject }) => subject ?? '',
    )
  const earlier = beliefsIn(before)
  for (const [subject, [{ kind, time, line }, next]] of beliefsIn(after) as Map<string, [Timed, Timed?]>) {
    const above = earlier.get(subject) ?? []
    const last = above.at(-1)
    if (kind !== 'live' || last === undefined || !isAccusation(last.kind)) continue
    const isHidden = time.ms > (before[0] as Timed).time.ms && time.ms < last.time.ms
    const isRepeat = above.some(
      (one) => one.kind === 'live' && Math.abs(one.time.ms - time.ms) <= EPISODE_GAP_MS,
    )
    const isAccusedToo = next !== undefined && Math.abs(next.time.ms - last.time.ms) <= EPISODE_GAP_MS
    if (isHidden && !isRepeat && !isAccusedToo) return line
  }
  return undefined
}

const withTime = (record: Timed, ms: number): Timed => ({ ...record, time: { ...record.time, ms } })

/**
 * Keeps the return of a member that was down at the step from being sorted before its failure. The size of the step is
 * unknown, so such a line gets the time of the accusation and a mark. All other lines keep their written times.
 */
function keptInOrder(before: readonly Timed[], after: readonly Timed[]): Timed[] {
  const lastBeliefs = new Map(
    before.filter(({ kind }) => isLoggedBelief(kind)).map((one) => [one.subject, one]),
  )
  return after.map((record) => {
    const last = lastBeliefs.get(record.subject)
    if (last === undefined || !isAccusation(last.kind) || record.time.ms >= last.time.ms) return record
    // After its return, the member's lines belong to other outages, whose lengths are known.
    if (isLoggedBelief(record.kind) && !isAccusation(record.kind)) lastBeliefs.delete(record.subject)
    return { ...withTime(record, last.time.ms), detail: 'time-unknown' }
  })
}
