/** The chart of the accrual failure detector's φ in a node's panel. */
import './phi-curve.css'
import type { Messages } from '../../locales/index.ts'
import type { PhiRules } from '../../sim/core/phi.ts'
import { Chart } from '../../ui/chart/chart.tsx'
import { useMessages } from '../../ui/messages.ts'
import { useWidth } from '../../ui/use-width.ts'
import { type NodeProps, useRun } from '../use-run.ts'
import { phiPath } from './phi-path.ts'
import { phiDuring, phiRules, silencesIn } from './phi-values.ts'

const HEIGHT_PX = 96
const ROUNDS = 48
/** The top of the y axis, as a multiple of the threshold. */
const HEADROOM = 1.4

/** Shows how strongly the other nodes suspect a node, for protocols that use φ. */
export function PhiPanel({ run, node }: NodeProps) {
  const { params } = useRun(run, (state) => state.scenario)
  const rules = phiRules(params)
  return rules && <PhiCurve run={run} node={node} rules={rules} />
}

/** Draws one curve per observer over the recent rounds. */
function PhiCurve({ run, node, rules }: NodeProps & { readonly rules: PhiRules }) {
  const t = useMessages()
  const [ref, width] = useWidth<HTMLElement>()
  const { frame, trace } = run
  const fromTick = Math.max(0, frame.tick - ROUNDS * trace.ticksPerRound)
  const from = Math.floor(fromTick / trace.ticksPerRound)
  const to = Math.ceil(frame.tick / trace.ticksPerRound)
  const observers = [...silencesIn(frame, trace, { from, to }, node)].map(([observer, silences]) => {
    const last = silences[silences.length - 1]
    return {
      observer,
      silences,
      phi: last ? phiDuring(last, frame.tick, rules, run.schedule.monotonicOf(observer)) : null,
    }
  })
  const reached = observers.filter(({ phi }) => phi !== null && phi >= rules.threshold).length
  const highest = Math.max(...observers.map(({ phi }) => phi ?? 0), 0)
  const summary = t.phi.summary(formatPhi(highest, t), rules.threshold, reached, observers.length)
  return (
    <section className="phi-curve" ref={ref}>
      <h3>{t.phi.heading(node)}</h3>
      <p className="note figure">{summary}</p>
      <Chart
        width={width}
        height={HEIGHT_PX}
        label={t.phi.heading(node)}
        x={{ domain: [fromTick, fromTick + ROUNDS * trace.ticksPerRound], ticks: [] }}
        y={{ domain: [0, HEADROOM * rules.threshold], ticks: [0, rules.threshold] }}
        series={[]}
      >
        {/* The curves have gaps and are sampled per pixel, so they are not series. */}
        {(layout) =>
          observers.map(({ observer, silences, phi }) => (
            <path
              key={observer}
              className={phi !== null && phi >= rules.threshold ? 'reached' : undefined}
              d={phiPath(silences, fromTick, frame.tick, rules, run.schedule.monotonicOf(observer), layout)}
            />
          ))
        }
      </Chart>
    </section>
  )
}

/** Formats φ with one decimal place. */
function formatPhi(phi: number | null, { format, members }: Messages): string {
  if (phi === null) return members.none
  return phi === Number.POSITIVE_INFINITY ? '∞' : format.tenths(phi)
}
