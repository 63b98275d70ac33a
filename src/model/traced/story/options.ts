/** Reads from the view state which member, observer and time range the space–time diagram shows. */
import { msPerTick } from '../../../session/comparison/comparison.ts'
import type { Run } from '../../../session/session.ts'
import { followedIn } from '../../../session/topic/followed.ts'
import { topicOf } from '../../../session/topic/topic.ts'
import type { Pair, StoryOptions } from '../../../session/view-state.ts'
import { detectsFailures } from '../../../sim/core/protocol.ts'
import { clamp } from '../../../ui/draw/geometry.ts'
import type { TickRange } from '../../history.ts'

const NO_OPTIONS: StoryOptions = {}

export function storyOptions(run: Run): StoryOptions {
  return run.viewState.get().story ?? NO_OPTIONS
}

/** Returns the member that the diagram is about; null if the protocol detects no failures and no update is followed. */
export function storyMember(run: Run): number | null {
  const { kind, member } = topicOf(run)
  return kind === 'update' || detectsFailures(run.protocol) ? member : null
}

/** Returns the observer and the member, if the diagram is limited to one observer. Null while an update is followed. */
export function storyPair(run: Run): Pair | null {
  const { observer } = storyOptions(run)
  const subject = followedIn(run) ? null : storyMember(run)
  if (observer === undefined || subject === null) return null
  return observer !== subject && observer < run.trace.nodes ? { observer, subject } : null
}

/** Returns the longest range to show. It is shorter in a larger cluster, whose rounds take longer to read. */
export function maxRounds(run: Run): number {
  // A fixed range may be longer, because it is not read again whenever the cursor moves.
  return Math.floor(clamp(4096 / run.trace.nodes, 64, storyOptions(run).rangeMs ? 480 : 240))
}

/** Returns the range that a link or a question has fixed, if any. */
export function fixedRange(run: Run): TickRange | null {
  const { rangeMs } = storyOptions(run)
  if (!rangeMs) return null
  const [fromMs, toMs] = rangeMs
  const tickMs = msPerTick(run.schedule.scenario)
  const spanTicks = clamp((toMs - fromMs) / tickMs, 1, maxRounds(run) * run.trace.ticksPerRound)
  return { fromTick: fromMs / tickMs, spanTicks }
}
