/** The spread view's dissemination section: the followed stamp's chart, summary and tables. */

import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../session/session.ts'
import { clockAt, roundOf } from '../../sim/core/clock.ts'
import type { SpreadTheory } from '../../sim/core/spread-theory.ts'
import { countUp } from '../../sim/trace/frame.ts'
import { spreadOf } from '../../sim/trace/queries/infection.ts'
import { DataTable } from '../../ui/data-table.tsx'
import { useMessages } from '../../ui/messages.ts'
import { oneDecimal } from '../../ui/round-off.ts'
import { runTimeBase } from '../actual-state.ts'
import { describeFollowed } from '../follow/describe-spread.ts'
import { nextUpdateOf } from '../follow/followed.ts'
import { stampName } from '../presenters/stamps.ts'
import { useRun, useViewState } from '../use-run.ts'
import { theoryForSpread } from './applicability.ts'
import {
  describeApplicability,
  describeCurve,
  roundsToReach,
  type SpreadCurve,
  spreadCurve,
} from './curve.ts'
import { CurveChart } from './curve-chart.tsx'

interface Props {
  readonly run: Run
  readonly width: number
}

/** Shows how the followed stamp spreads, or offers to follow one. */
export function CurveSection({ run, width }: Props) {
  const t = useMessages()
  const { spread } = t
  const scenario = useRun(run, (state) => state.scenario)
  const followed = useViewState(run, (viewState) => viewState.followed)
  const selected = useViewState(run, (viewState) => viewState.selected)
  const { trace, frame, events } = run
  if (followed === null) {
    // A node that is down creates no new stamps.
    const isUp = (one: number | null): one is number => one !== null && frame.up[one] === 1
    const node = [selected, ...frame.up.keys()].find(isUp) ?? 0
    return <FollowOffer run={run} node={node} />
  }
  const heading = describeFollowed(
    run,
    followed,
    spreadOf(trace, followed.member, followed.stamp, frame.tick),
    t,
  )
  const curve = spreadCurve(trace, followed, frame.tick)
  if (curve === null)
    return (
      <section className="spread-part">
        <h2>{spread.heading}</h2>
        <p className="note">{followed.next ? t.followed.notMade : t.followed.nobody}</p>
      </section>
    )
  const full = roundsToReach(curve, countUp(frame))
  const madeTick = curve.first.tick
  const tick = full === null ? frame.tick : Math.min(frame.tick, madeTick + full * trace.ticksPerRound)
  const applicability = theoryForSpread({
    scenario,
    activeFaults: run.schedule.activeFaults,
    trace,
    events,
    madeTick,
    tick,
  })
  const nodes = applicability.theory?.nodes ?? Math.max(countUp(frame), ...curve.counts)
  const sentence = describeCurve(curve, countUp(frame), frame.tick, trace.ticksPerRound, applicability, t)
  return (
    <section className="spread-part">
      <h2>{spread.heading}</h2>
      <p>{sentence}</p>
      {width > 0 && (
        <CurveChart
          curve={curve}
          roundMs={scenario.params.roundMs}
          nodes={nodes}
          theory={applicability.theory}
          label={`${heading}. ${sentence}`}
          width={width}
        />
      )}
      <p className="note">{describeApplicability(applicability, t)}</p>
      <CurveTable run={run} curve={curve} theory={applicability.theory} />
    </section>
  )
}

/** Offers to follow a node's next stamp. */
export function FollowOffer({ run, node }: { readonly run: Run; readonly node: number }) {
  const t = useMessages()
  const { spread } = t
  const next = nextUpdateOf(run, run.frame, node)
  const stamp = stampName(run.protocol, t)
  return (
    <section className="spread-part">
      <h2>{spread.heading}</h2>
      <p className="note">{spread.nothing(stamp)}</p>
      <button
        type="button"
        className="prime"
        disabled={next === null}
        onClick={() => run.viewState.set({ followed: next })}
      >
        {spread.follow(nodeName(node), stamp)}
      </button>
    </section>
  )
}

interface CurveTableProps {
  readonly run: Run
  readonly curve: SpreadCurve
  readonly theory: SpreadTheory | null
}

/** Later rounds only repeat the last value. */
const MAX_ROWS = 60

/** The chart's table alternative, by round and by node. */
function CurveTable({ run, curve, theory }: CurveTableProps) {
  const t = useMessages()
  const { spread, transport } = t
  const { none } = t.members
  const { table } = spread
  const timeBase = runTimeBase(run)
  const holders = curve.infections
    .filter((infection) => infection !== null)
    .sort((a, b) => a.tick - b.tick || a.node - b.node)
  return (
    <details>
      <summary>{spread.numbers}</summary>
      <div className="spread-tables">
        <RoundTable counts={curve.counts} theory={theory} />
        <DataTable
          caption={table.byNode}
          rows={holders}
          columns={[
            [table.node, ({ node }) => nodeName(node)],
            [
              table.when,
              ({ tick }) =>
                tick < 0 ? none : transport.positionOf(roundOf(tick, timeBase), clockAt(tick, timeBase)),
            ],
            [table.from, ({ from }) => (from < 0 ? none : nodeName(from))],
            [table.hops, ({ hops }) => hops ?? none],
          ]}
        />
      </div>
    </details>
  )
}

export function RoundTable({
  counts,
  theory,
}: Pick<SpreadCurve, 'counts'> & Pick<CurveTableProps, 'theory'>) {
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
