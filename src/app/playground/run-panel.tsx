/**
 * The side panel of a simulated run. It has one order, and only the selected node's list changes places. Whatever else
 * varies in length comes after the topic's chart, so that the chart stays under the pointer.
 */

import { useMemo } from 'react'
import { useCapabilities } from '../../model/capabilities.ts'
import { useLive, useLiveValue, useRun, useViewState } from '../../model/use-run.ts'
import { comparisonScenario, readComparison } from '../../session/comparison/comparison.ts'
import { isOriginalSystem } from '../../session/original-system.ts'
import { isEmbedded } from '../../session/page-parts.ts'
import type { RunHandle, RunProps } from '../../session/session.ts'
import { topicOf } from '../../session/topic/topic.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { CUSTOM_PROTOCOL } from '../../sim/core/user-code/custom-protocol.ts'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { MAX_HEIGHT_XL, MAX_WIDTH_MD } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { useComparing } from '../../views/compare/compare-button.tsx'
import { EventLog } from '../../views/events/event-log.tsx'
import { marksOf } from '../../views/graph/marks.ts'
import { lazy } from '../../views/lazy.tsx'
import { legendOf, supportedViews } from '../../views/registry.ts'
import { Fold } from './fold.tsx'
import '../../views/panel/member-list.css'
import { ClusterSummary } from '../../views/panel/cluster-summary.tsx'
import { MergeTable } from '../../views/panel/merge-table.tsx'
import { SampleStatus } from '../../views/panel/sample-summary.tsx'
import { usePage } from '../page.ts'
import { PLAYLIST } from '../route.ts'
import { Guide } from './guide/guide.tsx'
import { Intro, LessonOffer } from './guide/intro.tsx'
import { Suggestion } from './guide/suggestion.tsx'
import { NodeControls, NodeData, NodeDetails, NodeList, PresenterActions } from './node/node-panel.tsx'
import { HistoryTools } from './stage/run-tools.tsx'
import { FocusEntries, leadsWithList, TopicSection } from './topic-section.tsx'

const ScriptPanel = lazy(async () => (await import('../../features/lab/page/script-panel.tsx')).ScriptPanel)
// It comes with its text in every language.
const OriginalPanel = lazy(async () => (await import('./original-panel.tsx')).OriginalPanel, undefined, {
  prefetch: false,
})
const ComparisonPanel = lazy(async () => (await import('./comparison/comparison-panel.tsx')).ComparisonPanel)
export const PlaylistEditor = lazy(
  async () => (await import('../../features/course/page/playlist/playlist-editor.tsx')).PlaylistEditor,
)

export function RunPanel({ run, isExpanded = false }: RunProps & { readonly isExpanded?: boolean }) {
  const selected = useViewState(run, (viewState) => viewState.selected)
  const isPresenting = useViewState(run, ({ present }) => present)
  const isNarrow = useMedia(MAX_WIDTH_MD)
  const { hasAllPairs } = useCapabilities(run)
  const isPaired = useIsPaired(run)
  const embedded = useViewState(run, isEmbedded)
  const isOriginal = useRun(run, ({ scenario }) => isOriginalSystem(scenario))
  const isListFirst = useLiveValue(run, leadsWithList)
  const list = selected !== null && <NodeData key={`list ${selected}`} run={run} node={selected} />
  // A presented comparison has its answer on the stage. A hidden chart would still mark its node in the graph.
  if (isPresenting && isPaired) return null
  if (isPresenting)
    return (
      <>
        <PresenterActions run={run} />
        {isListFirst && list}
        <TopicSection run={run} isExpanded={isExpanded} />
        <Merge run={run} />
        {isOriginal && <OriginalPanel run={run} />}
      </>
    )
  if (isPaired)
    return (
      <>
        <Prompt run={run} />
        <ComparisonPanel run={run} />
        {selected !== null && <NodeControls key={selected} run={run} node={selected} />}
        {/* The host's text may refer to these. */}
        {embedded && <DefaultList run={run} />}
        {embedded && <Background run={run} />}
        {isNarrow && <HistoryTools run={run} />}
      </>
    )
  return (
    <>
      <Prompt run={run} />
      {selected !== null && <NodeControls key={selected} run={run} node={selected} />}
      {isListFirst && list}
      <TopicSection run={run} isExpanded={isExpanded} />
      <div className="run-panel">
        <Merge run={run} />
        {!hasAllPairs && <SampleStatus run={run} />}
        <FocusEntries run={run} />
        {!isListFirst && list}
        {selected !== null && <NodeDetails key={selected} run={run} node={selected} />}
        <DefaultList run={run} />
        <Background run={run} />
        <FirstLesson run={run} />
        {isNarrow && <HistoryTools run={run} />}
      </div>
    </>
  )
}

