/** A problem's blanks: as a list of fields, or as cells of its table. */
import '../guess/guess.css'
import './exercises.css'
import { type ReactNode, useId } from 'react'
import type { Messages } from '../../../../locales/index.ts'
import { useMessages } from '../../../../ui/messages.ts'
import { type Blank, keyOf, type Mark, type ProblemTable } from '../../exercises/exercise.ts'
import { EXERCISE_TEXTS } from '../../exercises/registry.ts'

export interface FieldProps {
  readonly blank: Blank
  readonly written: string
  /** Null until this answer has been checked. */
  readonly mark: Mark | null
  readonly showsKey: boolean
  change(written: string): void
}

/** Returns what is wrong with an answer, or null. */
function feedbackOn(mark: Mark | null, { exercises }: Messages): string | null {
  if (mark?.kind === 'wrong') return mark.reply
  return mark?.kind === 'unreadable' ? exercises.unreadable : null
}

/** A question with its input, its mark and its feedback. */
export function BlankField(props: FieldProps) {
  const { blank, written, mark, showsKey, change } = props
  const messages = useMessages()
  const text = EXERCISE_TEXTS[messages.language]
  const id = useId()
  const feedback = feedbackOn(mark, messages)
  return (
    <fieldset className="blank" aria-describedby={`${id}-feedback`}>
      <legend>{blank.label}</legend>
      <div className="blank-answer">
        {blank.kind === 'number' ? (
          <>
            <NumberCell {...props} />
            {blank.unit && text.units[blank.unit]}
            <MarkSign mark={mark} />
          </>
        ) : (
          <div className={blank.options.length > 2 ? 'choice-guess' : 'choice-guess blank-pair'}>
            {blank.options.map((option, at) => (
              <label key={option.text} className="choice-answer">
                <input
                  type="radio"
                  name={id}
                  checked={written === String(at)}
                  onChange={() => change(String(at))}
                />
                <span>{option.text}</span>
                <MarkSign mark={written === String(at) ? mark : null} />
              </label>
            ))}
          </div>
        )}
      </div>
      <div id={`${id}-feedback`}>
        {feedback && <p className="blank-feedback">{feedback}</p>}
        {showsKey && mark?.kind !== 'right' && (
          <p className="blank-key">{messages.exercises.key(keyOf(blank, text))}</p>
        )}
      </div>
    </fieldset>
  )
}

/** A blank in a table, where the feedback has no room. */
export function BlankCell(props: FieldProps) {
  const { blank, mark, showsKey } = props
  return (
    <span className="blank-answer">
      <NumberCell {...props} />
      {showsKey && mark?.kind !== 'right' ? (
        <b className="blank-key">{blank.answer}</b>
      ) : (
        <MarkSign mark={mark} />
      )}
    </span>
  )
}

/** The feedback on a table's cells. One misconception is named once, with all cells that show it. */
export function TableFeedback({ fields }: { readonly fields: readonly FieldProps[] }) {
  const messages = useMessages()
  const replies = fields.map(({ mark }) => feedbackOn(mark, messages))
  return [...new Set(replies)].map(
    (reply) =>
      reply && (
        <p key={reply} className="blank-feedback">
          <b>
            {messages.format.list(
              fields.flatMap(({ blank }, at) => (replies[at] === reply ? blank.label : [])),
            )}
          </b>
          {reply}
        </p>
      ),
  )
}

function NumberCell({ blank, written, mark, change }: FieldProps) {
  return (
    <input
      type="text"
      inputMode="decimal"
      autoComplete="off"
      aria-label={blank.label}
      aria-invalid={mark?.kind === 'wrong' || mark?.kind === 'unreadable'}
      value={written}
      onChange={({ target }) => change(target.value)}
    />
  )
}

function MarkSign({ mark }: Pick<FieldProps, 'mark'>) {
  const { exercises } = useMessages()
  if (mark === null || mark.kind === 'empty') return <span className="blank-mark" />
  const isRight = mark.kind === 'right'
  return (
    <span
      className={isRight ? 'blank-mark right' : 'blank-mark'}
      role="img"
      aria-label={isRight ? exercises.right : exercises.wrong}
    >
      {isRight ? '✓' : '✗'}
    </span>
  )
}

interface TableProps {
  readonly table: ProblemTable
  /** Renders the blank with this index. */
  cell(blank: number): ReactNode
}

export function BlankTable({ table: { caption, groups, rows }, cell }: TableProps) {
  const blankColumns = groups.at(-1)?.columns ?? []
  const columns = groups.flatMap(({ heading, columns }) =>
    columns.map((name) => ({ name, key: heading + name })),
  )
  return (
    <table className="blank-table">
      <caption>{caption}</caption>
      <thead>
        <tr>
          <td rowSpan={2} />
          {groups.map(({ heading, columns }) => (
            <th key={heading} colSpan={columns.length}>
              {heading}
            </th>
          ))}
        </tr>
        <tr>
          {columns.map(({ name, key }) => (
            <th key={key}>{name}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([name, ...given], row) => (
          <tr key={name}>
            <th scope="row" translate="no">
              {name}
            </th>
            {columns.map(({ key }, at) => (
              <td key={key}>{given[at] ?? cell(row * blankColumns.length + at - given.length)}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
