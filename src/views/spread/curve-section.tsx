/** The spread view's dissemination section: the followed stamp's chart, summary and tables. */

import { min } from 'd3'
import { nodeName } from '../../locales/node-name.ts'
import { useCapabilities } from '../../model/capabilities.ts'
import { crashStory, crashToShow } from '../../model/crash-story.ts'
import { type FollowedUpdate, readFollowedUpdate } from '../../model/followed-update.ts'
import { MUTED_SECOND_HALF } from '../../model/muted.ts'
import { stampName } from '../../model/presenters/stamps.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { nextUpdateOf } from '../../model/simulated/followed.ts'
import {
  describeAgainstTheory,
  describeApplicability,
  type SpreadCurve,
} from '../../model/simulated/spread-curve.ts'
import type { TheoryApplicability } from '../../model/simulated/spread-theory.ts'
import { type NodeProps, useViewState } from '../../model/use-run.ts'
import type { LiveProps, Run } from '../../session/session.ts'
import { topicOf } from '../../session/topic/topic.ts'
import type { Followed } from '../../session/topic/topic-reducer.ts'
import { showView } from '../../session/view-state.ts'
import { ABSENT } from '../../sim/core/members/belief.ts'
import { clockAt, roundOf, type TimeBase } from '../../sim/core/time/clock.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import type { Outage } from '../../sim/trace/queries/outages.ts'
import { DataTable } from '../../ui/data-table.tsx'
import { useMessages } from '../../ui/messages.ts'
import { oneDecimal } from '../../ui/round-off.ts'
import { CurveChart } from './curve-chart.tsx'

interface Props {
  readonly run: Run
  readonly width: number
}

/** Shows how the followed stamp spreads. Until one is followed, it shows one that has spread, and offers the next. */
export function CurveSection({ run, width }: Props) {
  const t = useMessages()
  const { hasTrace } = useCapabilities(run)
  const followed = readFollowedUpdate(run, t)
  const { selected } = useViewState(run, (viewState) => viewState)
  // A node that is down creates no new stamps.
  const isUp = (one: number | null): one is number => one !== null && run.frame.up[one] === 1
  const node = hasTrace ? ([selected, ...run.frame.up.keys()].find(isUp) ?? 0) : topicOf(run).member
  const update = followed ?? (hasTrace ? readFollowedUpdate(run, t, latestSpread(run.frame, node)) : null)
  const crash = !followed && crashToShow(run)
  return (
    <section className="spread-part">
      {crash && <DetectionOffer run={run} crash={crash} />}
      <h2>{t.spread.heading}</h2>
      {update ? (
        <Curve run={run} update={update} isFollowed={followed !== null} width={width} />
      ) : (
        <p className="note">{t.spread.nothing(stampName(run.protocol, t))}</p>
      )}
      {!followed && <FollowButton run={run} node={node} />}
    </section>
  )
}

/** Returns a member's newest stamp that has reached every running node that lists it. */
function latestSpread({ up, stamps, nodes }: Frame, member: number): Followed | null {
  const held = Array.from(up, (isUp, node) => (isUp ? (stamps[node * nodes + member] as number) : ABSENT))
  const stamp = min(held.filter((each) => each !== ABSENT))
  return stamp === undefined ? null : { member, stamp }
}

interface CurveProps extends Props {
  readonly update: FollowedUpdate
  readonly isFollowed: boolean
}

function Curve({ run, update, isFollowed, width }: CurveProps) {
  const t = useMessages()
  const { spread } = t
  const muted = useViewState(run, (viewState) => viewState.muted)
  const curve = update.curve()
  if (curve === null) return <p className="note">{update.reach}</p>
  const { nodes, applicability, counts, infections } = curve
  const sentence = applicability.theory ? describeAgainstTheory(curve, applicability.theory, t) : update.reach
  const isNoteShown = isFollowed && !applicability.theory
  const note = <p className="note">{describeApplicability(applicability, t)}</p>
  return (
    <>
      <p>
        {!isFollowed && <b>{update.heading}</b>}
        {sentence}
      </p>
      {width > 0 && (
        <CurveChart
          curve={curve}
          roundMs={runTimeBase(run).roundMs}
          nodes={nodes}
          theory={applicability.theory}
          marksSecondHalf={!muted.includes(MUTED_SECOND_HALF)}
          missed={curve.missedCalls?.()}
          label={`${update.heading}. ${sentence}`}
          width={width}
        />
      )}
      {isNoteShown && note}
      <details>
        <summary>{spread.numbers}</summary>
        {!isNoteShown && note}
        <div className="spread-tables">
          <RoundTable counts={counts} theory={applicability.theory} />
          {infections && <InfectionTable infections={infections} timeBase={runTimeBase(run)} />}
        </div>
      </details>
    </>
  )
}

function FollowButton({ run, node }: NodeProps) {
  const t = useMessages()
  const next = nextUpdateOf(run, run.frame, node)
  return (
    <button
      type="button"
      disabled={next === null}
      onClick={() => run.viewState.dispatch({ type: 'follow', update: next })}
    >
      {t.spread.follow(nodeName(node), stampName(run.protocol, t))}
    </button>
  )
}

/** Leads from Spread to a crash's detection in Space–time. Some published links open Spread to show it. */
function DetectionOffer({ run, crash }: LiveProps & { readonly crash: Outage }) {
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

interface InfectionTableProps extends Pick<SpreadCurve, 'infections'> {
  readonly timeBase: TimeBase
}

/** The chart's table alternative by node. */
function InfectionTable({ infections, timeBase }: InfectionTableProps) {
  const { spread, transport, members } = useMessages()
  const { none } = members
  const { table } = spread
  const holders = infections
    .filter((infection) => infection !== null)
    .sort((a, b) => a.tick - b.tick || a.node - b.node)
  const when = (tick: number): string =>
    transport.positionOf(roundOf(tick, timeBase), clockAt(tick, timeBase))
  return (
    <DataTable
      caption={table.byNode}
      rows={holders}
      columns={[
        [table.node, ({ node }) => nodeName(node)],
        [table.when, ({ tick }) => (tick < 0 ? none : when(tick))],
        [table.from, ({ from }) => (from < 0 ? none : nodeName(from))],
        [table.hops, ({ hops }) => hops ?? none],
      ]}
    />
  )
}

/** Later rounds only repeat the last value. */
const MAX_ROWS = 60

/** The chart's table alternative by round. */
function RoundTable({ counts, theory }: Pick<SpreadCurve, 'counts'> & Pick<TheoryApplicability, 'theory'>) {
  const { table } = useMessages().spread
  return (
    <DataTable
      caption={table.byRound}
      rows={counts.slice(0, MAX_ROWS)}
      columns={[
        [table.round, (_, round) => round],
        [table.have, (count) => count],
        theory && [table.expected, (_, round) => oneDecimal(theory.expected[round] ?? theory.nodes)],
        theory && [
          table.band,
          (_, round) => table.range(theory.low[round] ?? theory.nodes, theory.high[round] ?? theory.nodes),
        ],
      ]}
    />
  )
}
