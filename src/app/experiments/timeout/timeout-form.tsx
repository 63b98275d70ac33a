/** The form for comparing timeouts of real systems. */
import { useId, useState } from 'react'
import { readPlan, type SweepPlan } from '../../../experiments/sweep/plan.ts'
import type { NumberSpec } from '../../../sim/core/number-text.ts'
import { useMessages } from '../../../ui/messages.ts'
import { useStore } from '../../../ui/use-store.ts'
import { NumberField } from '../../../views/number-field.tsx'
import { formState } from '../form-state.ts'
import type { PageCluster } from '../plan-draft.ts'
import { SYSTEMS } from './systems.ts'
import { DEFAULT_TIMEOUT_QUESTION, type TimeoutQuestion, timeoutPlanOf } from './timeout-plan.ts'

interface Props {
  readonly cluster: PageCluster
  start(text: string, plan: SweepPlan): void
}

type Numbers = Omit<TimeoutQuestion, 'systems'>

const SPECS: Readonly<Record<keyof Numbers, NumberSpec>> = {
  nodes: { minimum: 4, maximum: 512 },
  loss: { unit: 'percent', minimum: 0, maximum: 90 },
  latencyMs: { unit: 'ms', minimum: 0, maximum: 10_000 },
  regionMs: { unit: 'ms', minimum: 0, maximum: 10_000 },
  pauseMs: { unit: 'ms', minimum: 0, maximum: 60_000 },
  trials: { minimum: 1, maximum: 1000 },
}

/** Asks for the cluster's size, loss, latency and longest process pause. */
export function TimeoutForm({ cluster, start }: Props) {
  const { measure, timeout } = useMessages()
  const question = useStore(formState, (typed) => typed.question) ?? DEFAULT_TIMEOUT_QUESTION
  const [isInvalid, setInvalid] = useState(false)
  const change = (part: Partial<TimeoutQuestion>): void => {
    setInvalid(false)
    formState.set({ question: { ...question, ...part } })
  }
  const toggle = (name: string): void => {
    const others = question.systems.filter((one) => one !== name)
    change({ systems: others.length < question.systems.length ? others : [...others, name] })
  }
  return (
    <form
      className="measure-form"
      onSubmit={(event) => {
        event.preventDefault()
        const raw = timeoutPlanOf(question)
        const plan = readPlan(raw, cluster.registry)
        if (plan.ok) start(JSON.stringify(raw), plan.value)
        else setInvalid(true)
      }}
    >
      <fieldset className="timeout-systems">
        <legend>{timeout.systems}</legend>
        {SYSTEMS.map(({ name }) => (
          <label key={name} className="toggle">
            <input type="checkbox" checked={question.systems.includes(name)} onChange={() => toggle(name)} />
            {name}
          </label>
        ))}
      </fieldset>
      {(Object.keys(SPECS) as (keyof Numbers)[]).map((name) => (
        <LabelledNumber
          key={name}
          label={timeout.fields[name]}
          value={question[name]}
          spec={SPECS[name]}
          change={(value) => change({ [name]: value })}
        />
      ))}
      <button type="submit" className="prime">
        {measure.start}
      </button>
      {isInvalid && (
        <p className="refused" role="alert">
          {timeout.wrong}
        </p>
      )}
      <p className="hint">{timeout.about}</p>
    </form>
  )
}

interface LabelledNumberProps {
  readonly label: string
  readonly value: number
  readonly spec: NumberSpec
  change(value: number): void
}

/** A number field under its label. */
export function LabelledNumber({ label, value, spec, change }: LabelledNumberProps) {
  const id = useId()
  return (
    <div>
      <label htmlFor={id}>{label}</label>
      <NumberField id={id} spec={spec} value={value} change={change} />
    </div>
  )
}
