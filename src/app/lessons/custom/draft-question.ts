/** The draft behind the form for a custom question, and its conversion to a lesson file. */

import type { Run } from '../../../session/session.ts'
import { withoutDefaults } from '../../../sim/core/scenario.ts'
import type { AnswerFormJson, LessonJson } from './custom-lesson.ts'

/** The answer forms that the editor offers. */
export const ANSWER_KINDS = ['choice', 'number', 'nodes'] as const

/** A question being edited. */
export interface DraftQuestion {
  readonly question: string
  readonly why: string
  readonly kind: (typeof ANSWER_KINDS)[number]
  /** The choices. Empty ones are dropped. */
  readonly answers: readonly string[]
  /** The index of the correct choice, the correct number, or the correct node. */
  readonly right: number
  /** How many rounds before the answer the question is asked. */
  readonly before: number
}

const MAX_CHOICES = 4

export const NEW_QUESTION: DraftQuestion = {
  question: '',
  why: '',
  kind: 'choice',
  right: 0,
  before: 10,
  answers: Array.from({ length: MAX_CHOICES }, () => ''),
}

/** Builds a one-question lesson about the current run, answered at `tick`. */
export function draftToLesson(draft: DraftQuestion, run: Run, tick: number): LessonJson {
  const { scenario } = run.store.get()
  const question = draft.question.trim()
  return {
    version: 1,
    title: question,
    questions: [
      {
        scenario: withoutDefaults(scenario, run.registry),
        asked: Math.max(0, tick - draft.before * scenario.params.ticksPerRound),
        answered: tick,
        view: run.viewState.get().view,
        question,
        form: draftToForm(draft),
        why: draft.why.trim(),
      },
    ],
  }
}

function draftToForm({ kind, answers, right }: DraftQuestion): AnswerFormJson {
  if (kind === 'nodes') return { kind, right }
  if (kind === 'number') return { kind, minimum: 0, maximum: Math.max(10, right * 3), right }
  const choices = answers.map((answer) => answer.trim()).filter(Boolean)
  return { kind, answers: choices, right: choices.indexOf((answers[right] ?? '').trim()) }
}
