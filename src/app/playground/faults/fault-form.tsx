/** The form for one fault. */
import '../../../ui/controls/form.css'
import './expected-effect.css'
import './fault-form.css'
import { type FormEvent, type ReactNode, useId, useState } from 'react'
import { actionLabel, fieldError } from '../../../locales/label.ts'
import { useTypedInDialog } from '../../../model/use-typed.ts'
import type { Fault } from '../../../sim/core/actions/fault.ts'
import type { Parameter } from '../../../sim/core/parameters/parameter.ts'
import type { InputError, Result } from '../../../sim/core/result.ts'
import { type Action, readAction } from '../../../sim/core/scenario.ts'
import { clockAt } from '../../../sim/core/time/clock.ts'
import { FAULTS } from '../../../sim/faults/registry.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { NumberField } from '../../../views/fields/number-field.tsx'
import { errorInRounds } from '../settings/parameter-field.tsx'
import type { DraftValue } from '../settings/settings-draft.ts'
import { type FaultContext, hasExpectedEffect } from './fault-choices.ts'
import { type FaultDraft, parseFaultDraft, visibleFaultFields } from './fault-draft.ts'
import { FaultField } from './fault-field.tsx'

interface Props {
  readonly context: FaultContext
  readonly fault: Fault
  readonly fields: readonly Parameter[]
  readonly first: FaultDraft
  /** The scheduled tick; null means now. */
  readonly firstTick: number | null
  /** Builds the submit button's label from a short description of the action. */
  submitLabel(what: string): string
  /** Shown above the fields. */
  readonly help?: ReactNode
  /** Extra buttons next to the submit button. */
  readonly children?: ReactNode
  perform(draft: FaultDraft, tick: number | null): Promise<Result<unknown>>
}

/** A fault's form, generated from its declaration: description, expected effect, fields and start round. */
export function FaultForm(props: Props) {
  const { context, fault, fields, first, firstTick, submitLabel, perform } = props
  const t = useMessages()
  const { form } = t.acting
  const id = useId()
  const { ticksPerRound } = context.timeBase
  const subject = [fault.kind, first, firstTick]
  const [draft, setDraft] = useTypedInDialog('fault', subject, first)
  const [round, setRound] = useTypedInDialog(
    'fault round',
    subject,
    firstTick === null ? null : firstTick / ticksPerRound,
  )
  const [rejection, setRefused] = useState<InputError | null>(null)
  const about = t.faultMessages[fault.kind]
  const tick = round === null ? firstTick : Math.round(round * ticksPerRound)
  const action = { at: tick ?? 0, kind: fault.kind, ...parseFaultDraft(fault, draft) }
  const read = readAction(action, { faults: FAULTS, nodes: context.nodes, maxNodes: context.maxNodes })
  const error = read.ok ? rejection : read.error
  const concerns = (name: string): boolean =>
    error !== null && [error.values.name, error.values.low].includes(name)
  // The field itself explains text that it cannot read.
  const isBadRound = concerns('at') && !Number.isNaN(round)
  const change = (name: string, value: DraftValue): void => {
    setRefused(null)
    setDraft({ ...draft, [name]: value })
  }
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault()
    if (!read.ok) return
    const done = await perform(draft, tick)
    if (!done.ok) setRefused(done.error)
  }
  return (
    <form className="fault-form" onSubmit={(event) => void submit(event)} noValidate>
      <div className="fault-body">
        <p>{about?.does}</p>
        {hasExpectedEffect(fault, context) && (
          <p className="expect">
            <Icon name="eye" />
            {about?.expect}
          </p>
        )}
        {props.help}
        {visibleFaultFields(fields, context).map((field) => (
          <FaultField
            key={field.name}
            field={field}
            value={draft[field.name] as DraftValue}
            nodes={context.nodes}
            newcomer={field.name === fault.newcomer && context.nodes < context.maxNodes}
            timeBase={context.timeBase}
            error={concerns(field.name) ? error : null}
            change={(value) => change(field.name, value)}
          />
        ))}
        <div className="field number">
          <label htmlFor={id}>{form.when}</label>
          <span className="entry">
            <NumberField
              id={id}
              spec={{ unit: 'rounds', fractional: true, timeBase: context.timeBase, minimum: 0 }}
              keptAs="fault round"
              optional
              checkedByForm
              placeholder={form.now}
              value={round ?? Number.NaN}
              aria-invalid={concerns('at')}
              aria-describedby={`${id}-hint`}
              change={(next, isEmpty) => setRound(isEmpty ? null : next)}
            />
            <small>
              {tick !== null && tick > 0 && t.format.exactSeconds(clockAt(tick, context.timeBase))}
            </small>
          </span>
          <p className={isBadRound ? 'hint wrong' : 'hint'} id={`${id}-hint`}>
            {isBadRound && error
              ? fieldError(t.errors, errorInRounds(error, ticksPerRound), form.when)
              : form.whenHint}
          </p>
        </div>
        {error && !['at', ...fields.map(({ name }) => name)].some(concerns) && (
          <p className="hint wrong" role="alert">
            {t.errors[error.code](error.values)}
          </p>
        )}
      </div>
      <div className="dialog-foot">
        {props.children}
        <button type="submit" className="prime" disabled={!read.ok}>
          {submitLabel(actionLabel(t.faultMessages, action as Action, context.timeBase))}
        </button>
      </div>
    </form>
  )
}
