/** Reads from the view state whose story is told, and over which time. */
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

/** The member whose story is told; null if the nodes hold nothing about members, and no update is followed. */
export function storyMember(run: Run): number | null {
  const { kind, member } = topicOf(run)
  return kind === 'update' || detectsFailures(run.protocol) ? member : null
}

/** Null if the story is about all observers, as that of a followed update always is. */
export function storyPair(run: Run): Pair | null {
  const { observer } = storyOptions(run)
  const subject = followedIn(run) ? null : storyMember(run)
  if (observer === undefined || subject === null) return null
  return observer !== subject && observer < run.trace.nodes ? { observer, subject } : null
}

/** The longest range. Reading a round takes longer the more nodes there are. */
export function maxRounds(run: Run): number {
  // A range that follows the cursor is read again as it moves, and a fixed one is not.
  return Math.floor(clamp(4096 / run.trace.nodes, 64, storyOptions(run).rangeMs ? 480 : 240))
}

/** The range that a link or a question has fixed, if any. */
export function fixedRange(run: Run): TickRange | null {
  const { rangeMs } = storyOptions(run)
  if (!rangeMs) return null
  const [fromMs, toMs] = rangeMs
  const tickMs = msPerTick(run.schedule.scenario)
  const spanTicks = clamp((toMs - fromMs) / tickMs, 1, maxRounds(run) * run.trace.ticksPerRound)
  return { fromTick: fromMs / tickMs, spanTicks }
}
