/** The panel's parts about the topic: its heading, figure and chart, and the table of the focus member's entries. */
import { useEffect, useRef, useState } from 'react'
import type { Messages } from '../../locales/index.ts'
import { ageMeasureOf, lacksAgeChart } from '../../model/simulated/ages.ts'
import { actualSides } from '../../model/simulated/sides.ts'
import { latestDetection, tradeOffOf } from '../../model/trade-off.ts'
import { useLive } from '../../model/use-run.ts'
import { explainedObserverOf } from '../../model/why/observer.ts'
import { isOriginalSystem } from '../../session/original-system.ts'
import { isEmbedded } from '../../session/page-parts.ts'
import type { Run, RunProps } from '../../session/session.ts'
import { spreadsRumour } from '../../session/topic/followed.ts'
import { isAboutFailure, stopsLater, topicOf } from '../../session/topic/topic.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { sideSizes } from '../../sim/trace/queries/sides.ts'
import { falsePositivesAt } from '../../sim/trace/queries/verdicts.ts'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { PHONE, SHORT_PANEL } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { FollowPanel } from '../../views/follow/follow-panel.tsx'
import { lazy } from '../../views/lazy.tsx'
import { AgeChart } from '../../views/panel/age-chart.tsx'
import { MemberEntries } from '../../views/panel/member-entries.tsx'
import { WhyBlock } from '../../views/panel/why-block.tsx'
import { usePage } from '../page.ts'
import { TradeOffFigures } from './controls/trade-off-figures.tsx'

const RunBeliefChart = lazy(async () => (await import('../../views/panel/crash-chart.tsx')).RunBeliefChart)

interface Props extends RunProps {
  /** Whether a phone's sheet is expanded. */
  readonly isExpanded?: boolean
}

export function TopicSection({ run: handle, isExpanded }: Props) {
  const run = useLive(handle)
  const t = useMessages()
  const { kind, member } = topicOf(run)
  const { hasFigures, hasChart, isIdle } = useTopicParts(run)
  const box = useScrollToResult(followsChosenUpdate(run))
  const { guide, timeout } = usePage()
  const guideNeedsRoom = useStore(guide, ({ needsRoom }) => needsRoom)
  // A failure's sentences come before the chart. It keeps its size when the user steps back past the kill.
  const hasFailure = !isRunning(run.frame, member) || (kind === 'member' && stopsLater(run, member))
  const isChartLow = useMedia(SHORT_PANEL) && hasFailure && !guideNeedsRoom
  const chart = hasChart ? (
    <AgeChart run={run} node={member} isLow={isChartLow} />
  ) : (
    hasFigures && hasBeliefChart(run, t) && <RunBeliefChart run={run} node={member} />
  )
  const isLow = useMedia(PHONE) && !isExpanded
  const isHeld = useStore(timeout, (state) => state.isHeld)
  const explained = useStore(run.viewState, () => explainedObserverOf(run))
  // Sentences that appeared during a drag would push the chart from under the pointer.
  const [hasRoom, setHasRoom] = useState(explained !== null)
  if (!isHeld && hasRoom !== (explained !== null)) setHasRoom(explained !== null)
  const observer = hasFigures && hasRoom ? explained : null
  return (
    <div className="topic" data-hold data-idle={isIdle || undefined} ref={box}>
      {hasFigures && observer === null && (
        <h2 className="topic-heading">
          <Names>{headingOf(run, chart !== false, t)}</Names>
        </h2>
      )}
      {observer !== null && (
        <WhyBlock
          run={run}
          observer={observer}
          member={member}
          isBrief={guideNeedsRoom || isLow}
          isHeld={isHeld}
        />
      )}
      {hasFigures && <TradeOffFigures run={run} chart={chart} isChartFirst={observer !== null} />}
      {kind === 'update' && <FollowPanel run={run} />}
    </div>
  )
}

/** Under a member's name, the run's figures would be taken for that member's. A chart names the member. */
function headingOf(run: Run, hasChart: boolean, t: Messages): string {
  const { about } = t.controls.figures
  if (isAboutNetwork(run)) return about.network
  const { detection, showsStanding } = tradeOffOf(run) ?? {}
  const { member } = topicOf(run)
  // Without a chart, the member's entries follow. A presentation leaves those out.
  const hasEntries = !hasChart && !run.viewState.get().present
  const isAboutMember = detection && !showsStanding ? detection.node === member : hasEntries
  return isAboutMember ? about.member(member) : about.run
}

