import '../../ui/form.css'
import { useId } from 'react'
import type { Parameter } from '../../core/parameter.ts'
import type { InputError } from '../../core/problem.ts'
import type { ParameterText } from '../../locales/declared-words.ts'
import { choiceLabel, lookUpLabel, parameterLabel } from '../../locales/label.ts'
import { Explained } from '../../ui/explained.tsx'
import { useMessages } from '../../ui/words.ts'
import type { DraftValue } from './settings-draft.ts'

interface Props {
  readonly parameter: Parameter
  /** Labels and hints by parameter name. Defaults to those of the scenario's parameters. */
  readonly named?: Readonly<Record<string, ParameterText>>
  readonly value: DraftValue
  /** The parameter's name in the real system. */
  readonly real?: string | undefined
  /** Replaces the declared unit. */
  readonly unit?: string | undefined
  /** Whether the number may have decimals. */
  readonly fractional?: boolean
  /** The same value in other units, such as rounds. */
  readonly aside?: string
  /** A note on this value, shown after the hint. */
  readonly note?: string | undefined
  readonly problem: InputError | null
  change(value: DraftValue): void
}

/** The input for one parameter, generated from its declaration. */
export function ParameterField(props: Props) {
  const { parameter, named, real, value, unit, fractional, aside, note, problem, change } = props
  const words = useMessages()
  const names = named ?? words.parameters
  const id = useId()
  const label = (
    <>
      {parameterLabel(names, parameter.name)} {real && <code>{real}</code>}
    </>
  )
  const hint = names[parameter.name]?.hint
  const described = { 'aria-describedby': `${id}-hint`, 'aria-invalid': problem !== null }
  return (
    <div className={`field ${parameter.kind}`}>
      {parameter.kind === 'number' && (
        <>
          <label htmlFor={id}>{label}</label>
          <span className="entry">
            <input
              id={id}
              type="number"
              inputMode={fractional ? 'decimal' : 'numeric'}
              step={fractional ? 'any' : undefined}
              min={parameter.minimum}
              max={parameter.maximum}
              value={String(value)}
              onChange={(event) => change(event.target.value)}
              {...described}
            />
            <span>{unit ?? lookUpLabel(words.units, parameter.unit)}</span>
            <small>{aside}</small>
          </span>
        </>
      )}
      {parameter.kind === 'choice' && (
        <>
          <span id={id}>{label}</span>
          <div className="choices" role="radiogroup" aria-labelledby={id} {...described}>
            {parameter.choices.map((choice) => (
              <label key={choice}>
                <input
                  type="radio"
                  name={id}
                  value={choice}
                  checked={value === choice}
                  onChange={() => change(choice)}
                />
                <span>{choiceLabel(words.choices, parameter.name, choice)}</span>
              </label>
            ))}
          </div>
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
      <p className={problem ? 'hint wrong' : 'hint'} id={`${id}-hint`}>
        {problem ? words.problems[problem.code](problem.values) : hint && <Explained>{hint}</Explained>}{' '}
        {!problem && note}
      </p>
    </div>
  )
}
