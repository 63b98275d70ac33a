/** Leads from Spread to a crash's detection in Space–time. Links from before release 1.4.0 expect it here. */
import { nodeName } from '../../locales/node-name.ts'
import { capabilitiesOf } from '../../model/capabilities.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { maxRounds } from '../../model/traced/story/subject.ts'
import { focusMember } from '../../session/focus.ts'
import type { Run, RunProps } from '../../session/session.ts'
import { setSubject } from '../../session/subject.ts'
import { type StoryOptions, showView } from '../../session/view-state.ts'
import { clockAt } from '../../sim/core/clock.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { latestCrashAt, type Outage } from '../../sim/trace/queries/outages.ts'
import { useMessages } from '../../ui/messages.ts'

/** Returns the focus member's latest crash, or else anyone's, if Space–time can show its detection. */
export function crashToShow(run: Run): Outage | null {
  if (!capabilitiesOf(run).hasTrace || !detectsFailures(run.protocol)) return null
  const { trace, shownTick } = run
  return latestCrashAt(trace, shownTick, focusMember(run)) ?? latestCrashAt(trace, shownTick)
}

export function DetectionOffer({ run, crash }: RunProps & { readonly crash: Outage }) {
  const { detection } = useMessages().spread
  const name = nodeName(crash.node)
  return (
    <>
      <h2>{detection.heading}</h2>
      <p className="note">{detection.crashed(name)}</p>
      <button type="button" className="prime" onClick={() => showDetection(run, crash)}>
        {detection.show(name)}
      </button>
    </>
  )
}

/** The cursor stays, so that a playlist's stop keeps its moment. */
export function showDetection(run: Run, crash: Outage): void {
  run.viewState.set({ story: storyOf(run, crash) })
  if (focusMember(run) !== crash.node) setSubject(run.viewState, { focus: crash.node, topic: 'member' })
  showView(run.viewState, 'space-time')
}

/** Null while the detection is under way, so that the diagram follows the cursor. */
function storyOf(run: Run, { tick, detectedTick, endTick }: Outage): StoryOptions | null {
  const lastTick = detectedTick ?? endTick
  if (lastTick === null) return null
  const timeBase = runTimeBase(run)
  const marginMs = 2 * timeBase.roundMs
  const toMs = clockAt(lastTick, timeBase) + marginMs
  // If the diagram cannot hold both, the verdicts matter more than the crash.
  const earliestMs = toMs - maxRounds(run) * timeBase.roundMs
  return { rangeMs: [Math.max(0, earliestMs, clockAt(tick, timeBase) - marginMs), toMs] }
}
