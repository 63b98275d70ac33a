/** The guess input for a multiple-choice question. */
import './guess.css'
import { useId } from 'react'
import { Icon } from '../../../../ui/icon.tsx'
import { useMessages } from '../../../../ui/messages.ts'
import type { ChoiceForm } from '../../lesson.ts'
import type { GuessProps } from './guess-props.ts'

/** Each wrong choice is a common misconception, and gets its own feedback. */
export function ChoiceGuess(props: GuessProps<ChoiceForm>) {
  const { texts, guess, truth, isOver, change } = props
  const { lessons } = useMessages()
  const name = useId()
  const selected = guess?.[0]
  const choices = texts.choices ?? []
  if (change)
    return (
      <fieldset className="choice-guess" aria-label={texts.question}>
        {choices.map(({ answer }, i) => (
          <label key={answer} className="choice-answer">
            <input type="radio" name={name} checked={selected === i} onChange={() => change([i])} />
            <span>{answer}</span>
          </label>
        ))}
      </fieldset>
    )
  const happened = isOver ? truth?.[0] : undefined
  return (
    <ul className="choice-guess">
      {choices.map(({ answer, reply }, i) => {
        const isWrong = happened !== undefined && selected === i && happened !== i
        return (
          <li
            key={answer}
            className={happened === i ? 'choice-answer true' : 'choice-answer'}
            data-wrong={isWrong}
          >
            {happened === i && <Icon name="check" />}
            {isWrong && '✗'}
            <span>{answer}</span>
            {selected === i && <em>{lessons.you}</em>}
            {isWrong && reply !== '' && <p className="lesson-reply">{reply}</p>}
          </li>
        )
      })}
    </ul>
  )
}
