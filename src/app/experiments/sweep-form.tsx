/** The form that defines a sweep. */

import { type ReactNode, useId, useState } from 'react'
import { planText, readPlan, type SweepPlan } from '../../experiments/sweep/plan.ts'
import type { NumberSpec } from '../../sim/core/input/number-text.ts'
import type { InputError } from '../../sim/core/result.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useMessages } from '../../ui/messages.ts'
import { NumberListField } from '../../views/fields/number-field.tsx'
import { inShownUnit } from '../../views/fields/shown-units.ts'
import { usePage } from '../page.ts'
import { axisLabel } from './axis-labels.ts'
import {
  applicableMeasures,
  defaultPlanDraft,
  draftFitsCluster,
  measuredScenario,
  nonParameterAxes,
  type PageCluster,
  type PlanDraft,
  planOfDraft,
  suggestAxisValues,
  sweepAxesOf,
} from './plan-draft.ts'

export interface PlanFormProps {
  readonly cluster: PageCluster
  start(text: string, plan: SweepPlan): void
}

const TRIALS = [20, 100, 400, 1000]

/** The form for a sweep: the measure, the axes and the number of trials. */
export function SweepForm({ cluster, start }: PlanFormProps) {
  const page = usePage()
  const t = useMessages()
  const { measure } = t
  const axes = sweepAxesOf(cluster)
  const measures = applicableMeasures(cluster)
  const typed = useStore(page.forms, ({ draft }) => draft)
  const draft = typed !== null && draftFitsCluster(typed, cluster) ? typed : defaultPlanDraft(cluster)
  const [error, setError] = useState<InputError | 'wrong-values' | null>(null)
  const change = (part: Partial<PlanDraft>): void => {
    setError(null)
    page.forms.set({ draft: { ...draft, ...part } })
  }
  const firstOf = (name: string): string => {
    const parameter = axes.find((one) => one.name === name)
    return parameter ? suggestAxisValues(parameter, cluster) : ''
  }
  const isNumeric = (name: string): boolean => axes.find((one) => one.name === name)?.kind === 'number'
  const specOf = (name: string): NumberSpec => {
    const parameter = axes.find((one) => one.name === name)
    return parameter?.kind === 'number' ? { ...parameter, timeBase: cluster.scenario.params } : {}
  }
  const nameOf = (name: string): string => axisLabel(name, t)
  const [set, raised] = [cluster.scenario, measuredScenario(draft, cluster)].map(
    ({ params }) => params.tFailMs,
  )
  return (
    <form
      className="measure-form"
      onSubmit={(event) => {
        event.preventDefault()
        const raw = planOfDraft(draft, cluster)
        const plan = raw && readPlan(raw, cluster.registry)
        if (raw && plan?.ok) start(planText(raw), plan.value)
        else setError(plan?.ok === false ? plan.error : 'wrong-values')
      }}
    >
      <LabelledSelect label={measure.what} value={draft.measure} change={(name) => change({ measure: name })}>
        {measures.map(({ name }) => (
          <option key={name} value={name}>
            {measure.names[name]}
          </option>
        ))}
      </LabelledSelect>
      <LabelledSelect
        label={measure.across}
        value={draft.across}
        change={(across) => change({ across, acrossValues: firstOf(across) })}
      >
        {axes
          .filter(({ kind }) => kind === 'number')
          .map(({ name }) => (
            <option key={name} value={name}>
              {nameOf(name)}
            </option>
          ))}
      </LabelledSelect>
      <Values
        spec={specOf(draft.across)}
        typed={draft.acrossValues}
        change={(acrossValues) => change({ acrossValues })}
      />
      <LabelledSelect
        label={measure.lines}
        value={draft.lines}
        change={(lines) => change({ lines, lineValues: firstOf(lines) })}
      >
        <option value="">{measure.oneLine}</option>
        {[...nonParameterAxes(cluster), ...axes.map(({ name }) => name)]
          .filter((name) => name !== draft.across)
          .map((name) => (
            <option key={name} value={name}>
              {nameOf(name)}
            </option>
          ))}
      </LabelledSelect>
      {isNumeric(draft.lines) && (
        <Values
          spec={specOf(draft.lines)}
          typed={draft.lineValues}
          change={(lineValues) => change({ lineValues })}
        />
      )}
      <LabelledSelect
        label={measure.trials}
        value={String(draft.trials)}
        change={(trials) => change({ trials: Number(trials) })}
      >
        {[...new Set([...TRIALS, draft.trials])].map((count) => (
          <option key={count} value={count}>
            {t.format.number(count)}
          </option>
        ))}
      </LabelledSelect>
      <button type="submit" className="prime">
        {measure.start}
      </button>
      {error && (
        <p className="refused" role="alert">
          {error === 'wrong-values' ? measure.wrongValues : t.errors[error.code](error.values)}
        </p>
      )}
      <p className="hint">
        {measure.about[draft.measure]} {measure.rows} {cluster.scenario.actions.length > 0 && measure.leftOut}{' '}
        {raised !== set && measure.patient(Number(raised), Number(set))}
      </p>
    </form>
  )
}

interface ChoiceProps {
  readonly label: string
  readonly value: string
  readonly children: ReactNode
  change(value: string): void
}

/** A labelled select. */
export function LabelledSelect({ label, value, children, change }: ChoiceProps) {
  const id = useId()
  return (
    <div>
      <label htmlFor={id}>{label}</label>
      <select id={id} value={value} onChange={(event) => change(event.target.value)}>
        {children}
      </select>
    </div>
  )
}

interface ValuesProps {
  readonly spec: NumberSpec
  readonly typed: string
  change(typed: string): void
}

function Values({ spec, typed, change }: ValuesProps) {
  const { measure } = useMessages()
  const id = useId()
  return (
    <div>
      <label htmlFor={id}>{measure.values}</label>
      <NumberListField id={id} spec={inShownUnit(spec)} value={typed} change={change} />
    </div>
  )
}
