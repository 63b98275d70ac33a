/** Lets the user choose how the comparison run differs: one-click suggestions, or a form for any setting. */

import { useId, useMemo, useState } from 'react'
import type { Run } from '../../session/session.ts'
import { number, type Parameter, type ParameterValue, valueIn } from '../../sim/core/parameter.ts'
import { LOSS } from '../../sim/core/steady-loss.ts'
import { useMessages } from '../../ui/messages.ts'
import { NumberField } from '../number-field.tsx'
import { isTickDuration, nearestTick, roundsSpec } from '../rounds-input.ts'
import { useRun } from '../use-run.ts'
import { compareWith } from './commands.ts'
import {
  describeDifference,
  formatSettingValue,
  PRESET,
  PROTOCOL,
  settingLabel,
  unitOf,
} from './describe-change.ts'
import { activeParameters, suggestionsFor } from './suggestions.ts'

interface Props {
  readonly run: Run
  /** Called after a difference has been selected. */
  close(): void
}

/** Offers the comparisons that apply to the run as buttons, and a form for any other. */
export function ChangePicker({ run, close }: Props) {
  const words = useMessages()
  const { compare } = words
  const scenario = useRun(run, (state) => state.scenario)
  const suggestions = useMemo(() => suggestionsFor(scenario, run.registry), [scenario, run])
  return (
    <section className="compare-start" aria-label={compare.try}>
      <h2>{compare.try}</h2>
      <ul>
        {suggestions.map(({ kind, difference }) => (
          <li key={kind}>
            <button type="button" onClick={() => void compareWith(run, difference).then(close)}>
              <strong>{describeDifference(difference, run, words)}</strong>{' '}
              <span className="note">{compare.questions[kind]}</span>
            </button>
          </li>
        ))}
      </ul>
      <details>
        <summary>{compare.custom}</summary>
        <ChangeForm run={run} close={close} />
      </details>
    </section>
  )
}

const SEED = number('seed', { unit: 'count', default: 0, minimum: 0, maximum: 4294967295 })

/** The form that selects the one setting to change in the comparison run. */
function ChangeForm({ run, close }: Props) {
  const words = useMessages()
  const { compare } = words
  const scenario = useRun(run, (state) => state.scenario)
  const nodes = number('nodes', { unit: 'count', default: 0, minimum: 1, maximum: run.registry.maximumNodes })
  const parameters = [SEED, nodes, LOSS, ...activeParameters(scenario, run.registry)]
  const presets = (run.protocol.presets ?? []).length > 1 ? [PRESET] : []
  const [name, setName] = useState<string>(SEED.name)
  const [input, setInput] = useState<string | null>(null)
  const parameter = parameters.find((one) => one.name === name)
  const suggested = suggestedValue(name, parameter, run)
  const { ticksPerRound, roundMs } = scenario.params
  const inRounds = isTickDuration(parameter)
  const value = input ?? String(inRounds ? Number(suggested) / ticksPerRound : (suggested ?? ''))
  const ticks = inRounds ? nearestTick(Number(value), ticksPerRound) : null
  const choices = choicesOf(name, parameter, run)
  const id = useId()
  return (
    <form
      className="compare-form"
      onSubmit={(event) => {
        event.preventDefault()
        void compareWith(run, { changes: [{ name, value: ticks ?? parseInput(value, suggested) }] })
        close()
      }}
    >
      <label htmlFor={`${id}-name`}>{compare.what}</label>
      <select
        id={`${id}-name`}
        value={name}
        onChange={(event) => {
          setName(event.target.value)
          setInput(null)
        }}
      >
        {[SEED.name, PROTOCOL, ...presets, ...parameters.slice(1).map((one) => one.name)].map((one) => (
          <option key={one} value={one}>
            {settingLabel(one, words)}
          </option>
        ))}
      </select>
      {choices ? (
        <select aria-label={compare.value} value={value} onChange={(event) => setInput(event.target.value)}>
          {choices.map((choice) => (
            <option key={choice} value={choice}>
              {formatSettingValue(name, parseInput(choice, suggested), scenario.protocol, words)}
            </option>
          ))}
        </select>
      ) : (
        parameter?.kind === 'number' && (
          <NumberField
            key={name}
            aria-label={compare.value}
            spec={
              isTickDuration(parameter)
                ? roundsSpec(parameter, scenario.params)
                : { ...parameter, timeBase: scenario.params }
            }
            value={Number(value)}
            change={(next) => setInput(String(next))}
          />
        )
      )}
      <span>
        {inRounds ? words.time.rounds : unitOf(parameter, words)}
        {ticks !== null && ticks > 0 && ` = ${words.format.exactSeconds((ticks * roundMs) / ticksPerRound)}`}
      </span>
      <button type="submit" className="prime">
        {compare.start}
      </button>
    </form>
  )
}

/** Suggests a value that differs from the current one. */
function suggestedValue(name: string, parameter: Parameter | undefined, run: Run): ParameterValue | null {
  const { scenario } = run.store.get()
  if (name === SEED.name) return scenario.seed + 1
  if (name === 'nodes') return Math.min(run.registry.maximumNodes, scenario.nodes * 2)
  if (name === LOSS.name) return 10
  if (parameter?.kind !== 'number') return choicesOf(name, parameter, run)?.[0] ?? null
  return Math.max(parameter.minimum, Math.round(valueIn(scenario.params, parameter) / 2))
}

/** Returns the alternative values of a non-numeric setting, or null for a numeric one. */
function choicesOf(name: string, parameter: Parameter | undefined, run: Run): readonly string[] | null {
  const { scenario } = run.store.get()
  if (name === PROTOCOL)
    return run.registry.protocols.map((one) => one.name).filter((one) => one !== scenario.protocol)
  if (name === PRESET) return (run.protocol.presets ?? []).map((one) => one.name)
  if (parameter?.kind === 'choice')
    return parameter.choices.filter((one) => one !== scenario.params[parameter.name])
  if (parameter?.kind === 'switch') return [String(scenario.params[parameter.name] !== true)]
  return null
}

/** Parses the input as the same type as the suggested value. */
function parseInput(input: string, suggested: ParameterValue | null): ParameterValue {
  if (typeof suggested === 'number') return Number(input)
  return input === 'true' ? true : input === 'false' ? false : input
}
