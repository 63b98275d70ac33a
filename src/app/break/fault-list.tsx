/** The list of faults that apply to a target. */
import './expect.css'
import './fault-list.css'
import { type KeyboardEvent, useState } from 'react'
import { actionInWords } from '../../locales/label.ts'
import { LaterIcon, type LaterIconName } from '../../ui/later-icon.tsx'
import { RoundButton } from '../../ui/round-button.tsx'
import { useWords } from '../../ui/words.ts'
import { faultIcon } from '../../views/fault-icon.ts'
import type { Choice } from './choices.ts'
import { draftFor, fieldsOf, isOpen } from './fault-draft.ts'
import type { Moment } from './moment.ts'

/** A list entry that opens another page of the menu. */
export interface Extra {
  readonly icon: LaterIconName
  readonly name: string
  readonly does: string
  open(): void
}

interface Props {
  readonly choices: readonly Choice[]
  readonly moment: Moment
  readonly extras: readonly Extra[]
  /** Injects the fault at once, with the values used last. */
  strike(choice: Choice): void
  /** Opens the fault's form. */
  adjust(choice: Choice): void
}

/** Lists the applicable faults. A click injects one, and the button next to it opens its form. */
export function FaultList({ choices, moment, extras, strike, adjust }: Props) {
  const words = useWords()
  const [hovered, setHovered] = useState<Choice | null>(null)
  const move = (event: KeyboardEvent<HTMLElement>): void => {
    const direction = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
    const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>('.fault')]
    const now = buttons.findIndex((button) => button.parentElement?.contains(document.activeElement))
    if (direction === 0 || buttons.length === 0) return
    event.preventDefault()
    buttons[(now + direction + buttons.length) % buttons.length]?.focus()
  }
  // An extra entry at the top has no expected effect to show.
  const first = extras.length === 0 ? choices[0] : undefined
  const shown = hovered && choices.includes(hovered) ? hovered : first
  if (choices.length === 0) return <p className="fault-none">{words.acting.menu.nothing}</p>
  return (
    <>
      <ul className="fault-list" onKeyDown={move}>
        {extras.map(({ icon, name, does, open }) => (
          <li key={icon} onPointerEnter={() => setHovered(null)} onFocus={() => setHovered(null)}>
            <button type="button" className="bare fault" aria-haspopup="dialog" onClick={open}>
              <LaterIcon name={icon} />
              <span className="name">{words.acting.menu.more(name)}</span>
              <span className="does">{does}</span>
            </button>
          </li>
        ))}
        {choices.map((choice) => {
          const { kind } = choice.fault
          const about = words.faultWords[kind]
          const name = about?.name ?? kind
          return (
            <li key={kind} onPointerEnter={() => setHovered(choice)} onFocus={() => setHovered(choice)}>
              <button
                type="button"
                className="bare fault"
                onClick={() => (isOpen(choice) ? adjust(choice) : strike(choice))}
              >
                <LaterIcon name={faultIcon(choice.fault)} />
                <span className="name">
                  {isOpen(choice) ? words.acting.menu.more(name) : describeChoice(choice, moment, words)}
                </span>
                <span className="does">
                  {about?.does} <span className="expects">{about?.expect}</span>
                </span>
              </button>
              <RoundButton
                icon="tune"
                label={words.acting.menu.adjust(name)}
                onClick={() => adjust(choice)}
              />
            </li>
          )
        })}
      </ul>
      <p className="expect" aria-hidden="true">
        {shown && <LaterIcon name="eye" />}
        {shown ? words.faultWords[shown.fault.kind]?.expect : words.acting.menu.how}
      </p>
    </>
  )
}

/** Describes the action that a click would inject. */
function describeChoice(choice: Choice, moment: Moment, words: ReturnType<typeof useWords>): string {
  const { fault } = choice
  const fields = fieldsOf(fault, draftFor(choice, moment))
  return actionInWords(words.faultWords, { at: 0, kind: fault.kind, ...fields }, moment.pace)
}
