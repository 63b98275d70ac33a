/** The chooser of a comparison: one-click questions, or a form for any setting. */

import { type RefObject, useEffect, useId, useMemo, useRef, useState } from 'react'
import { comparisonManagerOf } from '../../model/race/comparison-manager.ts'
import {
  describeLatency,
  formatSettingValue,
  nameRuns,
  PRESET,
  PROTOCOL,
  settingLabel,
  unitOf,
} from '../../model/race/describe-change.ts'
import { describePairing } from '../../model/race/pairing.ts'
import { describeQuestion } from '../../model/race/question.ts'
import type { Both } from '../../model/race/race.ts'
import { askQuestion } from '../../model/race/start-race.ts'
import { activeParameters, type Proposal, proposalFor, suggestionsFor } from '../../model/race/suggestions.ts'
import { isTickDuration, nearestTick, roundsSpec } from '../../model/rounds-input.ts'
import { useRun } from '../../model/use-run.ts'
import { ownClusterOf } from '../../session/comparison/own-cluster.ts'
import { peek, type RunHandle, type RunProps } from '../../session/session.ts'
import { LOSS } from '../../sim/core/actions/steady-loss.ts'
import {
  type NumberParameter,
  number,
  type Parameter,
  type ParameterValue,
  valueIn,
} from '../../sim/core/parameters/parameter.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { Select } from '../../ui/controls/select.tsx'
import { offerFocus } from '../../ui/focus.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { NumberField } from '../fields/number-field.tsx'
import { inShownUnit } from '../fields/shown-units.ts'
import { chooserRequestOf, stopComparing } from './compare-button.tsx'
import { ComparedFaults } from './compared-faults.tsx'

interface Props extends RunProps {
  /** The comparison run and the names of both runs, if the chooser was opened from a comparison. */
  readonly otherRun: RunHandle | null
  readonly names: Both<string> | undefined
}

/** Offers the questions that apply to the run as buttons, and a form for any other. */
export function ChangePicker({ run, otherRun, names }: Props) {
  const t = useMessages()
  const { compare } = t
  const now = useRun(run, (state) => state.wantedScenario)
  const history = useRun(run, (state) => state.history)
  const scenario = useMemo(
    () => ownClusterOf({ wantedScenario: now, history }, run.registry),
    [now, history, run],
  )
  const remembered = useRun(run, (state) => state.protocolSettings)
  const suggestions = useMemo(
    () => suggestionsFor(scenario, run.registry, remembered),
    [scenario, run, remembered],
  )
  const questions = useFocusOnRequest(run)
  const close = (): void => comparisonManagerOf(peek(run)).showComparison()
  return (
    <section className="compare-start" aria-label={compare.try}>
      <div className="compare-start-head">
        <h2>{compare.try}</h2>
        <p className="note">{compare.lead}</p>
        <button type="button" onClick={otherRun ? close : () => void stopComparing(run)}>
          {otherRun ? t.race.back : compare.end}
        </button>
      </div>
      <ul ref={questions}>
        {suggestions.map((suggestion) => (
          <li key={suggestion.kind}>
            <QuestionButton run={run} scenario={scenario} proposal={suggestion} />
          </li>
        ))}
      </ul>
      <details>
        <summary>{compare.custom}</summary>
        <ChangeForm run={run} scenario={scenario} />
      </details>
      {otherRun && names && <ComparedFaults run={run} otherRun={otherRun} names={names} close={close} />}
    </section>
  )
}

/** Focuses a list's first button if the user has asked for the chooser. A screen reader would not mention it otherwise. */
function useFocusOnRequest(run: RunHandle): RefObject<HTMLUListElement | null> {
  const list = useRef<HTMLUListElement>(null)
  useEffect(() => {
    const request = chooserRequestOf(run.viewState)
    const { isChoosing } = comparisonManagerOf(peek(run)).store.get()
    if (request.isPending || isChoosing) offerFocus(list.current?.querySelector('button'))
    request.isPending = false
  }, [run])
  return list
}

interface QuestionProps extends RunProps {
  readonly scenario: Scenario
  readonly proposal: Proposal
}

function QuestionButton({ run, scenario, proposal }: QuestionProps) {
  const t = useMessages()
  const { difference, rerun } = proposal
  const pairing = describePairing(run, difference, t, rerun ?? scenario)
  if (pairing === null) return null
  const { question, names } = pairing
  const latency = describeLatency(rerun ?? scenario, t)
  return (
    <button type="button" onClick={() => void askQuestion(peek(run), proposal)}>
      <strong>{describeQuestion(pairing, null, t)}</strong>{' '}
      <span>
        <Names>
          {question.change && !pairing.isLettered
            ? t.race.versus(...names)
            : nameRuns(difference, run, t, scenario).there}
        </Names>
      </span>{' '}
      {latency !== describeLatency(scenario, t) && (
        <span className="note">{t.race.notes.network(names[1], latency)}</span>
      )}
    </button>
  )
}

const SEED = number('seed', { unit: 'count', default: 0, minimum: 0, maximum: 4294967295 })

/** The form that selects the one setting to change in the comparison run. */
function ChangeForm({ run, scenario }: Omit<QuestionProps, 'proposal'>) {
  const messages = useMessages()
  const { compare } = messages
  const nodes = number('nodes', { unit: 'count', default: 0, minimum: 1, maximum: run.registry.maximumNodes })
  const parameters = [SEED, nodes, LOSS, ...activeParameters(scenario, run.registry)]
  const presets = (run.protocol.presets ?? []).length > 1 ? [PRESET] : []
  const [name, setName] = useState<string>(SEED.name)
  const [input, setInput] = useState<ParameterValue | null>(null)
  const parameter = parameters.find((one) => one.name === name)
  const choices = choicesOf(name, parameter, run, scenario)
  const suggested = parameter?.kind === 'number' ? suggestedNumber(parameter, scenario) : (choices[0] ?? '')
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
        const { protocolSettings } = run.store.get()
        const change = { name, value: ticks ?? value }
        void askQuestion(peek(run), proposalFor(change, scenario, run.registry, protocolSettings))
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
function suggestedNumber(parameter: NumberParameter, { seed, nodes, params }: Scenario): number {
  const fixed: Record<string, number> = {
    seed: seed + 1,
    nodes: Math.min(parameter.maximum, 2 * nodes),
    loss: 10,
  }
  return fixed[parameter.name] ?? Math.max(parameter.minimum, Math.round(valueIn(params, parameter) / 2))
}

/** Returns the values to offer for a non-numeric setting. Except for presets, the current value is left out. */
function choicesOf(
  name: string,
  parameter: Parameter | undefined,
  run: RunHandle,
  { protocol, params }: Scenario,
): readonly ParameterValue[] {
  if (name === PROTOCOL)
    return run.registry.protocols.map((one) => one.name).filter((one) => one !== protocol)
  if (name === PRESET) return (run.protocol.presets ?? []).map((one) => one.name)
  return parameter?.kind === 'choice'
    ? parameter.choices.filter((one) => one !== params[name])
    : [!params[name]]
}
