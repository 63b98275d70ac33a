/** The guess input for an ordering question. */
import './guess.css'
import { useMessages } from '../../../../ui/messages.ts'
import type { Answer, OrderForm } from '../../lesson.ts'
import type { GuessProps } from './guess-props.ts'

/** The student clicks the events in the expected order. Afterwards they are listed in the actual order. */
export function OrderGuess(props: GuessProps<OrderForm>) {
  const { texts, guess, truth, isOver, change } = props
  const { lessons, format } = useMessages()
  const { order: t } = lessons
  const events = texts.events ?? []
  const rankIn = (answer: Answer | null, event: number): number => (answer?.indexOf(event) ?? -1) + 1
  if (change) {
    const press = (event: number): void => {
      const picked = guess ?? []
      change(picked.includes(event) ? picked.filter((one) => one !== event) : [...picked, event])
    }
    return (
      <>
        <p className="hint">{t.help}</p>
        <fieldset className="choice-guess order-guess" aria-label={texts.question}>
          {events.map((event, i) => {
            const rank = rankIn(guess, i)
            return (
              <button
                key={event}
                type="button"
                className="choice-answer"
                aria-pressed={rank > 0}
                onClick={() => press(i)}
              >
                <b>{rank > 0 && format.number(rank)}</b>
                <span>{event}</span>
              </button>
            )
          })}
        </fieldset>
      </>
    )
  }
  const happened = truth ?? []
  const waiting = events.map((_, i) => i).filter((event) => !happened.includes(event))
  // One misplaced event shifts all that follow, so only the first mistake is put into words.
  const firstMistake = guess?.findIndex((event, at) => at < happened.length && event !== happened[at]) ?? -1
  const [earlier, later] = [happened, guess].map((order) => events[order?.[firstMistake] ?? -1])
  return (
    <>
      {isOver && earlier && later && <p className="lesson-reply">{t.before(earlier, later)}</p>}
      <ol className="choice-guess order-guess">
        {[...happened, ...waiting].map((event) => {
          const [rank, guessed] = [rankIn(happened, event), rankIn(guess, event)]
          const isWrong = rank > 0 && guessed > 0 && guessed !== rank
          return (
            <li
              key={events[event]}
              className={rank > 0 ? 'choice-answer true' : 'choice-answer'}
              data-wrong={isWrong}
            >
              <b>{rank > 0 && format.number(rank)}</b>
              <span>{events[event]}</span>
              {guessed > 0 && <em>{isWrong ? `✗ ${t.you(guessed)}` : t.you(guessed)}</em>}
            </li>
          )
        })}
      </ol>
    </>
  )
}
