/**
 * Exports the lessons' questions and the exercises for Moodle. The correct answers are computed by running
 * them.
 */

import { loadMessages } from '../../../locales/index.ts'
import type { Language } from '../../../locales/language.ts'
import { nodeName } from '../../../locales/node-name.ts'
import { absentNodes } from '../../../sim/core/actions/schedule.ts'
import { readScenario } from '../../../sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../sim/engine/registry.ts'
import { createLocalEngine } from '../../../sim/engine/traced/local-engine.ts'
import { createTrace } from '../../../sim/trace/trace.ts'
import { worksheetAsGift } from '../exercises/export.ts'
import { EXERCISE_PREFIX } from '../exercises/list.ts'
import { drawWorksheet, readSeed } from '../exercises/registry.ts'
import { type GiftAnswers, type GiftQuestion, writeGift } from '../gift.ts'
import type { Answer, Question, ScenarioTrace } from '../lesson.ts'
import { fillFigures, type QuestionText } from '../lesson-text.ts'
import { enQuiz } from '../messages/en/quiz.ts'
import { zhQuiz } from '../messages/zh/quiz.ts'
import { LESSONS } from '../registry.ts'
import { toleranceOf } from '../tolerance.ts'

const QUIZ_TEXTS = { en: enQuiz, zh: zhQuiz }

/** Runs a scenario on one thread. */
function simulate(raw: object, rounds: number): ScenarioTrace {
  const read = readScenario(raw, LOCAL_REGISTRY)
  if (!read.ok) throw new Error(read.error.code)
  const scenario = read.value
  const { ticksPerRound } = scenario.params
  const absent = absentNodes(scenario.actions, LOCAL_REGISTRY.faults)
  const trace = createTrace({ nodes: scenario.nodes, ticksPerRound, absent })
  const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY })
  for (const chunk of engine.run(rounds * ticksPerRound)) trace.append(chunk)
  return { scenario, trace }
}

function answersOf({ form, isEstimate }: Question, answer: Answer, text: QuestionText): GiftAnswers {
  const { choices = [], events = [] } = text
  const [right = 0] = answer
  switch (form.kind) {
    case 'choice':
      return { kind: 'choice', right, options: choices.map(({ answer, reply }) => ({ text: answer, reply })) }
    case 'number':
      return {
        kind: 'number',
        right: { value: right, tolerance: 0 },
        accepted: { value: right, tolerance: toleranceOf(right, form.step, isEstimate) },
      }
    case 'nodes':
      return { kind: 'word', right: nodeName(right) }
    case 'order':
      return { kind: 'order', events: answer.map((event) => events[event] ?? '') }
    case 'none':
    case 'curve':
      throw new Error(`a quiz cannot mark the form "${form.kind}"`)
  }
}

/** Returns the line that links to a position in a lesson or an exercise; none without the page's address. */
function linkLines(base: URL | undefined, lesson: string, at: string, locale: Language): readonly string[] {
  if (base === undefined) return []
  const url = new URL(base)
  for (const [name, value] of Object.entries({ lesson, at, locale })) url.searchParams.set(name, value)
  url.hash = ''
  return [QUIZ_TEXTS[locale].link(url.href)]
}

/** Returns the questions of all lessons that can stand alone. `base` is the page's address. */
export async function lessonsAsGift(language: Language, base?: URL): Promise<string> {
  const t = await loadMessages(language)
  const quiz = QUIZ_TEXTS[language]
  const all: GiftQuestion[] = []
  for (const { name, load } of LESSONS) {
    const [{ questions }, texts] = await load()
    for (const [at, question] of questions.entries()) {
      const text = texts[language].questions[at]
      const asked = quiz.questions[name]?.[at]
      if (!text || !asked) continue
      const played = simulate(question.scenario, question.lastRound)
      const tick = question.end(played)
      if (tick === null) throw new Error('the run has no answer')
      const unit = question.form.kind === 'number' ? quiz.units[question.form.unit] : undefined
      all.push({
        title: `${t.lessonTitles[name]?.title ?? name} ${at + 1}`,
        text: [asked, ...(unit ? [unit] : []), ...linkLines(base, name, `${at + 1}-ask`, language)].join(
          '\n',
        ),
        answers: answersOf(question, question.answer(played, tick), text),
        why: `${fillFigures(text.happened, question.figures(played, tick), t)} ${text.why}`,
      })
    }
  }
  return writeGift(all)
}

/** Returns the worksheet of each seed. */
export async function worksheetsAsGift(
  seeds: readonly string[],
  language: Language,
  base?: URL,
): Promise<string> {
  const t = await loadMessages(language)
  const sheets: string[] = []
  for (const seed of seeds.map(readSeed)) {
    const exercises = await drawWorksheet(seed, async (scenario, rounds) => simulate(scenario, rounds))
    const linkTo = (name: string): readonly string[] =>
      linkLines(base, EXERCISE_PREFIX + name, seed, language)
    sheets.push(worksheetAsGift(exercises, seed, t, linkTo))
  }
  return sheets.join('\n')
}