/** A link need not say what it is about. Its partition is then the topic, unless a node has crashed. */
function isAboutNetwork(run: Run): boolean {
  const { kind, member } = topicOf(run)
  if (kind !== 'run') return kind === 'network'
  return (
    isRunning(run.frame, member) && latestDetection(run) === null && sideSizes(actualSides(run)).length > 1
  )
}

/**
 * Where there are no ages to plot, a crash or an accusation has the chart of beliefs. A presentation has no
 * room for it.
 */
export function hasBeliefChart(run: Run, t: Messages): boolean {
  if (run.viewState.get().present || run.samples || !lacksAgeChart(run, t)) return false
  const { member } = topicOf(run)
  const { givenUp = 0, suspected = 0 } = falsePositivesAt(run.trace, run.frame.tick) ?? {}
  // The run's totals decide, because the chart would come and go with each accusation.
  const mayBeAccused =
    run.frame.up[member] === 1 && (givenUp + suspected > 0 || !isRunning(run.frame, member))
  return mayBeAccused || latestDetection(run, member) !== null
}

/** What the other nodes hold for the focus member. */
export function FocusEntries({ run: handle }: RunProps) {
  const run = useLive(handle)
  const viewState = useStore(run.viewState)
  const t = useMessages()
  const { hasChart } = useTopicParts(run)
  const { selected } = viewState
  const { member } = topicOf(run)
  const hasFailed = !isRunning(run.frame, member)
  if (followsChosenUpdate(run) || !(hasChart || hasFailed || selected !== null)) return null
  // Without the topic's heading, the table would seem to be the selected node's.
  if (selected !== null && selected !== member && !detectsFailures(run.protocol)) return null
  const isCharted = (hasChart || hasBeliefChart(run, t)) && !isEmbedded(viewState)
  return <MemberEntries run={run} member={member} isOpenByDefault={hasFailed && !isCharted} />
}

/**
 * Whether the selected node's list comes before the topic. It does not if the user has stopped that node or follows its
 * update, because the others' beliefs are then the point.
 */
export function leadsWithList(run: Run): boolean {
  const { selected } = run.viewState.get()
  if (selected === null || !isRunning(run.frame, selected)) return false
  const { kind, member } = topicOf(run)
  if (member !== selected) return true
  // The chart must stay in its place when the user steps back past the kill.
  return !followsChosenUpdate(run) && !(kind === 'member' && stopsLater(run, member))
}

/** A rumour is always the topic, so its tables need not give way to it. */
function followsChosenUpdate(run: Run): boolean {
  return topicOf(run).kind === 'update' && !spreadsRumour(run.protocol)
}

/** The first screen stays plain: the chart waits until there is something to explain, or the guide needs it. */
function useTopicParts(run: Run) {
  const t = useMessages()
  const isInGuide = useStore(usePage().guide, (guide) => guide.hasChart)
  const { frame, trace, schedule } = run
  const { present } = run.viewState.get()
  const isFollowing = topicOf(run).kind === 'update'
  const { givenUp = 0, suspected = 0 } = falsePositivesAt(trace, frame.tick) ?? {}
  const isRerun = run.store.get().history.at(-1)?.isRerun === true
  const isChanged = schedule.scenario.actions.length > 0 || isRerun
  const isIdle = !isChanged && givenUp + suspected === 0 && !isFollowing && !isInGuide
  // After a change of a setting, even a count of zero is its result, and the chart's handle may be in use.
  const hasNothingToSay =
    givenUp + suspected === 0 && !isRerun && !isAboutFailure(run) && !isAboutNetwork(run)
  const givesWay = isFollowing || (hasNothingToSay && leadsWithList(run))
  const hasFigures = detectsFailures(run.protocol) && (isInGuide || !givesWay)
  const canChart = hasFigures && ageMeasureOf({ run, frame, t }) !== null
  // A presentation has room for it from the start, unless the article's functions are there.
  const hasRoom = present && !isOriginalSystem(schedule.scenario)
  return { hasFigures, hasChart: canChart && (!isIdle || hasRoom), isIdle }
}

/** A phone's low sheet has room for one part. It scrolls to the topic when the user follows an update or moves the slider. */
function useScrollToResult(isFollowing: boolean) {
  const box = useRef<HTMLDivElement>(null)
  const isHeld = useStore(usePage().timeout, (state) => state.isHeld)
  const isWanted = isFollowing || isHeld
  useEffect(() => {
    const topic = box.current
    if (!isWanted || !topic || topic.matches(':focus-within') || !matchMedia(PHONE).matches) return
    const panel = topic.closest('aside:not(.large) .panel:not(:has(> .guide:not(.suggestion)))')
    panel?.scrollBy({ top: topic.getBoundingClientRect().top - panel.getBoundingClientRect().top })
  }, [isWanted])
  return box
}
