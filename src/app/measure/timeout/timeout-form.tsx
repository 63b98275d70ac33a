import { useId, useState } from 'react'
import { readPlan, type SweepPlan } from '../../../lab/sweep/plan.ts'
import { useStore } from '../../../ui/use-store.ts'
import { useLaterWords } from '../../../ui/words.ts'
import type { PageCluster } from '../draft.ts'
import { inputs } from '../inputs.ts'
import { planOf, type TimeoutQuestion } from './question.ts'
import { SYSTEMS } from './systems.ts'

interface Props {
  readonly cluster: PageCluster
  start(text: string, plan: SweepPlan): void
}

type Numbers = Omit<TimeoutQuestion, 'systems'>

const MOST: Readonly<Record<keyof Numbers, number>> = {
  nodes: 512,
  loss: 90,
  latencyMs: 10_000,
  regionMs: 10_000,
  pauseMs: 60_000,
  trials: 1000,
}
const FIRST: TimeoutQuestion = {
  nodes: 32,
  loss: 2,
  latencyMs: 1,
  regionMs: 0,
  pauseMs: 5000,
  trials: 20,
  systems: ['Consul LAN', 'Consul WAN'],
}

/** What an operator knows: how many nodes there are, what the network does to messages, and for how long a process stands. */
export function TimeoutForm({ cluster, start }: Props) {
  const { measure, timeout } = useLaterWords()
  const question = useStore(inputs, (typed) => typed.question) ?? FIRST
  const [isWrong, setWrong] = useState(false)
  const change = (part: Partial<TimeoutQuestion>): void => {
    setWrong(false)
    inputs.set({ question: { ...question, ...part } })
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
        const raw = planOf(question)
        const plan = readPlan(raw, cluster.registry)
        if (plan.ok) start(JSON.stringify(raw), plan.value)
        else setWrong(true)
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
      {(Object.keys(MOST) as (keyof Numbers)[]).map((name) => (
        <NumberField
          key={name}
          label={timeout.fields[name]}
          value={question[name]}
          minimum={name === 'nodes' ? 4 : name === 'trials' ? 1 : 0}
          maximum={MOST[name]}
          change={(value) => change({ [name]: value })}
        />
      ))}
      <button type="submit" className="prime">
        {measure.start}
      </button>
      {isWrong && (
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

/** A whole number under its name; the browser says what is wrong with one that cannot be. */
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
