import { useId } from 'react'
import type { TimeBase } from '../../core/clock.ts'
import type { Parameter } from '../../core/parameter.ts'
import type { InputError } from '../../core/problem.ts'
import { parameterLabel } from '../../locales/label.ts'
import { nodeName } from '../../locales/node-name.ts'
import { useMessages } from '../../ui/words.ts'
import { isTickDuration } from '../../views/rounds-input.ts'
import { ParameterField } from '../settings/parameter-field.tsx'
import { RoundsField } from '../settings/rounds-field.tsx'
import type { DraftValue } from '../settings/settings-draft.ts'
import { MAX_LISTED, MembersField } from './members-field.tsx'

interface Props {
  readonly field: Parameter
  readonly value: DraftValue
  readonly nodes: number
  /** Whether the field may name the next node, which does not exist yet. */
  readonly newcomer: boolean
  readonly pace: TimeBase
  readonly problem: InputError | null
  change(value: DraftValue): void
}

/** The input for one field of a fault, generated from its declaration. */
export function FaultField({ field, value, nodes, newcomer, pace, problem, change }: Props) {
  const words = useMessages()
  const id = useId()
  const label = parameterLabel(words.faultFields, field.name)
  const hint = words.faultFields[field.name]?.hint ?? ''
  const described = { 'aria-describedby': `${id}-hint` }
  const errorText = problem && words.problems[problem.code](problem.values)
  if (field.kind === 'members')
    return (
      <MembersField
        label={label}
        hint={hint}
        nodes={nodes}
        value={String(value)}
        sides={field.proper}
        problem={errorText}
        change={change}
      />
    )
  if (field.kind === 'number' && field.unit === 'member')
    return (
      <div className="field member">
        <label htmlFor={id}>{label}</label>
        {nodes > MAX_LISTED ? (
          <input
            id={id}
            {...described}
            type="number"
            min={0}
            max={nodes - 1}
            value={String(value)}
            onChange={(event) => change(event.target.value)}
          />
        ) : (
          <select
            id={id}
            {...described}
            value={String(value)}
            onChange={(event) => change(event.target.value)}
          >
            {Array.from({ length: newcomer ? nodes + 1 : nodes }, (_, node) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a node is its index.
              <option key={node} value={String(node)}>
                {node < nodes ? nodeName(node) : words.acting.form.newNode(node)}
              </option>
            ))}
          </select>
        )}
        <p className={errorText ? 'hint wrong' : 'hint'} id={`${id}-hint`}>
          {errorText ?? hint}
        </p>
      </div>
    )
  const common = { named: words.faultFields, value, problem, change }
  if (isTickDuration(field)) return <RoundsField parameter={field} pace={pace} {...common} />
  // Any other field declared in ticks is a factor.
  const isFactor = field.kind === 'number' && field.unit === 'ticks'
  return <ParameterField parameter={field} unit={isFactor ? '×' : undefined} {...common} />
}
