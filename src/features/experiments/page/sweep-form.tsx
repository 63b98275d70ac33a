/** The form in which a plan is changed. */

import { useMemo, useState } from 'react'
import { typedRangeOf } from '../../../app/playground/settings/parameter-field.tsx'
import { SEED, timeBaseIn } from '../../../app/playground/settings/settings-draft.ts'
import { protocolName } from '../../../locales/label.ts'
import { formatSettingValue } from '../../../model/race/describe-change.ts'
import type { ParameterValue } from '../../../sim/core/parameters/parameter.ts'
import type { Registry } from '../../../sim/core/scenario.ts'
import { useMessages } from '../../../ui/messages.ts'
import { NumberListField } from '../../../views/fields/number-field.tsx'
import { inShownUnit } from '../../../views/fields/shown-units.ts'
import { measureIn } from '../messages/measure.ts'
import { CLUSTER } from '../sweep/axes.ts'
import {
  type Axis,
  DEFAULT_PLAN_SEED,
  DEFAULT_TRIALS,
  planText,
  readPlan,
  type SweepPlan,
} from '../sweep/plan.ts'
import { axisLabel } from './axis-labels.ts'
import { ClusterFields } from './cluster-fields.tsx'
import { describeUnsuited } from './describe-unsuited.ts'
import { Labelled, LabelledNumber, LabelledSelect } from './form-fields.tsx'
import { fitsPage } from './measurement.ts'
import {
  choicesOf,
  type DraftContext,
  draftContextOf,
  measureOf,
  offeredAxes,
  offeredMeasures,
  parameterNamed,
  suggestAxis,
  withMeasure,
} from './plan-choices.ts'
import {
  type AxisKey,
  axesOf,
  clusterNamesOf,
  type PageCluster,
  type PlanDraft,
  planOfDraft,
  varies,
  withAxis,
} from './plan-draft.ts'

export interface PlanFormProps {
  readonly cluster: PageCluster
  start(text: string, plan: SweepPlan): void
}

interface Props extends Pick<PlanFormProps, 'start'>, Pick<DraftContext, 'draft' | 'original'> {
  readonly registry: Registry
  change(draft: PlanDraft): void
}

const TRIALS = [20, 100, 400, 1000]

/** The form for a plan: its clusters, its measure, its axes and the number of trials. */
export function SweepForm({ draft, original, registry, change, start }: Props) {
  const t = useMessages()
  const measure = measureIn(t)
  const context = useMemo(() => draftContextOf(draft, original, registry), [draft, original, registry])
  const [refused, setRefused] = useState<PlanDraft | null>(null)
  /** Returns the plan, or why it cannot be measured. */
  const check = (): SweepPlan | string => {
    if (axesOf(draft).some(({ values }) => values.length === 0 || new Set(values).size < values.length))
      return measure.wrongValues
    const plan = readPlan(planOfDraft(draft), registry)
    if (!plan.ok) return t.errors[plan.error.code](plan.error.values)
    return fitsPage(plan.value) ? plan.value : measure.planTooLarge
  }
  const error = refused === draft && check()
  const chosen = measureOf(draft)
  const unsuited =
    chosen &&
    describeUnsuited(
      chosen,
      context.cells.map(({ protocol }) => protocol),
      t,
    )
  const trials = draft.trials ?? DEFAULT_TRIALS
  return (
    <form
      className="measure-plan"
      // The browser could not point to an invalid field among the collapsed settings.
      noValidate
      onSubmit={(event) => {
        event.preventDefault()
        // A field knows better than the plan's reader what is wrong with its text.
        const invalid = event.currentTarget.querySelector<HTMLInputElement>('input:invalid')
        if (invalid) {
          invalid.closest('details')?.toggleAttribute('open', true)
          invalid.focus()
          return
        }
        const plan = check()
        if (typeof plan === 'string') setRefused(draft)
        else start(planText(planOfDraft(draft)), plan)
      }}
    >
      {clusterNamesOf(draft).map((name, index) => (
        <ClusterFields
          // biome-ignore lint/suspicious/noArrayIndexKey: a new protocol renames a cluster, whose select must keep the focus.
          key={index}
          draft={draft}
          original={original}
          name={name}
          registry={registry}
          change={change}
        />
      ))}
      <div className="measure-form">
        <LabelledSelect
          label={measure.what}
          options={offeredMeasures(context)}
          value={draft.measure}
          labelOf={(name) => measure.names[name] ?? name}
          change={(name) => change(withMeasure(context, name))}
        />
        <p className="hint measure-about">
          {measure.about[draft.measure]} {unsuited && <b>{unsuited}</b>}
        </p>
        <AxisFields context={context} axisKey="across" change={change} />
        <AxisFields context={context} axisKey="lines" change={change} />
        <LabelledSelect
          label={measure.trials}
          options={[...new Set([...TRIALS, trials, original.trials ?? trials])].sort((a, b) => a - b)}
          value={trials}
          labelOf={t.format.number}
          change={(count) => change({ ...draft, trials: count })}
        />
        {!varies(draft, SEED.name) && (
          <LabelledNumber
            label={axisLabel(SEED.name, t)}
            spec={SEED}
            keptAs="plan seed"
            value={draft.seed ?? DEFAULT_PLAN_SEED}
            change={(seed) => change({ ...draft, seed })}
          />
        )}
        <button type="submit" className="prime">
          {measure.start}
        </button>
        {typeof error === 'string' && (
          <p className="refused" role="alert">
            {error}
          </p>
        )}
      </div>
    </form>
  )
}

