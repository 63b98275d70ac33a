/** The line about the other nodes that are down, beside the figure of one crash's detection. */
import { max } from 'd3'
import { MAX_SHORT_LIST } from '../../locales/few-names.ts'
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { stoppedIn } from '../caption/failures.ts'
import { type Detection, type DetectionProgress, openDetections } from '../trade-off.ts'
import { describeDetection, describeDetectionTime } from './detection.ts'

export function describeOtherCrashes(
  run: Run,
  detection: Detection,
  t: Messages,
  formatTime: (ms: number) => string,
): string | null {
  const { others: words } = t.controls.figures
  const nodes = stoppedIn(run.frame, detection.node).down.filter((node) => node !== detection.node)
  if (nodes.length === 0 || !run.frame.up.includes(1)) return null
  if (detection.isSampled) return words.notTimed(nodes)

  const others = openDetections(run).filter(({ node }) => node !== detection.node)
  // The crashes may be older than the rounds that are still in memory.
  if (others.length < nodes.length) return words.notTimed(nodes)
  const textOf = (one: DetectionProgress): string => describeDetection(one, t, formatTime)
  if (!detection.hasRestarted && others.every((one) => textOf(one) === textOf(detection)))
    return words.same(nodes)
  if (others.length < MAX_SHORT_LIST) return words.each(others.map((one) => [one.node, textOf(one)]))
  const times = others.flatMap(({ ms }) => ms ?? [])
  return times.length < others.length
    ? words.progress(nodes, times.length)
    : words.longest(nodes, describeDetectionTime(max(times) ?? 0, t, formatTime))
}
