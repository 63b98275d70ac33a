/** The chart of the accrual failure detector's φ in a node's panel. */
import './phi-curve.css'
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import type { PhiRules } from '../../sim/core/phi.ts'
import { useMessages } from '../../ui/messages.ts'
import { useWidth } from '../../ui/use-width.ts'
import { useRefresh } from '../use-refresh.ts'
import { useRun } from '../use-run.ts'
import { phiDuring, phiRules, silencesIn } from './phi.ts'
import { phiPath } from './phi-path.ts'

interface Props {
  readonly run: Run
  readonly node: number
}

const HEIGHT = 84
const ROUNDS = 48
/** The top of the y axis, as a multiple of the threshold. */
const HEADROOM = 1.4
const MARGIN = { top: 4, bottom: 4, right: 26 }
const CURVE_HEIGHT = HEIGHT - MARGIN.top - MARGIN.bottom

/** Shows how strongly the other nodes suspect a node, for protocols that use φ. */
export function PhiPanel({ run, node }: Props) {
  const { params } = useRun(run, (state) => state.scenario)
  const rules = phiRules(run.protocol, params)
  return rules && <PhiCurve run={run} node={node} rules={rules} />
}

/** Draws one curve per observer over the recent rounds. */
function PhiCurve({ run, node, rules }: Props & { readonly rules: PhiRules }) {
  useRefresh(run)
  const words = useMessages()
  const [ref, width] = useWidth<HTMLDivElement>()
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
  const x = (tick: number): number =>
    ((tick - fromTick) / (ROUNDS * trace.ticksPerRound)) * Math.max(0, width - MARGIN.right)
  const y = (phi: number): number =>
    HEIGHT - MARGIN.bottom - Math.min(1, phi / (HEADROOM * rules.threshold)) * CURVE_HEIGHT
  const bound = y(rules.threshold)
  return (
    <section className="phi-curve">
      <h3>{words.phi.heading(node)}</h3>
      <p className="note figure">
        {words.phi.summary(formatPhi(highest, words), rules.threshold, reached, observers.length)}
      </p>
      <div ref={ref}>
        <svg width={width} height={HEIGHT} aria-hidden="true">
          <line className="ground" x1={0} x2={width - MARGIN.right} y1={y(0)} y2={y(0)} />
          {observers.map(({ observer, silences, phi }) => (
            <path
              key={observer}
              className={phi !== null && phi >= rules.threshold ? 'reached' : undefined}
              d={phiPath(silences, fromTick, frame.tick, rules, run.schedule.monotonicOf(observer), { x, y })}
            />
          ))}
          <line className="bound" x1={0} x2={width - MARGIN.right} y1={bound} y2={bound} />
          <text x={width} y={bound + 4}>
            {words.format.number(rules.threshold)}
          </text>
        </svg>
      </div>
    </section>
  )
}

/** Formats φ with one decimal place. */
function formatPhi(phi: number | null, { format, members }: Messages): string {
  if (phi === null) return members.none
  return phi === Number.POSITIVE_INFINITY ? '∞' : format.tenths(phi)
}
