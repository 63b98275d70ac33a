/** The actions on a challenge's card, made of the fault menu's fields. */
import type { FormEvent } from 'react'
import type { FaultDraft } from '../../../app/playground/faults/fault-draft.ts'
import { FaultField } from '../../../app/playground/faults/fault-field.tsx'
import { type DraftValue, parseDraftNumber } from '../../../app/playground/settings/settings-draft.ts'
import { actionLabel, lookUpLabel } from '../../../locales/label.ts'
import { faultsInForce } from '../../../model/faults-in-force.ts'
import { useIsViewedAs, useLive, useRun } from '../../../model/use-run.ts'
import { useTypedInDialog } from '../../../model/use-typed.ts'
import type { RunProps } from '../../../session/session.ts'
import { readAction } from '../../../sim/core/scenario.ts'
import { Choices } from '../../../ui/controls/choices.tsx'
import { ignoreSecondClick } from '../../../ui/controls/double-click.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import type { Offer } from '../challenge.ts'
import { CHALLENGE_CARD } from '../messages/challenges.ts'

interface Props extends RunProps {
  /** The challenge's name in the address. */
  readonly lesson: string
  readonly offers: readonly Offer[]
  /** Whether the attempt has had the one action that it may have. The fields can always be set for the next one. */
  readonly isUsedUp: boolean
  readonly isLost: boolean
  /** Hides it, and keeps what the student has entered. */
  readonly hidden: boolean
}

/** The chosen offer, and the fields of each, by the offer's name. */
interface Entered {
  readonly chosen?: string | undefined
  readonly drafts?: Readonly<Record<string, FaultDraft>> | undefined
}

export function ChallengeActions({ run, lesson, offers, isUsedUp, isLost, hidden }: Props) {
  const t = useMessages()
  const card = CHALLENGE_CARD[t.language]
  const { nodes, params } = useRun(run, (state) => state.scenario)
  const [entered, setEntered] = useTypedInDialog<Entered>('challenge', lesson, {})
  const { chosen, drafts } = entered
  const offer = offers.find(({ name }) => name === chosen) ?? (offers[0] as Offer)
  const draft = drafts?.[offer.name]
  const textOf = (field: Offer['fields'][number]): DraftValue => draft?.[field.name] ?? String(field.default)
  const action = offer.action(
    Object.fromEntries(offer.fields.map((field) => [field.name, parseDraftNumber(textOf(field))])),
  )
  const { faults, maximumNodes } = run.registry
  const read = readAction({ ...action, at: 0 }, { faults, nodes, maxNodes: maximumNodes })
  // The fields offer only existing nodes, so an error concerns the last one: a value, or a link's other end.
  const error = read.ok ? null : read.error
  const canAct = !isLost && !isUsedUp
  const howToGoOn = (): string => {
    if (isLost) return card.howToRetry
    return isUsedUp ? card.usedUp : card.howToAct
  }
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    if (canAct && read.ok) void run.inject(action)
  }
  const note = card.notes[offer.name]
  return (
    <form
      className="challenge-actions"
      aria-label={card.actions}
      hidden={hidden}
      onSubmit={submit}
      noValidate
    >
      {offers.length > 1 && (
        <Choices
          aria-label={card.actions}
          options={offers.map(({ name }) => name)}
          value={offer.name}
          labelOf={(name) => lookUpLabel(card.offers, name)}
          change={(name) => setEntered({ drafts, chosen: name })}
        />
      )}
      <div className="challenge-fields" key={offer.name}>
        {offer.fields.map((field) => (
          <FaultField
            key={field.name}
            field={field}
            value={textOf(field)}
            nodes={nodes}
            newcomer={false}
            timeBase={params}
            error={field === offer.fields.at(-1) ? error : null}
            change={(value) =>
              setEntered({ chosen, drafts: { ...drafts, [offer.name]: { ...draft, [field.name]: value } } })
            }
          />
        ))}
      </div>
      {note && <p className="note">{note}</p>}
      <button type="submit" aria-disabled={!canAct || !read.ok} onClickCapture={ignoreSecondClick}>
        <Icon name="bolt" />
        {read.ok ? actionLabel(t.faultMessages, read.value, params) : lookUpLabel(card.offers, offer.name)}
      </button>
      <p className="note">{howToGoOn()}</p>
      {!isLost && <Remedies run={run} />}
    </form>
  )
}

/** Lists the faults in force, each with the button that ends it. */
function Remedies({ run: handle }: RunProps) {
  const run = useLive(handle)
  const t = useMessages()
  const faults = faultsInForce(run, t)
  if (useIsViewedAs(run) || faults.length === 0) return null
  return (
    <ul className="challenge-remedies" aria-label={t.acting.inForce.label} onClickCapture={ignoreSecondClick}>
      {faults.map(({ key, text, remedy, end }) => (
        <li key={key}>
          {text}
          <button type="button" aria-label={`${remedy}: ${text}`} onClick={() => void end()}>
            {remedy}
          </button>
        </li>
      ))}
    </ul>
  )
}