/** Whether the stage shows a valid comparison, other than a lesson's, whose text has the figures. */
function useIsPaired(run: RunHandle): boolean {
  const twin = useViewState(run, (viewState) => viewState.twin)
  const scenario = useRun(run, (state) => state.scenario)
  const isValid = useMemo(() => {
    const comparison = readComparison(twin, run.registry)
    return (
      comparison !== null && !comparison.brief && comparisonScenario(scenario, comparison, run.registry).ok
    )
  }, [twin, scenario, run])
  return useComparing(run) && isValid
}

/** What the user is working through: the lab, the original system, the guide or a suggestion, a playlist, or an edited listing. */
function Prompt({ run }: RunProps) {
  const page = usePage()
  const isGuided = useStore(page.guide, ({ isOpen }) => isOpen)
  const isSuggesting = useStore(page.guide, (state) => state.isSuggesting)
  const isEditing = useStore(page.route, ({ at }) => at === PLAYLIST)
  const hasScript = useRun(run, ({ scenario }) => scenario.code !== undefined)
  const isLab = useRun(run, ({ scenario }) => scenario.protocol === CUSTOM_PROTOCOL)
  const isOriginal = useRun(run, ({ scenario }) => isOriginalSystem(scenario))
  const isComparing = useComparing(run)
  // The prompts name the playback controls, and speak of a single run.
  const canGuide = useViewState(run, ({ hide }) => !hide.includes('playback')) && !isEditing && !isComparing
  return (
    <>
      {isLab && <ScriptPanel run={run} />}
      {isLab && <hr />}
      {canGuide && isOriginal && <OriginalPanel run={run} />}
      {canGuide && !isOriginal && (isGuided ? <Guide run={run} /> : isSuggesting && <Suggestion run={run} />)}
      {isEditing && <PlaylistEditor run={run} />}
      {hasScript && !isLab && <ScriptPanel run={run} />}
    </>
  )
}

/** The step's table. While the graph shows all of its rows, it is left to screen readers. */
function Merge({ run: handle }: RunProps) {
  const run = useLive(handle)
  const isWhole = useStore(marksOf(run), ({ hasWholeMerge }) => hasWholeMerge)
  const hasGraph = legendOf(supportedViews(run)) === 'all'
  return <MergeTable run={run} isUnseen={hasGraph && isWhole} />
}

/**
 * What the focus member or, while that is down, a survivor holds, when no node with a list is selected. A large cluster
 * records a whole list only for the selected node. It is left to screen readers, except in an embedded page, whose text
 * may refer to it, and where the panel has no figure or chart and the graph does not show the same table.
 */
function DefaultList({ run: handle }: RunProps) {
  const run = useLive(handle)
  const selected = useViewState(run, (viewState) => viewState.selected)
  const { hasAllPairs } = useCapabilities(run)
  const hasGraph = useViewState(run, () => legendOf(supportedViews(run)) === 'all')
  const isOnGraph = useStore(marksOf(run), ({ hasWholeLists }) => hasWholeLists) && hasGraph
  const hasTopic = detectsFailures(run.protocol) || topicOf(run).kind === 'update'
  const isUnseen = !useViewState(run, isEmbedded) && (isOnGraph || hasTopic)
  const { up } = run.frame
  if (!hasAllPairs || (selected !== null && up[selected] === 1)) return null
  const focus = topicOf(run).member
  return (
    <section className={isUnseen ? 'node-list repeated' : 'node-list'}>
      <NodeList run={run} node={up[focus] === 1 ? focus : Math.max(0, up.indexOf(1))} isUnseen={isUnseen} />
    </section>
  )
}

/**
 * The sections that fold. The status and the events start open only in a tall window, and in an embedded page, whose
 * text may refer to them.
 */
function Background({ run }: RunProps) {
  const { clusterStatus, views } = useMessages()
  const isShort = useMedia(MAX_HEIGHT_XL)
  const isOpen = useViewState(run, isEmbedded) || !isShort
  return (
    <div>
      <Intro run={run} />
      <Fold run={run} name="cluster-status" heading={clusterStatus.heading} isOpenByDefault={isOpen}>
        <ClusterSummary run={run} />
      </Fold>
      <Fold run={run} name="event-log" heading={views.events.heading} isOpenByDefault={isOpen}>
        <EventLog run={run} />
      </Fold>
    </div>
  )
}

/** Offers a lesson to a user who has no prompt and has broken nothing. */
function FirstLesson({ run }: RunProps) {
  const page = usePage()
  const hasPrompt = useStore(page.guide, ({ isOpen, isSuggesting }) => isOpen || isSuggesting)
  const isEditing = useStore(page.route, ({ at }) => at === PLAYLIST)
  const isNew = useRun(run, ({ scenario }) => scenario.actions.length === 0)
  return isNew && !hasPrompt && !isEditing && <LessonOffer />
}
