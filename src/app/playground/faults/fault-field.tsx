/** The inputs for a fault's fields: numbers, durations, one member or a set of members. */
import { useId } from 'react'
import { fieldError, parameterLabel } from '../../../locales/label.ts'
import { nodeName } from '../../../locales/node-name.ts'
import { isTickDuration } from '../../../model/rounds-input.ts'
import { formatMembers, parseMembers } from '../../../sim/core/members/member-set.ts'
import type { Parameter } from '../../../sim/core/parameters/parameter.ts'
import type { InputError } from '../../../sim/core/result.ts'
import type { TimeBase } from '../../../sim/core/time/clock.ts'
import { useMessages } from '../../../ui/messages.ts'
import { NumberField } from '../../../views/fields/number-field.tsx'
import { ParameterField, RoundsField } from '../settings/parameter-field.tsx'
import { type DraftValue, parseDraftNumber } from '../settings/settings-draft.ts'
import '../../../ui/controls/form.css'
import './fault-form.css'

interface Props {
  readonly field: Parameter
  readonly value: DraftValue
  readonly nodes: number
  /** Whether the field may name the next node, which does not exist yet. */
  readonly newcomer: boolean
  readonly timeBase: TimeBase
  readonly error: InputError | null
  change(value: DraftValue): void
}

/** The input for one field of a fault, generated from its declaration. */
export function FaultField({ field, value, nodes, newcomer, timeBase, error, change }: Props) {
  const t = useMessages()
  const id = useId()
  const label = parameterLabel(t.faultFields, field.name)
  const hint = t.faultFields[field.name]?.hint ?? ''
  const described = { 'aria-describedby': `${id}-hint` }
  const errorText = error && fieldError(t.errors, error, label)
  if (field.kind === 'members')
    return (
      <MembersField
        label={label}
        hint={hint}
        nodes={nodes}
        value={String(value)}
        sides={field.proper}
        error={errorText}
        change={change}
      />
    )
  if (field.kind === 'number' && field.unit === 'member')
    return (
      <div className="field member">
        <label htmlFor={id}>{label}</label>
        {nodes > MAX_LISTED ? (
          <NumberField
            id={id}
            {...described}
            spec={{ unit: 'member', minimum: 0, maximum: newcomer ? nodes : nodes - 1 }}
            checkedByForm
            value={parseDraftNumber(value)}
            change={(node) => change(String(node))}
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
                {node < nodes ? nodeName(node) : t.acting.form.newNode(node)}
              </option>
            ))}
          </select>
        )}
        <p className={errorText ? 'hint wrong' : 'hint'} id={`${id}-hint`}>
          {errorText ?? hint}
        </p>
      </div>
    )
  const common = { named: t.faultFields, value, error, change }
  if (isTickDuration(field)) return <RoundsField parameter={field} timeBase={timeBase} {...common} />
  // Any other field declared in ticks is a factor.
  const isFactor = field.kind === 'number' && field.unit === 'ticks'
  return (
    <ParameterField
      parameter={field}
      unit={isFactor ? '×' : undefined}
      spec={isFactor ? { unit: 'factor' } : { timeBase }}
      {...common}
    />
  )
}

interface MembersFieldProps {
  readonly label: string
  readonly hint: string
  readonly nodes: number
  /** In scenario syntax, such as `0-3`. */
  readonly value: string
  /** Whether the field splits the members into two sides. */
  readonly sides: boolean
  readonly error: string | null
  change(value: string): void
}

/** Above this many nodes, members are typed by number instead of listed. */
export const MAX_LISTED = 256

/**
 * Checkboxes for a set of members. A letter or a check mark shows the selection, so colour is not the only
 * cue.
 */
function MembersField({ label, hint, nodes, value, sides, error, change }: MembersFieldProps) {
  const t = useMessages()
  const { form } = t.acting
  const id = useId()
  const selected = new Set(parseMembers(value, nodes) ?? [])
  const all = Array.from({ length: nodes }, (_, node) => node)
  const choose = (wanted: (node: number) => boolean) => (): void => change(formatMembers(all.filter(wanted)))
  return (
    <fieldset className="members-field" aria-describedby={`${id}-hint`}>
      <legend>{label}</legend>
      {nodes > MAX_LISTED && (
        <input
          type="text"
          className="members-text"
          aria-label={label}
          placeholder={`0-${nodes - 1}`}
          value={value}
          onChange={(event) => change(event.target.value)}
        />
      )}
      <div className="members-choice">
        {(nodes > MAX_LISTED ? [] : all).map((node) => (
          <label key={node} className={sides && selected.has(node) ? 'side-a' : undefined}>
            <input
              type="checkbox"
              checked={selected.has(node)}
              onChange={() => choose((each) => (each === node ? !selected.has(each) : selected.has(each)))()}
            />
            <span>
              {nodeName(node)}
              {sides && <b>{selected.has(node) ? form.sideA : form.sideB}</b>}
            </span>
          </label>
        ))}
      </div>
      <div className="members-helpers">
        <button type="button" className="quiet" onClick={choose((node) => node < nodes / 2)}>
          {form.firstHalf}
        </button>
        <button type="button" className="quiet" onClick={choose((node) => node % 2 === 0)}>
          {form.everyOther}
        </button>
        <button type="button" className="quiet" onClick={choose((node) => !selected.has(node))}>
          {form.invert}
        </button>
      </div>
      <p className={error ? 'hint wrong' : 'hint'} id={`${id}-hint`}>
        {error ?? hint}
      </p>
    </fieldset>
  )
}
