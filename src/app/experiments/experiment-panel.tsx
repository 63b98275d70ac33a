/** The experiments dialog. It starts an experiment from a form, a link or a comparison of two runs. */
import { useEffect, useMemo, useState } from 'react'
import { blocksInCell } from '../../experiments/sweep/block.ts'
import { readPlan } from '../../experiments/sweep/plan.ts'
import { withoutActions } from '../../session/edit-actions.ts'
import type { Run } from '../../session/session.ts'
import { parseJson } from '../../session/share/link.ts'
import type { ParameterValue } from '../../sim/core/parameter.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { type Registry, type Scenario, withoutDefaults } from '../../sim/core/scenario.ts'
import { LOSS, steadyLoss, withLoss } from '../../sim/core/steady-loss.ts'
import { useMessages } from '../../ui/messages.ts'
import { useStore } from '../../ui/use-store.ts'
import type { ExperimentRequest } from '../../views/experiment-request.ts'
import { useRun } from '../../views/use-run.ts'
import { fillFormsFromPlan, formDiffersFromPlan, formState } from './form-state.ts'
import { planInUrl } from './links.ts'
import { measurement } from './measurement.ts'
import { SweepForm } from './sweep-form.tsx'
import { SweepResults } from './sweep-results.tsx'
import { TimeoutForm } from './timeout/timeout-form.tsx'
import { TimeoutResults } from './timeout/timeout-results.tsx'
import './experiment-panel.css'

interface Props {
  readonly run: Run
  /** A comparison to measure at once; null waits for the form. */
  readonly request: ExperimentRequest | null
}

/** Measures detection time, false positives and cost over many runs. */
export function ExperimentPanel({ run, request }: Props) {
  const { measure, timeout } = useMessages()
  const scenario = useRun(run, (state) => state.scenario)
  // Use the scenario that was on the page when the dialog opened.
  const [cluster] = useState({ scenario, registry: run.registry })
  const progress = useStore(measurement, (state) => state.progress)
  const isTimeout = progress?.plan.measure.name === 'weighing'
  const [selected, setSelected] = useState<'cluster' | 'timeout' | null>(null)
  const asksTimeout = selected === null ? isTimeout : selected === 'timeout'
  const [isInvalidLink, setInvalidLink] = useState(false)
  const typed = useStore(formState, (state) => state)
  const form = asksTimeout ? 'timeout' : 'cluster'
  const measured = progress?.plan ?? null
  // Memoised, because this parses a plan and progress arrives several times a second.
  const isOutdated = useMemo(
    () => measured !== null && formDiffersFromPlan(typed, form, measured, cluster),
    [typed, form, measured, cluster],
  )
  const Form = asksTimeout ? TimeoutForm : SweepForm
  const Results = isTimeout ? TimeoutResults : SweepResults
  useEffect(() => {
    if (request) return startComparisonExperiment(run, request)
    measurement.restore(run.registry)
    setInvalidLink(!startLinkedExperiment(run.registry))
    const { progress: measured } = measurement.get()
    if (measured) fillFormsFromPlan(measured.plan)
  }, [run, request])
  return (
    <div className="measure">
      <p className="hint">{measure.lead}</p>
      <div className="measure-kinds">
        <button
          type="button"
          className="quiet"
          aria-pressed={!asksTimeout}
          onClick={() => setSelected('cluster')}
        >
          {timeout.question}
        </button>
        <button
          type="button"
          className="quiet"
          aria-pressed={asksTimeout}
          onClick={() => setSelected('timeout')}
        >
          {timeout.heading}
        </button>
      </div>
      {isInvalidLink && (
        <p className="refused" role="alert">
          {measure.noPlan}
        </p>
      )}
      <Form cluster={cluster} start={measurement.start} />
      {isOutdated && (
        <p className="measure-old" role="status">
          {measure.old}
        </p>
      )}
      {progress && <Results progress={progress} registry={run.registry} />}
    </div>
  )
}

/** An untrusted plan may be too large for the page. The command can still run it. */
const MAX_BLOCKS = 20_000

/** Starts the plan in the URL. Returns false if it is invalid or too large. */
function startLinkedExperiment(registry: Registry): boolean {
  const text = planInUrl()
  if (text === null || text === measurement.get().progress?.text) return true
  const raw = parseJson(text)
  const plan = readPlan(raw, registry)
  if (!plan.ok || plan.value.cells.length * blocksInCell(plan.value) > MAX_BLOCKS) return false
  measurement.start(JSON.stringify(raw), plan.value)
  return true
}

const TRIALS = 100

/** Starts the experiment. If the comparison cannot be expressed as a plan, the user fills in the form. */
function startComparisonExperiment(run: Run, { change }: ExperimentRequest): void {
  const { registry, protocol } = run
  const { scenario } = run.store.get()
  const { seed, nodes, ...rest } = withoutDefaults(withoutActions(scenario, registry), registry) as Scenario
  const now = change && valueNow(change.name, scenario)
  const isSize = change?.name === 'nodes'
  const lines =
    change && now !== null && !isSize ? { lines: { name: change.name, values: [now, change.value] } } : {}
  const raw = {
    version: 1,
    measure: detectsFailures(protocol) ? 'noticing' : 'calm',
    scenario: { ...rest, actions: withLoss([], steadyLoss(scenario)) },
    across: { name: 'nodes', values: isSize ? [nodes, change.value] : [nodes] },
    ...lines,
    trials: TRIALS,
    seed,
  }
  const plan = readPlan(raw, registry)
  if (plan.ok) measurement.start(JSON.stringify(raw), plan.value)
}

/** Returns the scenario's value of a compared setting; null if it is not a single value. */
function valueNow(name: string, scenario: Scenario): ParameterValue | null {
  if (name === LOSS.name) return steadyLoss(scenario)
  if (name === 'protocol') return scenario.protocol
  return scenario.params[name] ?? null
}
