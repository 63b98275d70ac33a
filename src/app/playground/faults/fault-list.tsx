/** The list of faults that apply to a target. */
import './expected-effect.css'
import './fault-list.css'
import { type KeyboardEvent, useState } from 'react'
import { actionLabel } from '../../../locales/label.ts'
import { faultIcon } from '../../../model/simulated/fault-icon.ts'
import { RoundButton } from '../../../ui/controls/round-button.tsx'
import { Icon, type IconName } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { type FaultChoice, type FaultContext, hasExpectedEffect } from './fault-choices.ts'
import { defaultFaultDraft, needsInput, parseFaultDraft } from './fault-draft.ts'

/** A list entry that opens another page of the menu. */
export interface FaultListExtra {
  readonly icon: IconName
  readonly name: string
  readonly does: string
  open(): void
}

interface Props {
  readonly choices: readonly FaultChoice[]
  readonly context: FaultContext
  readonly extras: readonly FaultListExtra[]
  /** Injects the fault at once, with its default values. */
  inject(choice: FaultChoice): void
  /** Opens the fault's form. */
  adjust(choice: FaultChoice): void
}

/** Lists the applicable faults. A click injects one, and the button next to it opens its form. */
export function FaultList({ choices, context, extras, inject, adjust }: Props) {
  const t = useMessages()
  const [hovered, setHovered] = useState<FaultChoice | null>(null)
  const move = (event: KeyboardEvent<HTMLElement>): void => {
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return
    const direction = event.key === 'ArrowDown' ? 1 : -1
    const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>('.fault')]
    const now = buttons.findIndex((button) => button.parentElement?.contains(document.activeElement))
    if (buttons.length === 0) return
    event.preventDefault()
    buttons[(now + direction + buttons.length) % buttons.length]?.focus()
  }
  // An extra entry at the top has no expected effect to show.
  const first = extras.length === 0 ? choices[0] : undefined
  const pointed = hovered && choices.includes(hovered) ? hovered : first
  const shown = pointed && hasExpectedEffect(pointed.fault, context) ? pointed : undefined
  if (choices.length === 0) return <p className="fault-none">{t.acting.menu.nothing}</p>
  return (
    <>
      <ul className="fault-list" onKeyDown={move}>
        {extras.map(({ icon, name, does, open }) => (
          <li key={icon} onPointerEnter={() => setHovered(null)} onFocus={() => setHovered(null)}>
            <button type="button" className="bare fault" aria-haspopup="dialog" onClick={open}>
              <Icon name={icon} />
              <span className="name">{t.acting.menu.more(name)}</span>
              <span className="does">{does}</span>
            </button>
          </li>
        ))}
        {choices.map((choice) => {
          const { kind } = choice.fault
          const about = t.faultMessages[kind]
          const name = about?.name ?? kind
          return (
            <li key={kind} onPointerEnter={() => setHovered(choice)} onFocus={() => setHovered(choice)}>
              <button
                type="button"
                className="bare fault"
                onClick={() => (needsInput(choice) ? adjust(choice) : inject(choice))}
              >
                <Icon name={faultIcon(choice.fault)} />
                <span className="name">
                  {needsInput(choice) ? t.acting.menu.more(name) : describeChoice(choice, context, t)}
                </span>
                <span className="does">
                  {about?.does}{' '}
                  {hasExpectedEffect(choice.fault, context) && (
                    <span className="expects">{about?.expect}</span>
                  )}
                </span>
              </button>
              <RoundButton icon="tune" label={t.acting.menu.adjust(name)} onClick={() => adjust(choice)} />
            </li>
          )
        })}
      </ul>
      <p className="expect" aria-hidden="true">
        {shown && <Icon name="eye" />}
        {shown ? t.faultMessages[shown.fault.kind]?.expect : t.acting.menu.how}
      </p>
    </>
  )
}

/** Describes the action that a click would inject. */
function describeChoice(
  choice: FaultChoice,
  context: FaultContext,
  t: ReturnType<typeof useMessages>,
): string {
  const { fault } = choice
  const fields = parseFaultDraft(fault, defaultFaultDraft(choice, context))
  return actionLabel(t.faultMessages, { at: 0, kind: fault.kind, ...fields }, context.timeBase)
}
