/** The spread view's dissemination section: the followed stamp's chart, summary and tables. */

import { nodeName } from '../../locales/node-name.ts'
import { useCapabilities } from '../../model/capabilities.ts'
import { crashToShow } from '../../model/crash-story.ts'
import { readFollowedUpdate } from '../../model/followed-update.ts'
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
import { useViewState } from '../../model/use-run.ts'
import type { Run, RunProps } from '../../session/session.ts'
import { subjectOf } from '../../session/subject.ts'
import { clockAt, roundOf, type TimeBase } from '../../sim/core/clock.ts'
import { DataTable } from '../../ui/data-table.tsx'
import { useMessages } from '../../ui/messages.ts'
import { oneDecimal } from '../../ui/round-off.ts'
import { CurveChart } from './curve-chart.tsx'
import { DetectionOffer } from './detection-offer.tsx'

interface Props {
  readonly run: Run
  readonly width: number
}

/** Shows how the followed stamp spreads, or offers to follow one. */
export function CurveSection({ run, width }: Props) {
  const t = useMessages()
  const { spread } = t
  const { muted } = useViewState(run, (viewState) => viewState)
  const update = readFollowedUpdate(run, t)
  if (update === null) return <FollowOffer run={run} />
  const curve = update.curve()
  if (curve === null)
    return (
      <section className="spread-part">
        <h2>{spread.heading}</h2>
        <p className="note">{update.reach}</p>
      </section>
    )
  const { nodes, applicability, counts, infections } = curve
  const sentence = applicability.theory ? describeAgainstTheory(curve, applicability.theory, t) : update.reach
  const note = <p className="note">{describeApplicability(applicability, t)}</p>
  return (
    <section className="spread-part">
      <h2>{spread.heading}</h2>
      <p>{sentence}</p>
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
      {!applicability.theory && note}
      <details>
        <summary>{spread.numbers}</summary>
        {applicability.theory && note}
        <div className="spread-tables">
          <RoundTable counts={counts} theory={applicability.theory} />
          {infections && <InfectionTable infections={infections} timeBase={runTimeBase(run)} />}
        </div>
      </details>
    </section>
  )
}

/** Offers to follow a node's next stamp, and to show the detection of a crash. */
function FollowOffer({ run }: RunProps) {
  const t = useMessages()
  const { up } = run.frame
  // A node that is down creates no new stamps.
  const isUp = (one: number | null): one is number => one !== null && up[one] === 1
  const { hasTrace } = useCapabilities(run)
  const node = hasTrace
    ? ([run.viewState.get().selected, ...up.keys()].find(isUp) ?? 0)
    : subjectOf(run).member
  const { spread } = t
  const next = nextUpdateOf(run, run.frame, node)
  const stamp = stampName(run.protocol, t)
  const crash = crashToShow(run)
  return (
    <section className="spread-part">
      {crash && <DetectionOffer run={run} crash={crash} />}
      <h2>{spread.heading}</h2>
      <p className="note">{spread.nothing(stamp)}</p>
      <button
        type="button"
        className={crash ? undefined : 'prime'}
        disabled={next === null}
        onClick={() => run.viewState.dispatch({ type: 'follow', update: next })}
      >
        {spread.follow(nodeName(node), stamp)}
      </button>
    </section>
  )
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
