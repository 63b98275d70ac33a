import './measure-panel.css'
import { useEffect, useMemo, useState } from 'react'
import type { Run } from '../../run/run.ts'
import { useStore } from '../../ui/use-store.ts'
import { useMessages } from '../../ui/words.ts'
import type { ExperimentRequest } from '../../views/measure-wish.ts'
import { useRun } from '../../views/use-run.ts'
import { fillFormsFromPlan, formDiffersFromPlan, formState } from './inputs.ts'
import { SweepForm } from './measure-form.tsx'
import { startLinkedExperiment } from './measure-linked.ts'
import { SweepResults } from './measure-results.tsx'
import { startComparisonExperiment } from './measure-wished.ts'
import { measurement } from './measurement.ts'
import { TimeoutForm } from './timeout/timeout-form.tsx'
import { TimeoutResults } from './timeout/timeout-results.tsx'

interface Props {
  readonly run: Run
  /** A comparison to measure at once; null waits for the form. */
  readonly wish: ExperimentRequest | null
}

/** Measures detection time, false positives and cost over many runs. */
export function ExperimentPanel({ run, wish }: Props) {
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
    if (wish) return startComparisonExperiment(run, wish)
    measurement.restore(run.registry)
    setInvalidLink(!startLinkedExperiment(run.registry))
    const { progress: measured } = measurement.get()
    if (measured) fillFormsFromPlan(measured.plan)
  }, [run, wish])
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
