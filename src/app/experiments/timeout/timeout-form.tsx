/** The form for comparing timeouts of real systems. */
import { useId, useState } from 'react'
import { readPlan, type SweepPlan } from '../../../experiments/sweep/plan.ts'
import { useMessages } from '../../../ui/messages.ts'
import { useStore } from '../../../ui/use-store.ts'
import { formState } from '../form-state.ts'
import type { PageCluster } from '../plan-draft.ts'
import { SYSTEMS } from './systems.ts'
import { DEFAULT_TIMEOUT_QUESTION, type TimeoutQuestion, timeoutPlanOf } from './timeout-plan.ts'

interface Props {
  readonly cluster: PageCluster
  start(text: string, plan: SweepPlan): void
}

type Numbers = Omit<TimeoutQuestion, 'systems'>

const MAXIMA: Readonly<Record<keyof Numbers, number>> = {
  nodes: 512,
  loss: 90,
  latencyMs: 10_000,
  regionMs: 10_000,
  pauseMs: 60_000,
  trials: 1000,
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
      {(Object.keys(MAXIMA) as (keyof Numbers)[]).map((name) => (
        <NumberField
          key={name}
          label={timeout.fields[name]}
          value={question[name]}
          minimum={name === 'nodes' ? 4 : name === 'trials' ? 1 : 0}
          maximum={MAXIMA[name]}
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

interface NumberFieldProps {
  readonly label: string
  readonly value: number
  readonly minimum: number
  readonly maximum: number
  change(value: number): void
}

/** A labelled integer input, validated by the browser. */
export function NumberField({ label, value, minimum, maximum, change }: NumberFieldProps) {
  const id = useId()
  return (
    <div>
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        type="number"
        required
        min={minimum}
        max={maximum}
        value={Number.isNaN(value) ? '' : value}
        onChange={(event) => change(event.target.valueAsNumber)}
      />
    </div>
  )
}