interface AxisProps {
  readonly context: DraftContext
  readonly axisKey: AxisKey
  change(draft: PlanDraft): void
}

/** The setting that an axis varies, and its values. */
function AxisFields({ context, axisKey, change }: AxisProps) {
  const t = useMessages()
  const { draft, registry } = context
  const axis = draft[axisKey]
  const choose = (name: string): void =>
    change(withAxis(draft, axisKey, name === '' ? undefined : suggestAxis(context, axisKey, name), registry))
  return (
    <div className="measure-axis">
      <LabelledSelect
        label={measureIn(t)[axisKey]}
        options={[...(axisKey === 'lines' ? [''] : []), ...offeredAxes(context, axisKey)]}
        value={axis?.name ?? ''}
        labelOf={(name) => (name === '' ? measureIn(t).oneLine : axisLabel(name, t))}
        change={choose}
      />
      {axis && (
        <Values
          key={axis.name}
          context={context}
          axis={axis}
          change={(values) => change({ ...draft, [axisKey]: { ...axis, values } })}
        />
      )}
    </div>
  )
}

interface ValuesProps {
  readonly context: DraftContext
  readonly axis: Axis
  change(values: readonly ParameterValue[]): void
}

/** A list of numbers to type, or a box to tick for each choice. */
function Values({ context, axis, change }: ValuesProps) {
  const t = useMessages()
  const { name, values } = axis
  const [cell] = context.cells
  const choices = choicesOf(context, axis)
  if (choices === null) {
    const parameter = parameterNamed(context, name)
    const spec =
      parameter?.kind === 'number'
        ? { ...typedRangeOf(parameter), timeBase: timeBaseIn(cell?.params ?? {}) }
        : {}
    return (
      <Labelled label={measureIn(t).values}>
        {(id) => (
          <NumberListField
            id={id}
            spec={inShownUnit(spec)}
            keptAs={`plan values ${name}`}
            value={values.join(' ')}
            change={(typed) => change(typed.split(' ').filter(Boolean).map(Number))}
          />
        )}
      </Labelled>
    )
  }
  return (
    <fieldset className="measure-values" aria-label={measureIn(t).values}>
      {choices.map((choice) => (
        <label key={String(choice)} className="toggle">
          <input
            type="checkbox"
            checked={values.includes(choice)}
            onChange={({ target }) =>
              change(target.checked ? [...values, choice] : values.filter((one) => one !== choice))
            }
          />
          {name === CLUSTER
            ? protocolName(t.protocolNames, String(choice))
            : formatSettingValue(name, choice, cell?.protocol.name ?? '', t)}
        </label>
      ))}
    </fieldset>
  )
}
