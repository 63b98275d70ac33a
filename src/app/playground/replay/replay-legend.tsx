/** The legend of an incident's views. */
import { useMemo } from 'react'
import type { RunProps } from '../../../session/session.ts'
import { useMessages } from '../../../ui/messages.ts'
import { loggedLegend } from '../../../views/incident/legend-items.ts'
import type { ReplayProps } from '../../../views/incident/use-replay.ts'
import { LegendRow } from '../../../views/legend/legend.tsx'
import { shownView, useSupportedViews } from '../../../views/registry.ts'

export function ReplayLegend({ run, replay }: RunProps & ReplayProps) {
  const t = useMessages()
  const view = useSupportedViews(run, (viewState) => shownView(viewState).name)
  const beside = useSupportedViews(run, (viewState) => viewState.beside)
  const items = useMemo(() => loggedLegend(replay, [view, beside], t), [replay, view, beside, t])
  // Two views can have a symbol each for one text.
  return <LegendRow entries={items.map(([text, sign], at) => ({ name: String(at), text, sign }))} />
}
