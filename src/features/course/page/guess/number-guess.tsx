/** The guess input for a number. */
import './guess.css'
import { ticks } from 'd3'
import { useId } from 'react'
import { useMessages } from '../../../../ui/messages.ts'
import { NumberField } from '../../../../views/fields/number-field.tsx'
import type { Answer, NumberForm } from '../../lesson.ts'
import { MAX_DECIMALS } from '../../lesson-file.ts'
import { toleranceOf } from '../../tolerance.ts'
import type { GuessProps } from './guess-props.ts'

/** The number of dots that fit in a stack at their full height. */
const FULL_STACK = 15

/** A slider or a field. Afterwards a scale shows this run's answer and those of the runs with other seeds. */
export function NumberGuess(props: GuessProps<NumberForm>) {
  const { form, isEstimate, mistakes = [], texts, guess, truth, isOver, others, change } = props
  const { lessons, steps } = useMessages()
  const id = useId()
  const { step, unit } = form
  const [value] = guess ?? []
  const happened = truth?.[0]
  const isMarked = isOver && value !== undefined && happened !== undefined
  const mark = isMarked
    ? markOf(value, happened, toleranceOf(happened, step, isEstimate), lessons.units[unit])
    : null
  const mistake =
    isMarked && mark === 'wrong'
      ? (texts.mistakes?.[mistakes.findIndex((range) => isWithin(value, range))] ?? texts.hint)
      : undefined
  const direction = isMarked && value > happened ? lessons.tooHigh : lessons.tooLow
  const [minimum, maximum] =
    isMarked && mark === 'wrong' ? rangeAround(happened, value, others, form) : [form.minimum, form.maximum]
  const label = (number: string): string => (change ? number : lessons.youSaid(number))
  const shareOf = (number: number): number =>
    (Math.min(Math.max(number, minimum), maximum) - minimum) / (maximum - minimum)
  const toPercent = (number: number): string => `${100 * shareOf(number)}%`
  /** Shifts a label so that it does not overflow either end of the scale. */
  const labelShift = (number: number) => ({ transform: `translateX(-${toPercent(number)})` })
  const middle = minimum + Math.round((maximum - minimum) / 2 / step) * step
  const tickLabel = lessons.units[unit === 'ms' || unit === 'percent' ? unit : 'count']
  const dots = stackDots(others)
  const tallest = Math.max(FULL_STACK, ...dots.map(({ below }) => below + 1))
  if (change && form.isTyped)
    return (
      <div className="lesson-answer">
        <label htmlFor={id}>{lessons.slider}</label>
        <NumberField
          id={id}
          optional
          keptAs="prediction"
          spec={{ minimum, maximum, decimals: MAX_DECIMALS }}
          value={value ?? Number.NaN}
          change={(typed) => change(Number.isNaN(typed) ? [] : [typed])}
        />
      </div>
    )
  return (
    <div className="number-guess">
      {(change || value !== undefined) && (
        <span
          aria-live="polite"
          aria-atomic="true"
          className={value === undefined ? 'guessed-number none' : 'guessed-number'}
          // The slider says its own value.
          aria-hidden={change ? true : undefined}
        >
          {value === undefined ? lessons.unset : label(lessons.units[unit](value))}
          {mark && steps.space + (mark === 'wrong' ? direction : lessons.marks[mark])}
        </span>
      )}
      {mistake && <p className="lesson-reply">{mistake}</p>}
      {mark !== null && mark !== 'right' && (
        <p className="note lesson-marking">{isEstimate ? lessons.marking.estimate : lessons.marking.exact}</p>
      )}
      {isOver && happened !== undefined && texts.happened === '' && (
        <p className="lesson-happened">{lessons.answerIs(lessons.units[unit](happened))}</p>
      )}
      {change ? (
        <input
          type="range"
          data-walked
          aria-label={lessons.slider}
          aria-valuetext={value === undefined ? lessons.noPrediction : lessons.units[unit](value)}
          min={minimum}
          max={maximum}
          step={step}
          value={value ?? middle}
          onChange={(event) => change([Number(event.target.value)])}
          // Lets the student pick the initial value without moving the slider away and back.
          onPointerUp={(event) => change([Number(event.currentTarget.value)])}
        />
      ) : (
        <div className="number-scale" aria-hidden="true">
          {ticks(minimum, maximum, 5)
            .filter(Number.isInteger)
            .map((tick) => (
              <small key={tick} style={{ left: toPercent(tick) }}>
                {tickLabel(tick)}
              </small>
            ))}
          {happened !== undefined && (
            <b className="truth-mark" style={{ left: toPercent(happened) }}>
              <span style={labelShift(happened)}>{lessons.thisRun}</span>
            </b>
          )}
          {dots.map(({ value: other, below }) => (
            <i
              key={`${other} ${below}`}
              className="other"
              style={{
                left: toPercent(other),
                bottom: `calc(var(--stack-height) * ${below / tallest})`,
                height: `max(1px, var(--stack-height) / ${tallest} - 1px)`,
              }}
            />
          ))}
          {value !== undefined && (
            <b className="guess-mark" style={{ left: toPercent(value) }}>
              <span style={labelShift(value)}>{lessons.you}</span>
            </b>
          )}
        </div>
      )}
      {change && (
        <p className="number-ends" aria-hidden="true">
          <span>{lessons.units[unit](minimum)}</span>
          <span>{lessons.units[unit](maximum)}</span>
        </p>
      )}
    </div>
  )
}

/** Marks a guess as the exported quiz does. One that reads like the displayed answer is right, and not just close. */
function markOf(guess: number, answer: number, tolerance: number, format: (value: number) => string) {
  if (Math.abs(guess - answer) > tolerance) return 'wrong'
  return format(guess) === format(answer) ? 'right' : 'close'
}

const isWithin = (value: number, [low, high]: readonly [number, number]): boolean =>
  value >= low && value <= high

/** Zooms in on a near miss, whose marker would merge with the answer's. The other runs stay in view. */
function rangeAround(answer: number, guess: number, others: readonly Answer[], form: NumberForm) {
  const spread = others.map(([other = answer]) => Math.abs(other - answer))
  const reach = Math.max(5 * Math.abs(guess - answer), ...spread)
  return [Math.max(form.minimum, answer - reach), Math.min(form.maximum, answer + reach)] as const
}

interface Dot {
  readonly value: number
  /** The number of earlier runs with the same value. */
  readonly below: number
}

/** Returns one dot per run, stacked by value. */
function stackDots(others: readonly Answer[]): readonly Dot[] {
  const heights = new Map<number, number>()
  return others.map(([value = 0]) => {
    const below = heights.get(value) ?? 0
    heights.set(value, below + 1)
    return { value, below }
  })
}
