/** Reports a run's state and events to the host page. */
import { capabilitiesOf } from '../../model/capabilities.ts'
import type { Run } from '../../session/session.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import { publicEventsOf } from '../../sim/trace/queries/run-events.ts'
import type { Playground } from '../api/api.ts'

/** Changes within this interval are reported together. */
const THROTTLE_MS = 100

/** Host pages know the end of a pause as `goes-on`. */
function toPublicEvent(event: ClusterEvent): object {
  return event.kind === 'resumed' ? { ...event, kind: 'goes-on' } : event
}

/** Emits the run's state after each change, and the events that the cursor has passed. */
export function watchRun(run: Run, api: Pick<Playground, 'state'>, emit: (event: object) => void): void {
  let isScheduled = false
  let reportedTick = run.player.store.get().cursorTick
  const report = async (): Promise<void> => {
    isScheduled = false
    // An incident has no state of the kind that a host knows.
    const { hasScenario, hasTrace } = capabilitiesOf(run)
    if (!hasScenario) return
    const { cursorTick } = run.player.store.get()
    const events = hasTrace ? publicEventsOf(run.trace, run.schedule, run.protocol) : run.events
    const news = events.filter(({ tick }) => reportedTick < tick && tick <= cursorTick)
    reportedTick = cursorTick
    const state = await api.state().catch(() => null)
    if (state) emit({ event: 'state', state })
    if (news.length > 0) emit({ event: 'news', news: news.map(toPublicEvent) })
  }
  const schedule = (): void => {
    if (!isScheduled) setTimeout(() => void report(), THROTTLE_MS)
    isScheduled = true
  }
  run.store.watch(schedule)
  run.player.store.watch(() => {
    // Rewinding and playing again within the interval reports the events again.
    reportedTick = Math.min(reportedTick, run.player.store.get().cursorTick)
    schedule()
  })
}
