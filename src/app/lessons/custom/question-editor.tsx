/** The form in which a teacher turns the current moment of a run into a question. */
import { useId, useState } from 'react'
import { nodeName } from '../../../locales/node-name.ts'
import type { RunProps } from '../../../session/session.ts'
import { useMessages } from '../../../ui/messages.ts'
import { NumberField } from '../../../views/number-field.tsx'
import { usePlayer } from '../../../views/use-run.ts'
import { shareRequest } from '../../playground/share/share-request.ts'
import { readCustomLesson } from './custom-lesson.ts'
import { ANSWER_KINDS, type DraftQuestion, draftToLesson, NEW_QUESTION } from './draft-question.ts'
import './question-editor.css'

/** Edits a question that is answered at the cursor, and opens the Share dialog for it. */
export function QuestionEditor({ run }: RunProps) {
  const { lessons, errors } = useMessages()
  const { make } = lessons
  const id = useId()
  const [draft, setDraft] = useState(NEW_QUESTION)
  const tick = usePlayer(run, ({ cursorTick }) => Math.floor(cursorTick))
  if (run.kind !== 'trace') return <p className="hint">{errors['needs-trace']({})}</p>
  if (tick === 0) return <p className="hint">{make.tooEarly}</p>

  const change = (part: Partial<DraftQuestion>): void => setDraft({ ...draft, ...part })
  const lesson = draftToLesson(draft, run, tick)
  return (
    <form
      className="question-maker"
      onSubmit={(event) => {
        event.preventDefault()
        shareRequest.set({ subject: lesson })
      }}
    >
      <label htmlFor={`${id}-question`}>{make.question}</label>
      <input
        id={`${id}-question`}
        type="text"
        maxLength={200}
        value={draft.question}
        onChange={(event) => change({ question: event.target.value })}
      />
      <label htmlFor={`${id}-kind`}>{make.kind}</label>
      <select
        id={`${id}-kind`}
        value={draft.kind}
        onChange={({ target }) =>
          change({ kind: ANSWER_KINDS.find((one) => one === target.value) ?? 'choice', right: 0 })
        }
      >
        {ANSWER_KINDS.map((one) => (
          <option key={one} value={one}>
            {make.kinds[one]}
          </option>
        ))}
      </select>
      <CorrectAnswerFields id={id} draft={draft} nodes={run.store.get().scenario.nodes} change={change} />
      <label htmlFor={`${id}-before`}>{make.before}</label>
      <NumberField
        id={`${id}-before`}
        spec={{ unit: 'rounds', minimum: 1, maximum: 1000, timeBase: run.store.get().scenario.params }}
        value={draft.before}
        change={(before) => change({ before })}
      />
      <label htmlFor={`${id}-why`}>{make.why}</label>
      <input
        id={`${id}-why`}
        type="text"
        maxLength={1000}
        value={draft.why}
        onChange={(event) => change({ why: event.target.value })}
      />
      <button type="submit" className="prime" disabled={!readCustomLesson(lesson, run.registry).ok}>
        {make.finish}
      </button>
    </form>
  )
}

interface CorrectAnswerProps {
  /** The prefix of the fields' ids. */
  readonly id: string
  readonly draft: DraftQuestion
  readonly nodes: number
  change(part: Partial<DraftQuestion>): void
}

/** The fields for the correct answer: a choice, a number or a node. */
function CorrectAnswerFields({ id, draft, nodes, change }: CorrectAnswerProps) {
  const { make } = useMessages().lessons
  const { kind, right } = draft
  if (kind === 'choice') return <Choices id={id} draft={draft} change={change} />
  if (kind === 'number')
    return (
      <>
        <label htmlFor={`${id}-number`}>{make.rightNumber}</label>
        <NumberField
          id={`${id}-number`}
          spec={{ minimum: 0, maximum: 100_000 }}
          value={right}
          change={(next) => change({ right: next })}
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
