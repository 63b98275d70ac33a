import { useId, useState } from 'react'
import { parametersOf } from '../../core/cluster-parameters.ts'
import { number, type Parameter, type ParameterValue, valueIn } from '../../core/parameter.ts'
import { LOSS } from '../../core/steady-loss.ts'
import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { formatRounds, isTickDuration, parseRounds } from '../rounds-input.ts'
import { useRun } from '../use-run.ts'
import { compareWith } from './begin.ts'
import { MAX_COMPARED_NODES } from './twin-keeper.ts'
import { formatSettingValue, PRESET, PROTOCOL, settingLabel, unitOf } from './value-words.ts'

interface ChangeFormProps {
  readonly run: Run
  /** Called after the form is submitted. */
  close(): void
}

const SEED = number('seed', { unit: 'count', default: 0, minimum: 0, maximum: 4294967295 })
const NODES = number('nodes', { unit: 'count', default: 0, minimum: 1, maximum: MAX_COMPARED_NODES })

/** The form that selects the one setting to change in the twin. */
export function ChangeForm({ run, close }: ChangeFormProps) {
  const words = useMessages()
  const { compare } = words
  const scenario = useRun(run, (state) => state.scenario)
  const parameters = [
    SEED,
    NODES,
    LOSS,
    ...parametersOf(run.protocol).filter(({ applies }) => applies?.(scenario.params) ?? true),
  ]
  const presets = (run.protocol.presets ?? []).length > 1 ? [PRESET] : []
  const [name, setName] = useState<string>(SEED.name)
  const [input, setInput] = useState<string | null>(null)
  const parameter = parameters.find((one) => one.name === name)
  const suggested = suggestedValue(name, parameter, run)
  const { ticksPerRound, roundMs } = scenario.params
  const inRounds = isTickDuration(parameter)
  const value = input ?? (inRounds ? formatRounds(Number(suggested), ticksPerRound) : String(suggested ?? ''))
  const ticks = inRounds ? parseRounds(value, ticksPerRound) : null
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
        <input
          type="number"
          step={inRounds ? 'any' : undefined}
          aria-label={compare.value}
          value={value}
          onChange={(event) => setInput(event.target.value)}
        />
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
  if (name === NODES.name) return Math.min(MAX_COMPARED_NODES, scenario.nodes * 2)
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
  if (typeof suggested === 'number') return input.trim() === '' ? Number.NaN : Number(input)
  return input === 'true' ? true : input === 'false' ? false : input
}
