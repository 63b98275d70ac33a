/** The side panel's section about the followed update: how many nodes had it after each round. */
import './follow.css'
import { describeTotal } from '../../model/figures/false-positives.ts'
import { type FollowedUpdate, readFollowedUpdate } from '../../model/followed-update.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { roundsToReach } from '../../model/simulated/spread-curve.ts'
import { tradeOffOf } from '../../model/trade-off.ts'
import { useLive } from '../../model/use-run.ts'
import type { RunProps } from '../../session/session.ts'
import type { ViewState } from '../../session/view-state.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useWidth } from '../../ui/hooks/use-width.ts'
import { useMessages } from '../../ui/messages.ts'
import { lazy } from '../lazy.tsx'

const CurveChart = lazy(async () => (await import('../spread/curve-chart.tsx')).CurveChart)

const CHART_HEIGHT_PX = 160
/** The most counts that fit in one line on a phone. */
const MAX_COUNTS = 6

export function FollowPanel({ run: handle }: RunProps) {
  const run = useLive(handle)
  const viewState = useStore(run.viewState)
  const update = readFollowedUpdate(run, useMessages())
  return update && <Progress run={run} viewState={viewState} update={update} />
}

/** The latest counts in one line, for a phone's low sheet, which cuts the chart off. */
function Counts({ counts, nodes }: { readonly counts: readonly number[]; readonly nodes: number }) {
  const { format } = useMessages()
  const untilAll = counts.slice(0, (roundsToReach({ counts }, nodes) ?? counts.length) + 1)
  const latest = untilAll.slice(-MAX_COUNTS).map(format.number)
  return <p className="counts">{(untilAll.length > MAX_COUNTS ? ['…', ...latest] : latest).join(' → ')}</p>
}

/** The picture of an update shows no verdicts, so a timeout that is too short would go unseen. */
function FalsePositives({ run: handle }: RunProps) {
  const run = useLive(handle)
  const t = useMessages()
  const now = tradeOffOf(run)
  if (!now?.falsePositives?.givenUp) return null
  return (
    <p className="false-positives">
      {t.controls.figures.falsePositives} <b>{describeTotal(now.falsePositives.givenUp, now, t)}</b>
    </p>
  )
}

interface ProgressProps extends RunProps {
  readonly update: FollowedUpdate
  readonly viewState: ViewState
}

function Progress({ run, update, viewState: { selected, present } }: ProgressProps) {
  const [ref, width] = useWidth<HTMLElement>()
  const curve = update.curve()
  const path = selected !== null && update.path(selected)
  return (
    <section className="follow-panel" ref={ref}>
      <h2>{update.heading}</h2>
      {curve === null && <p className="note">{update.reach}</p>}
      {curve && <Counts counts={curve.counts} nodes={curve.nodes} />}
      {curve && width > 0 && (
        <CurveChart
          curve={curve}
          nodes={curve.nodes}
          theory={null}
          label={update.reach}
          roundMs={runTimeBase(run).roundMs}
          width={width}
          height={present ? undefined : CHART_HEIGHT_PX}
          isCompact
        />
      )}
      <FalsePositives run={run} />
      {path && <p className="note">{path}</p>}
    </section>
  )
}
