/** The side panel, which shows a lesson, the selected node or the cluster. */
import './side-panel.css'
import { type ReactElement, useEffect, useState } from 'react'
import { useIsViewedAs, useShown, useViewState } from '../../model/use-run.ts'
import type { SessionProps } from '../../session/session.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { useComparing } from '../../views/compare/compare-button.tsx'
import { lazy } from '../../views/lazy.tsx'
import { usePage } from '../page.ts'
import { PLAYLIST } from '../route.ts'
import { RepeatOffer } from './controls/repeat-offer.tsx'
import { TradeOffFigures } from './controls/trade-off-figures.tsx'
import { PlaylistEditor, RunPanel } from './run-panel.tsx'

const ViewAsPanel = lazy(async () => (await import('./view-as/view-as-panel.tsx')).ViewAsPanel)
const ReplayPanel = lazy(
  async () => (await import('../../features/logs/page/replay/replay-panel.tsx')).ReplayPanel,
)
const ReplayEvents = lazy(
  async () => (await import('../../features/logs/page/replay/replay-panel.tsx')).ReplayEvents,
)

interface Props extends SessionProps {
  /** The panel of the open lesson. */
  readonly lesson: ReactElement | null
}

/** Shows a lesson, or else what is open: a run or an incident. On a phone it can be expanded. */
export function SidePanel({ run, lesson }: Props) {
  const { panel } = useMessages()
  const [isExpanded, setExpanded] = useState(false)
  const { replay, simulation } = useShown(run)
  const isComparing = useComparing(run)
  const isViewedAs = useIsViewedAs(run) && !isComparing
  const isEditingPlaylist = useStore(usePage().route, ({ at }) => at === PLAYLIST)
  // After an import the findings matter most, and the collapsed sheet has no room for them.
  const hasFindings = replay !== null && lesson === null
  useEffect(() => setExpanded(hasFindings), [hasFindings])
  // A button in the sheet may open the code, which the sheet would cover.
  const showsCode = useViewState(run, ({ view }) => view === 'code')
  useEffect(() => {
    if (showsCode) setExpanded(false)
  }, [showsCode])
  return (
    <aside className={isExpanded ? 'large' : undefined} aria-label={panel.label}>
      <button
        type="button"
        className="quiet handle"
        aria-expanded={isExpanded}
        aria-label={isExpanded ? panel.smaller : panel.larger}
        onClick={() => setExpanded(!isExpanded)}
      >
        <Icon name={isExpanded ? 'down' : 'up'} />
      </button>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable. */}
      <section className="panel" tabIndex={0} aria-label={panel.label}>
        {lesson !== null && simulation && !isViewedAs && <TradeOffFigures run={simulation} isInLesson />}
        {lesson}
        {lesson !== null && replay && <ReplayEvents run={run} replay={replay} />}
        {hasFindings && <ReplayPanel run={run} replay={replay} />}
        {simulation && isViewedAs && <ViewAsPanel run={simulation} />}
        {lesson === null && simulation && isViewedAs && isEditingPlaylist && (
          <PlaylistEditor run={simulation} />
        )}
        {lesson === null && simulation && !isViewedAs && (
          <RunPanel run={simulation} isExpanded={isExpanded} />
        )}
      </section>
      <div className="offer-place" role="status">
        {simulation && <RepeatOffer run={simulation} place="panel" />}
      </div>
    </aside>
  )
}
