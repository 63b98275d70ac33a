/** Leads from Spread to a crash's detection in Space–time. Some published links open Spread to show it. */
import { nodeName } from '../../locales/node-name.ts'
import { crashStory } from '../../model/crash-story.ts'
import type { LiveProps, Run } from '../../session/session.ts'
import { showView } from '../../session/view-state.ts'
import type { Outage } from '../../sim/trace/queries/outages.ts'
import { useMessages } from '../../ui/messages.ts'

export function DetectionOffer({ run, crash }: LiveProps & { readonly crash: Outage }) {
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
  run.viewState.set({ story: crashStory(run, crash) })
  run.viewState.dispatch({ type: 'highlight', member: crash.node })
  showView(run.viewState, 'space-time')
}
