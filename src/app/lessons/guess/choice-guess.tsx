import './choice-guess.css'
import { useId } from 'react'
import type { ChoiceForm } from '../../../lessons/lesson.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useLaterWords } from '../../../ui/words.ts'
import type { GuessProps } from './guess.ts'
import { Tally } from './tally.tsx'

/** One of a few answers. Each wrong one is what many believe, and is answered. */
export function ChoiceGuess(props: GuessProps<ChoiceForm>) {
  const { texts, guess, truth, isOver, others, showsOthers, change } = props
  const { lessons, format } = useLaterWords()
  const name = useId()
  const chosen = guess?.[0]
  const choices = texts.choices ?? []
  if (change)
    return (
      <fieldset className="choice-guess" aria-label={texts.question}>
        {choices.map(({ answer }, i) => (
          <label key={answer} className="choice-answer">
            <input type="radio" name={name} checked={chosen === i} onChange={() => change([i])} />
            <span>{answer}</span>
          </label>
        ))}
      </fieldset>
    )
  const happened = isOver ? truth?.[0] : undefined
  const shareOf = (choice: number): number =>
    others.filter(([other]) => other === choice).length / others.length
  return (
    <>
      <ul className="choice-guess">
        {choices.map(({ answer }, i) => (
          <li key={answer} className={happened === i ? 'choice-answer true' : 'choice-answer'}>
            {happened === i && <Icon name="check" />}
            <span>{answer}</span>
            {chosen === i && <em>{lessons.you}</em>}
            {happened !== undefined && showsOthers && (
              <small>
                <Tally longest={format.percent(1)}>{others.length > 0 && format.percent(shareOf(i))}</Tally>
              </small>
            )}
          </li>
        ))}
      </ul>
      {happened !== undefined && chosen !== undefined && chosen !== happened && (
        <p>{choices[chosen]?.reply}</p>
      )}
    </>
  )
}
