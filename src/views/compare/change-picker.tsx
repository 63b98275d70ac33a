/** Lets the user choose how the comparison run differs: one-click suggestions, or a form for any setting. */

import { useId, useMemo, useState } from 'react'
import { useRun } from '../../model/use-run.ts'
import type { RunHandle } from '../../session/session.ts'
import { LOSS } from '../../sim/core/actions/steady-loss.ts'
import {
  type NumberParameter,
  number,
  type Parameter,
  type ParameterValue,
  valueIn,
} from '../../sim/core/parameters/parameter.ts'
import { Select } from '../../ui/controls/select.tsx'
import { useMessages } from '../../ui/messages.ts'
import { NumberField } from '../fields/number-field.tsx'
import { isTickDuration, nearestTick, roundsSpec } from '../fields/rounds-input.ts'
import { inShownUnit } from '../fields/shown-units.ts'
import { compareWith } from './commands.ts'
import { formatSettingValue, nameRuns, PRESET, PROTOCOL, settingLabel, unitOf } from './describe-change.ts'
import { changesFor } from './protocol-change.ts'
import { activeParameters, suggestionsFor } from './suggestions.ts'

interface Props {
  readonly run: RunHandle
  /** Called after a difference has been selected. */
  close(): void
}

/** Offers the comparisons that apply to the run as buttons, and a form for any other. */
export function ChangePicker({ run, close }: Props) {
  const messages = useMessages()
  const { compare } = messages
  const scenario = useRun(run, (state) => state.scenario)
  const suggestions = useMemo(() => suggestionsFor(scenario, run.registry), [scenario, run])
  return (
    <section className="compare-start" aria-label={compare.try}>
      <h2>{compare.try}</h2>
      <ul>
        {suggestions.map(({ kind, difference }) => (
          <li key={kind}>
            <button type="button" onClick={() => void compareWith(run, difference).then(close)}>
              <strong>{nameRuns(difference, run, messages).there}</strong>{' '}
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
  const messages = useMessages()
  const { compare } = messages
  const scenario = useRun(run, (state) => state.scenario)
  const nodes = number('nodes', { unit: 'count', default: 0, minimum: 1, maximum: run.registry.maximumNodes })
  const parameters = [SEED, nodes, LOSS, ...activeParameters(scenario, run.registry)]
  const presets = (run.protocol.presets ?? []).length > 1 ? [PRESET] : []
  const [name, setName] = useState<string>(SEED.name)
  const [input, setInput] = useState<ParameterValue | null>(null)
  const parameter = parameters.find((one) => one.name === name)
  const choices = choicesOf(name, parameter, run)
  const suggested = parameter?.kind === 'number' ? suggestedNumber(parameter, run) : (choices[0] ?? '')
  const { ticksPerRound, roundMs } = scenario.params
  const inRounds = isTickDuration(parameter)
  const value = input ?? (inRounds ? Number(suggested) / ticksPerRound : suggested)
  const ticks = inRounds ? nearestTick(Number(value), ticksPerRound) : null
  const id = useId()
  return (
    <form
      className="compare-form"
      onSubmit={(event) => {
        event.preventDefault()
        const changes = changesFor({ name, value: ticks ?? value }, scenario, run.registry)
        void compareWith(run, { changes }).then(close)
      }}
    >
      <label htmlFor={`${id}-name`}>{compare.what}</label>
      <Select
        id={`${id}-name`}
        options={[SEED.name, PROTOCOL, ...presets, ...parameters.slice(1).map((one) => one.name)]}
        value={name}
        labelOf={(one) => settingLabel(one, messages)}
        change={(one) => {
          setName(one)
          setInput(null)
        }}
      />
      {parameter?.kind === 'number' ? (
        <NumberField
          key={name}
          aria-label={compare.value}
          spec={
            inRounds
              ? roundsSpec(parameter, scenario.params)
              : inShownUnit({ ...parameter, timeBase: scenario.params })
          }
          value={Number(value)}
          change={setInput}
        />
      ) : (
        <Select
          aria-label={compare.value}
          options={choices}
          value={value}
          labelOf={(choice) => formatSettingValue(name, choice, scenario.protocol, messages)}
          change={setInput}
        />
      )}
      <span>
        {inRounds ? messages.time.rounds : unitOf(parameter, messages)}
        {ticks !== null &&
          ticks > 0 &&
          ` = ${messages.format.exactSeconds((ticks * roundMs) / ticksPerRound)}`}
      </span>
      <button type="submit" className="prime">
        {compare.start}
      </button>
    </form>
  )
}

/** Suggests a value that differs from the current one. */
function suggestedNumber(parameter: NumberParameter, run: RunHandle): number {
  const { seed, nodes, params } = run.store.get().scenario
  const fixed: Record<string, number> = {
    seed: seed + 1,
    nodes: Math.min(parameter.maximum, 2 * nodes),
    loss: 10,
  }
  return fixed[parameter.name] ?? Math.max(parameter.minimum, Math.round(valueIn(params, parameter) / 2))
}

/** Returns the other values of a setting that is not a number. */
function choicesOf(
  name: string,
  parameter: Parameter | undefined,
  run: RunHandle,
): readonly ParameterValue[] {
  const { protocol, params } = run.store.get().scenario
  if (name === PROTOCOL)
    return run.registry.protocols.map((one) => one.name).filter((one) => one !== protocol)
  if (name === PRESET) return (run.protocol.presets ?? []).map((one) => one.name)
  return parameter?.kind === 'choice'
    ? parameter.choices.filter((one) => one !== params[name])
    : [!params[name]]
}
