/** The inputs for a parameter, generated from its declaration. Durations in ticks are typed in rounds. */

import { type ComponentProps, useId } from 'react'
import {
  choiceLabel,
  fieldError,
  lookUpLabel,
  parameterHint,
  parameterLabel,
} from '../../../locales/label.ts'
import type { ParameterText } from '../../../locales/types.ts'
import { nearestTick, roundsSpec } from '../../../model/rounds-input.ts'
import type { NumberSpec } from '../../../sim/core/input/number-text.ts'
import type { NumberParameter, Parameter } from '../../../sim/core/parameters/parameter.ts'
import type { InputError } from '../../../sim/core/result.ts'
import type { TimeBase } from '../../../sim/core/time/clock.ts'
import { Choices } from '../../../ui/controls/choices.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { Explained } from '../../../ui/overlays/explained.tsx'
import { NumberField } from '../../../views/fields/number-field.tsx'
import { inShownUnit } from '../../../views/fields/shown-units.ts'
import { type DraftValue, parseDraftNumber } from './settings-draft.ts'
import '../../../ui/controls/form.css'

interface Props {
  /** Tells apart the forms that are on the page together, for keeping an unfinished text. */
  readonly form?: string
  readonly parameter: Parameter
  /** Labels and hints by parameter name. Defaults to those of the scenario's parameters. */
  readonly named?: Readonly<Record<string, ParameterText>>
  readonly value: DraftValue
  /** The parameter's name in the real system. */
  readonly real?: string | undefined
  /** Replaces the declared unit. */
  readonly unit?: string | undefined
  /** Overrides the declaration in how typed text is read. */
  readonly spec?: NumberSpec | undefined
  /** The same value in other units, such as rounds. */
  readonly aside?: string
  readonly error: InputError | null
  change(value: DraftValue): void
}

/** The input for one parameter, generated from its declaration. */
export function ParameterField(props: Props) {
  const { parameter, named, real, value, unit, spec, aside, change } = props
  const t = useMessages()
  const names = named ?? t.parameters
  const id = useId()
  const labelText = parameterLabel(names, parameter.name)
  const label = (
    <>
      {labelText} {real && <code translate="no">{real}</code>}
    </>
  )
  const hint = parameterHint(names, parameter, t.steps.space)
  const described = { 'aria-describedby': `${id}-hint`, 'aria-invalid': props.error !== null }
  // The number field itself explains text that it cannot read.
  const error = props.error?.code === 'not-a-number' ? null : props.error
  return (
    <div className={`field ${parameter.kind}${hasManyChoices(parameter) ? ' many' : ''}`}>
      {parameter.kind === 'number' && (
        <>
          <label htmlFor={id}>{label}</label>
          <span className="entry">
            <NumberField
              id={id}
              keptAs={`${props.form ?? 'dialog'} ${parameter.name}`}
              spec={inShownUnit({ ...typedRangeOf(parameter), ...spec })}
              // The form's errors state the range in the stored unit.
              checkedByForm={inShownUnit(parameter).bareUnit === undefined}
              value={parseDraftNumber(value)}
              change={(next) => change(String(next))}
              {...described}
            />
            <span>{unit ?? lookUpLabel(t.units, parameter.unit)}</span>
            <small>{aside}</small>
          </span>
        </>
      )}
      {parameter.kind === 'choice' && (
        <>
          <span id={id}>{label}</span>
          <Choices
            aria-labelledby={id}
            options={parameter.choices}
            value={String(value)}
            labelOf={(choice) => choiceLabel(t.choices, parameter.name, choice)}
            change={change}
            {...described}
          />
        </>
      )}
      {parameter.kind === 'switch' && (
        <label className="toggle">
          <input
            type="checkbox"
            checked={value === true}
            onChange={(event) => change(event.target.checked)}
            {...described}
          />
          {label}
        </label>
      )}
      <p className={error ? 'hint wrong' : 'hint'} id={`${id}-hint`}>
        {error ? fieldError(t.errors, error, labelText) : hint && <Explained>{hint}</Explained>}{' '}
      </p>
    </div>
  )
}

/** Lets a T_cleanup of 0 through to the form, whose error says how to write "no cleanup delay". */
export function typedRangeOf(parameter: NumberParameter): NumberParameter {
  return parameter.name === 'tCleanupMs' ? { ...parameter, minimum: 0 } : parameter
}

function hasManyChoices(parameter: Parameter): boolean {
  return parameter.kind === 'choice' && parameter.choices.length > 4
}

interface RoundsFieldProps extends Omit<ComponentProps<typeof ParameterField>, 'aside' | 'unit' | 'spec'> {
  readonly parameter: NumberParameter
  readonly timeBase: TimeBase
}

/**
 * A duration that is typed in rounds, with seconds beside it. `value`, `error` and `change` are in ticks.
 */
export function RoundsField({ parameter, timeBase, value, error, change, ...rest }: RoundsFieldProps) {
  const { format, time } = useMessages()
  const { ticksPerRound, roundMs } = timeBase
  const ticks = parseDraftNumber(value)
  return (
    <ParameterField
      {...rest}
      parameter={parameter}
      spec={roundsSpec(parameter, timeBase)}
      unit={time.rounds}
      value={String(ticks / ticksPerRound)}
      aside={ticks > 0 ? format.exactSeconds((ticks * roundMs) / ticksPerRound) : undefined}
      error={error && errorInRounds(error, ticksPerRound)}
      change={(rounds) => change(String(nearestTick(parseDraftNumber(rounds), ticksPerRound)))}
    />
  )
}

/** Restates a range error about ticks in rounds. */
export function errorInRounds(error: InputError, ticksPerRound: number): InputError {
  if (error.code !== 'out-of-range') return error
  const entries = Object.entries(error.values).map(([key, value]) => [
    key,
    typeof value === 'number' ? value / ticksPerRound : value,
  ])
  return { ...error, values: Object.fromEntries(entries) }
}
