/** Exports a worksheet to Moodle. GIFT has one answer per question, so each blank becomes a question. */
import type { Messages } from '../../../locales/index.ts'
import { type GiftAnswers, writeGift } from '../gift.ts'
import { type Blank, mistakeTolerance, type ProblemTable } from './exercise.ts'
import { type DrawnExercise, EXERCISE_TEXTS } from './registry.ts'

/** `linkTo` returns the lines that end each question of an exercise. */
export function worksheetAsGift(
  exercises: readonly DrawnExercise[],
  seed: string,
  t: Messages,
  linkTo: (name: string) => readonly string[] = () => [],
): string {
  const { units } = EXERCISE_TEXTS[t.language]
  return writeGift(
    exercises.flatMap(({ name, toProblem }) => {
      const { statement, table, blanks, why } = toProblem(t.language)
      return blanks.map((blank, at) => {
        const unit = blank.kind === 'number' && blank.unit ? ` (${units[blank.unit]})` : ''
        return {
          title: `${t.exerciseTitles[name]?.title} ${at + 1} (${seed})`,
          text: [statement, ...(table ? tableLines(table) : []), blank.label + unit, ...linkTo(name)].join(
            '\n',
          ),
          answers: answersOf(blank),
          why,
        }
      })
    }),
  )
}

/** Writes the given cells of each row on one line, each after its headings. */
function tableLines({ groups, rows }: ProblemTable): readonly string[] {
  const headings = groups.flatMap(({ heading, columns }) => columns.map((column) => `${heading} ${column}`))
  return rows.map(
    ([name, ...cells]) => `${name}: ${cells.map((cell, at) => `${headings[at]} ${cell}`).join('; ')}`,
  )
}

function answersOf(blank: Blank): GiftAnswers {
  if (blank.kind === 'choice') {
    const options = blank.options.map(({ text, reply }, at) => ({
      text,
      reply: at === blank.answer ? '' : reply,
    }))
    return { kind: 'choice', options, right: blank.answer }
  }
  return {
    kind: 'number',
    right: { value: blank.answer, tolerance: blank.tolerance },
    wrong: blank.mistakes.map((mistake) => ({ ...mistake, tolerance: mistakeTolerance(blank, mistake) })),
  }
}
