/** Brings the other nodes that are down into the figure of one crash's detection. */
import { max } from 'd3'
import { MAX_SHORT_LIST } from '../../locales/few-names.ts'
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { countGivenUp } from '../../sim/trace/queries/detection.ts'
import { stoppedIn } from '../caption/failures.ts'
import { type Detection, type DetectionProgress, openDetections } from '../trade-off.ts'
import { describeDetection, describeDetectionTime } from './detection.ts'

interface Crashes {
  /** The nodes that the figure's value is true of. */
  readonly nodes: readonly number[]
  /** Gives the values of the rest. */
  readonly note: string | null
}

export function crashesBeside(
  run: Run,
  detection: Detection,
  t: Messages,
  formatTime: (ms: number) => string,
): Crashes {
  const { node, hasRestarted, isSampled } = detection
  const { others: words } = t.controls.figures
  const down = stoppedIn(run.frame, node).down.filter((one) => one !== node)
  if (down.length === 0 || !run.frame.up.includes(1)) return { nodes: [node], note: null }
  if (isSampled) return { nodes: [node], note: words.notRecorded(down) }

  const others = openDetections(run).filter((one) => one.node !== node)
  const textOf = (one: DetectionProgress): string => describeDetection(one, t, formatTime)
  // Equal counts part of the way may be those of different observers.
  const isPartial = ({ ms, counts }: DetectionProgress): boolean =>
    ms === null && counts !== null && countGivenUp(counts) > 0
  const isShared =
    !hasRestarted && !isPartial(detection) && others.every((one) => textOf(one) === textOf(detection))
  if (isShared || others.length === 0)
    return { nodes: [node, ...others.map((one) => one.node)].sort((a, b) => a - b), note: null }
  if (others.length < MAX_SHORT_LIST)
    return { nodes: [node], note: words.each(others.map((one) => [one.node, textOf(one)])) }
  const times = others.flatMap(({ ms }) => ms ?? [])
  const note =
    times.length < others.length
      ? words.progress(times.length, others.length)
      : words.longest(others.length, describeDetectionTime(max(times) ?? 0, t, formatTime))
  return { nodes: [node], note }
}
