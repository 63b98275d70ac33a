import { nodeName } from '../../../locales/node-name.ts'
import { useMessages } from '../../../ui/words.ts'
import type { DraftQuestion } from './draft-question.ts'

interface CorrectAnswerProps {
  /** The prefix of the fields' ids. */
  readonly id: string
  readonly draft: DraftQuestion
  readonly nodes: number
  change(part: Partial<DraftQuestion>): void
}

/** The fields for the correct answer: a choice, a number or a node. */
export function CorrectAnswerFields({ id, draft, nodes, change }: CorrectAnswerProps) {
  const { make } = useMessages().lessons
  const { kind, right } = draft
  if (kind === 'choice') return <Choices id={id} draft={draft} change={change} />
  if (kind === 'number')
    return (
      <>
        <label htmlFor={`${id}-number`}>{make.rightNumber}</label>
        <input
          id={`${id}-number`}
          type="number"
          min={0}
          max={100_000}
          value={right}
          onChange={(event) => change({ right: Math.max(0, Math.round(Number(event.target.value))) })}
        />
      </>
    )
  return (
    <>
      <label htmlFor={`${id}-node`}>{make.rightNode}</label>
      <select
        id={`${id}-node`}
        value={right}
        onChange={(event) => change({ right: Number(event.target.value) })}
      >
        {Array.from({ length: nodes }, (_, node) => (
          <option key={nodeName(node)} value={node}>
            {nodeName(node)}
          </option>
        ))}
      </select>
    </>
  )
}

function Choices({ id, draft: { answers, right }, change }: Omit<CorrectAnswerProps, 'nodes'>) {
  const { make } = useMessages().lessons
  return (
    <fieldset>
      <legend>{make.answers}</legend>
      {answers.map((answer, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a choice is identified by its index.
        <div key={i} className="maker-answer">
          <input
            type="radio"
            name={`${id}-right`}
            aria-label={make.isRight(i + 1)}
            checked={right === i}
            onChange={() => change({ right: i })}
          />
          <input
            type="text"
            maxLength={200}
            aria-label={make.answer(i + 1)}
            value={answer}
            onChange={(event) => change({ answers: answers.with(i, event.target.value) })}
          />
        </div>
      ))}
    </fieldset>
  )
}
