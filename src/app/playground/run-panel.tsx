/** The side panel of a simulated run. What is happening now comes first, and the background folds. */

import type { ReactNode } from 'react'
import { useCapabilities } from '../../model/capabilities.ts'
import { useCluster } from '../../model/read.ts'
import { lacksAgeChart } from '../../model/simulated/ages.ts'
import { useLive, useLiveValue, useRun, useViewState } from '../../model/use-run.ts'
import { isEmbedded } from '../../session/page-parts.ts'
import type { Run, RunProps } from '../../session/session.ts'
import { spreadsRumour } from '../../session/topic/followed.ts'
import { topicOf } from '../../session/topic/topic.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { CUSTOM_PROTOCOL } from '../../sim/core/user-code/custom-protocol.ts'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { MAX_HEIGHT_XL, MAX_WIDTH_MD } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { EventLog } from '../../views/events/event-log.tsx'
import { marksOf } from '../../views/graph/marks.ts'
import { lazy } from '../../views/lazy.tsx'
import { legendOf, shownView, supportedViews } from '../../views/registry.ts'
import { Figures } from './controls/trade-off-figures.tsx'
import { Fold } from './fold.tsx'
import '../../views/panel/member-list.css'
import { ClusterSummary } from '../../views/panel/cluster-summary.tsx'
import { MergeTable } from '../../views/panel/merge-table.tsx'
import { SampleStatus } from '../../views/panel/sample-summary.tsx'
import { usePage } from '../page.ts'
import { PLAYLIST } from '../route.ts'
import { falsePositiveShown } from './guide/false-positive.ts'
import { Guide } from './guide/guide.tsx'
import { Intro, LessonOffer } from './guide/intro.tsx'
import { Suggestion } from './guide/suggestion.tsx'
import { FocusEvidence } from './node/focus-evidence.tsx'
import { NodeList, NodePanel, PresenterActions } from './node/node-panel.tsx'
import { HistoryTools } from './stage/run-tools.tsx'

const ScriptPanel = lazy(async () => (await import('./script/script-panel.tsx')).ScriptPanel)
const PlaylistEditor = lazy(
  async () => (await import('../lessons/custom/playlist-editor.tsx')).PlaylistEditor,
)

export function RunPanel({ run }: RunProps) {
  const page = usePage()
  const guided = useStore(page.guide, ({ isOpen }) => isOpen)
  const isSuggesting = useStore(page.guide, (state) => state.isSuggesting)
  const selected = useViewState(run, (viewState) => viewState.selected)
  const isNew = useRun(run, (state) => state.scenario.actions.length === 0)
  const hasScript = useRun(run, ({ scenario }) => scenario.code !== undefined)
  const isLab = useRun(run, ({ scenario }) => scenario.protocol === CUSTOM_PROTOCOL)
  // The prompts name the playback controls.
  const canGuide = useViewState(run, ({ hide }) => !hide.includes('playback'))
  const isPresenting = useViewState(run, ({ present }) => present)
  const isEditing = useStore(page.route, ({ at }) => at === PLAYLIST)
  const isNarrow = useMedia(MAX_WIDTH_MD)
  const hasPrompt = (guided || isSuggesting) && canGuide && !isEditing
  const hasTwoParts = useLiveValue(run, differsFromTopic)
  const topicKind = useLiveValue(run, (live) => topicOf(live).kind)
  const isFollowing = topicKind === 'update'
  const { hasAllPairs } = useCapabilities(run)
  const figures = <Figures run={run} />
  const headedFigures = (
    <>
      <hr />
      {!isFollowing && <TopicHeading run={run} />}
      {figures}
    </>
  )
  if (isPresenting)
    return (
      <>
        <PresenterActions run={run} />
        {hasTwoParts ? headedFigures : figures}
        <PresentedEvidence run={run} />
      </>
    )
  // A followed update has its own heading, and stays on top. Any other topic joins its chart, under the node's buttons.
  const isUnderNode = hasTwoParts && !isFollowing
  const top = !isUnderNode && figures
  const isAboveNode = hasTwoParts && isFollowing
  // The network's figures would otherwise seem to be the selected node's.
  const hasNetworkOnTop = topicKind === 'network' && !isUnderNode && detectsFailures(run.protocol)
  const hasRuleAboveNode = isAboveNode || (hasNetworkOnTop && selected !== null)
  // Where the pairs cannot be shown, sentences say what they would.
  const status = !hasAllPairs && <SampleStatus run={run} />
  const now = <Evidence run={run}>{!isAboveNode && status}</Evidence>
  return (
    <>
      {isLab && <ScriptPanel run={run} />}
      {isLab && <hr />}
      {hasPrompt && !guided && <Suggestion run={run} />}
      {hasPrompt && guided ? <Guide run={run}>{top}</Guide> : top}
      {isAboveNode && status}
      {hasRuleAboveNode && <hr />}
      <div className="run-panel">
        {isEditing && <PlaylistEditor run={run} />}
        {hasScript && !isLab && <ScriptPanel run={run} />}
        {selected === null ? (
          now
        ) : (
          <NodePanel key={selected} run={run} node={selected}>
            {isUnderNode && headedFigures}
            {now}
            {isUnderNode && <hr />}
          </NodePanel>
        )}
        <DefaultList run={run} />
        <Background run={run} />
        {isNew && !guided && !isSuggesting && !isEditing && <LessonOffer />}
        {isNarrow && <HistoryTools run={run} />}
      </div>
    </>
  )
}

