/**
 * Exports the lessons' questions in GIFT, a format that Moodle imports. The correct answers are computed by
 * running the lessons.
 */

import type { Answer, Question, ScenarioTrace } from '../lessons/lesson.ts'
import { fillFigures, type QuestionText } from '../lessons/lesson-text.ts'
import { LESSONS } from '../lessons/registry.ts'
import { loadAllMessages } from '../locales/index.ts'
import type { Language } from '../locales/language.ts'
import { nodeName } from '../locales/node-name.ts'
import { readScenario } from '../sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import { createLocalEngine } from '../sim/engine/traced/local-engine.ts'
import { createTrace } from '../sim/trace/trace.ts'

/** The signs that mean something in GIFT stand for themselves behind a backslash. */
const plain = (text: string): string => text.replace(/[~=#{}:\\]/g, (sign) => `\\${sign}`)

/** Runs a question to its answer, on one thread. */
const play = (question: Question): { readonly played: ScenarioTrace; readonly tick: number } => {
  const scenario = readScenario(question.scenario, LOCAL_REGISTRY)
  if (!scenario.ok) throw new Error(scenario.error.code)
  const { nodes, params } = scenario.value
  const trace = createTrace({ nodes, ticksPerRound: params.ticksPerRound })
  const engine = createLocalEngine({ scenario: scenario.value, registry: LOCAL_REGISTRY })
  for (const chunk of engine.run(question.lastRound * params.ticksPerRound)) trace.append(chunk)
  const played = { scenario: scenario.value, trace }
  const tick = question.end(played)
  if (tick === null) throw new Error('the run has no answer')
  return { played, tick }
}

/** What stands between the braces: the answers, and which is right. */
const answersOf = ({ form }: Question, answer: Answer, said: QuestionText): string => {
  const { choices = [], events = [] } = said
  const [right = 0] = answer
  switch (form.kind) {
    case 'choice':
      return choices
        .map(({ answer, reply }, i) => `\n  ${i === right ? '=' : '~'}${plain(answer)}#${plain(reply)}`)
        .join('')
    case 'number':
      // A tenth beside it is as good a guess.
      return `#${right}:${Math.max(form.step, Math.round(right / 10))}`
    case 'nodes':
      return `=${nodeName(right)}`
    case 'order':
      return answer.map((event, place) => `\n  =${place + 1} -> ${plain(events[event] ?? '')}`).join('')
    case 'curve':
      // One draws it, and a person looks at it.
      return ''
  }
}

/** All questions in a language. */
export const gift = async (language: Language): Promise<string> => {
  const t = await loadAllMessages(language)
  const parts: string[] = []
  for (const { name, load } of LESSONS) {
    const [{ questions }, texts] = await load()
    const title = t.lessonTitles[name]?.title ?? name
    for (const [at, question] of questions.entries()) {
      const said = texts[language].questions[at]
      if (said === undefined) continue
      const { played, tick } = play(question)
      const happened = fillFigures(said.happened, question.figures(played, tick), t)
      const unit = question.form.kind === 'number' ? ` (${question.form.unit})` : ''
      const answers = answersOf(question, question.answer(played, tick), said)
      const why = plain(`${happened} ${said.why}`)
      parts.push(
        `::${plain(`${title} ${at + 1}`)}:: ${plain(`${said.scene} ${said.question}${unit}`)} {${answers}\n  ####${why}\n}\n`,
      )
    }
  }
  return parts.join('\n')
}
