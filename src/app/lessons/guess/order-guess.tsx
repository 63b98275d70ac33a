import './choice-guess.css'
import './order-guess.css'
import type { Answer, OrderForm } from '../../../lessons/lesson.ts'
import { useLaterWords } from '../../../ui/words.ts'
import type { GuessProps } from './guess.ts'
import { Tally } from './tally.tsx'

/** Some events, pressed in the order in which one expects them; then in the order in which they happened. */
export function OrderGuess(props: GuessProps<OrderForm>) {
  const { texts, guess, truth, others, showsOthers, change } = props
  const { lessons, format } = useLaterWords()
  const { order: words } = lessons
  const events = texts.events ?? []
  const placeIn = (answer: Answer | null, event: number): number => (answer?.indexOf(event) ?? -1) + 1
  if (change) {
    const press = (event: number): void => {
      const chosen = guess ?? []
      change(chosen.includes(event) ? chosen.filter((one) => one !== event) : [...chosen, event])
    }
    return (
      <>
        <fieldset className="choice-guess order-guess" aria-label={texts.question}>
          {events.map((event, i) => {
            const place = placeIn(guess, i)
            return (
              <button
                key={event}
                type="button"
                className="choice-answer"
                aria-pressed={place > 0}
                onClick={() => press(i)}
              >
                <b>{place > 0 && format.number(place)}</b>
                <span>{event}</span>
              </button>
            )
          })}
        </fieldset>
        <p className="hint">{words.help}</p>
      </>
    )
  }
  const happened = truth ?? []
  const waiting = events.map((_, i) => i).filter((event) => !happened.includes(event))
  const shareOf = (event: number): number =>
    others.filter((other) => placeIn(other, event) === placeIn(happened, event)).length / others.length
  return (
    <ol className="choice-guess order-guess">
      {[...happened, ...waiting].map((event) => {
        const [place, guessed] = [placeIn(happened, event), placeIn(guess, event)]
        return (
          <li key={events[event]} className={place > 0 ? 'choice-answer true' : 'choice-answer'}>
            <b>{place > 0 && format.number(place)}</b>
            <span>{events[event]}</span>
            {guessed > 0 && <em>{words.you(guessed)}</em>}
            {showsOthers && (
              <small>
                <Tally longest={format.percent(1)}>
                  {others.length > 0 && format.percent(shareOf(event))}
                </Tally>
              </small>
            )}
          </li>
        )
      })}
    </ol>
  )
}
