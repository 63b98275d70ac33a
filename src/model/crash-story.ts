/** Chooses a crash, and the stretch of Space–time that shows its detection. */

import type { Run } from '../session/session.ts'
import { topicOf } from '../session/topic/topic.ts'
import type { StoryOptions } from '../session/view-state.ts'
import { detectsFailures } from '../sim/core/protocol.ts'
import { clockAt } from '../sim/core/time/clock.ts'
import { latestCrashAt, type Outage } from '../sim/trace/queries/outages.ts'
import { capabilitiesOf } from './capabilities.ts'
import { runTimeBase } from './simulated/actual-state.ts'
import { maxRounds } from './traced/story/options.ts'

/** Returns the focus member's latest crash, or else anyone's, if Space–time can show its detection. */
export function crashToShow(run: Run): Outage | null {
  if (!capabilitiesOf(run).hasTrace || !detectsFailures(run.protocol)) return null
  const { trace, shownTick } = run
  return latestCrashAt(trace, shownTick, topicOf(run).member) ?? latestCrashAt(trace, shownTick)
}

/** Null while the detection is under way, so that the diagram follows the cursor. */
export function crashStory(run: Run, { tick, detectedTick, endTick }: Outage): StoryOptions | null {
  const lastTick = detectedTick ?? endTick
  if (lastTick === null) return null
  const timeBase = runTimeBase(run)
  const marginMs = 2 * timeBase.roundMs
  const toMs = clockAt(lastTick, timeBase) + marginMs
  // If the diagram cannot hold both, the verdicts matter more than the crash.
  const earliestMs = toMs - maxRounds(run) * timeBase.roundMs
  return { rangeMs: [Math.max(0, earliestMs, clockAt(tick, timeBase) - marginMs), toMs] }
}