/** Whether the panel has a node's buttons, and figures or a chart about something else. */
function differsFromTopic(run: Run): boolean {
  const { kind, member } = topicOf(run)
  const { selected, present } = run.viewState.get()
  if (kind !== 'update' && !detectsFailures(run.protocol)) return false
  // In a presentation the figures follow the buttons, so the network's would seem to be that node's.
  return (selected !== null && selected !== member) || (present && kind === 'network')
}

function TopicHeading({ run: handle }: RunProps) {
  const run = useLive(handle)
  const { about } = useMessages().controls.figures
  const { kind, member } = topicOf(run)
  return (
    <h2 className="topic-heading">
      <Names>{kind === 'network' ? about.network : about.member(member)}</Names>
    </h2>
  )
}

/** A rumour is always the topic, so its tables need not give way to it. */
function followsChosenUpdate(run: Run): boolean {
  return topicOf(run).kind === 'update' && !spreadsRumour(run.protocol)
}

/** A presentation has room for one: the step's table, or else the chart. The chart explains a false positive better. */
function PresentedEvidence({ run: handle }: RunProps) {
  const run = useLive(handle)
  const t = useMessages()
  const merge = useCluster(run)?.merge
  const hasGraph = useViewState(run, () => shownView(supportedViews(run)).name === 'graph')
  // Beside the graph, which shows the merge itself, a panel without a chart is too narrow for the table.
  if (hasGraph && lacksAgeChart(run, t)) return null
  const hasTable = merge?.rows?.length && !merge.isLost && falsePositiveShown(run) === null
  return hasTable ? <MergeTable run={run} /> : <FocusEvidence run={run} />
}

/** The step's table and the focus member's chart. The chart comes first while it explains a false positive. */
function Evidence({ run: handle, children }: RunProps & { readonly children: ReactNode }) {
  const run = useLive(handle)
  const { hasTrace } = useCapabilities(run)
  const isFollowing = followsChosenUpdate(run)
  const isChartFirst = hasTrace && falsePositiveShown(run) !== null
  return (
    <>
      {!isChartFirst && <MergeTable run={run} />}
      {children}
      {!isFollowing && <FocusEvidence run={run} />}
      {isChartFirst && <MergeTable run={run} />}
    </>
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

/**
 * Shows a member list when no node that has one is selected: the focus member's or, while that is down, a survivor's.
 * A large cluster records a whole list only for the selected node. While the graph shows the same table or follows an
 * update, this one is left to screen readers, except in an embedded page, whose text may refer to it.
 */
function DefaultList({ run: handle }: RunProps) {
  const run = useLive(handle)
  const selected = useViewState(run, (viewState) => viewState.selected)
  const { hasAllPairs } = useCapabilities(run)
  const hasGraph = useViewState(run, () => legendOf(supportedViews(run)) === 'all')
  const isOnGraph = useStore(marksOf(run), ({ hasWholeLists }) => hasWholeLists) && hasGraph
  const isFollowing = followsChosenUpdate(run)
  const isUnseen = !useViewState(run, isEmbedded) && (isOnGraph || isFollowing)
  const { up } = run.frame
  if (!hasAllPairs || (selected !== null && up[selected] === 1)) return null
  const focus = topicOf(run).member
  return (
    <section className={isUnseen ? 'node-list repeated' : 'node-list'}>
      <NodeList run={run} node={up[focus] === 1 ? focus : Math.max(0, up.indexOf(1))} isUnseen={isUnseen} />
    </section>
  )
}
