/** The spread view's dissemination section: the followed stamp's chart, summary and tables. */

import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../session/session.ts'
import { clockAt, roundOf } from '../../sim/core/clock.ts'
import type { SpreadTheory } from '../../sim/core/spread-theory.ts'
import { countUp } from '../../sim/trace/frame.ts'
import { spreadOf } from '../../sim/trace/queries/infection.ts'
import { useMessages } from '../../ui/messages.ts'
import { oneDecimal } from '../../ui/round-off.ts'
import { runTimeBase } from '../actual-state.ts'
import { describeFollowed } from '../follow/describe-spread.ts'
import { nextUpdateOf } from '../follow/followed.ts'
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
  const words = useMessages()
  const { spread } = words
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
    words,
  )
  const curve = spreadCurve(trace, followed, frame.tick)
  if (curve === null)
    return (
      <section className="spread-part">
        <h2>{spread.heading}</h2>
        <p className="note">{followed.next ? words.followed.notMade : words.followed.nobody}</p>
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
  const sentence = describeCurve(curve, countUp(frame), frame.tick, trace.ticksPerRound, applicability, words)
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
      <p className="note">{describeApplicability(applicability, words)}</p>
      <CurveTable run={run} curve={curve} theory={applicability.theory} />
    </section>
  )
}

/** Offers to follow a node's next stamp. */
export function FollowOffer({ run, node }: { readonly run: Run; readonly node: number }) {
  const words = useMessages()
  const { spread } = words
  const next = nextUpdateOf(run, run.frame, node)
  const stamp = words.stamps[run.protocol.stamp].name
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
  const words = useMessages()
  const { spread, format } = words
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
        <table className="twin">
          <caption>{table.byNode}</caption>
          <thead>
            <tr>
              <th scope="col">{table.node}</th>
              <th scope="col">{table.when}</th>
              <th scope="col">{table.from}</th>
              <th scope="col">{table.hops}</th>
            </tr>
          </thead>
          <tbody>
            {holders.map(({ node, tick, from, hops }) => (
              <tr key={node}>
                <th scope="row">{nodeName(node)}</th>
                <td>
                  {tick < 0
                    ? words.members.none
                    : words.transport.positionOf(roundOf(tick, timeBase), clockAt(tick, timeBase))}
                </td>
                <td>{from < 0 ? words.members.none : nodeName(from)}</td>
                <td>{hops === null ? words.members.none : format.number(hops)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </details>
  )
}

export function RoundTable({
  counts,
  theory,
}: Pick<SpreadCurve, 'counts'> & Pick<CurveTableProps, 'theory'>) {
  const { spread, format } = useMessages()
  const { table } = spread
  return (
    <table className="twin">
      <caption>{table.byRound}</caption>
      <thead>
        <tr>
          <th scope="col">{table.round}</th>
          <th scope="col">{table.have}</th>
          {theory && <th scope="col">{table.expected}</th>}
          {theory && <th scope="col">{table.band}</th>}
        </tr>
      </thead>
      <tbody>
        {counts.slice(0, MAX_ROWS).map((count, round) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a round is its index.
          <tr key={round}>
            <th scope="row">{format.number(round)}</th>
            <td>{format.number(count)}</td>
            {theory && <td>{format.number(oneDecimal(theory.expected[round] ?? theory.nodes))}</td>}
            {theory && (
              <td>{table.range(theory.low[round] ?? theory.nodes, theory.high[round] ?? theory.nodes)}</td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
