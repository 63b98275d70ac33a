/** The exported questions stand alone, and mark no expected mistake as right. */
import { describe, expect, test } from 'vitest'
import { lessonsAsGift, worksheetsAsGift } from '../../../src/features/course/cli/gift.ts'
import { writeGift } from '../../../src/features/course/gift.ts'
import { enQuiz } from '../../../src/features/course/messages/en/quiz.ts'
import { zhQuiz } from '../../../src/features/course/messages/zh/quiz.ts'
import { LESSONS } from '../../../src/features/course/registry.ts'
import { toleranceOf } from '../../../src/features/course/tolerance.ts'
import { loadMessages } from '../../../src/locales/index.ts'
import { slowTest, someOf } from '../../support/cases.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'

/** By numeric question: what reasoning gives, and the values that the mistakes in the teacher's notes lead to. */
const NUMBERS: Record<string, { right: number[]; wrong: number[] }> = {
  'rumour 1': { right: [5, 6], wrong: [3, 7, 8] },
  'asking 1': { right: [5, 6], wrong: [1] },
  'asking 2': { right: [2, 3, 4], wrong: [5, 6, 7] },
  'topology 1': { right: [29, 30], wrong: [15] },
  'topology 2': { right: [28], wrong: [14, 112] },
  'patience 1': { right: [8, 10, 12], wrong: [0, 5, 7, 13] },
  'patience 2': { right: [50], wrong: [0, 10] },
  'growing 1': { right: [2000, 2250, 2500], wrong: [1500, 3000, 10_000] },
  'watchman 1': { right: [1250], wrong: [1000] },
  'clock 2': { right: [65_000], wrong: [5000, 55_000, 60_000] },
  'cost 1': { right: [31], wrong: [30, 32] },
  'cost 2': { right: [2], wrong: [1, 3] },
  'replicas 2': { right: [6], wrong: [0, 5, 7, 12] },
  'averaging 2': { right: [6], wrong: [0, 5, 5.5, 7] },
}

const lessons = await Promise.all(LESSONS.map(async ({ name, load }) => ({ name, loaded: await load() })))
const questions = lessons.flatMap(({ name, loaded: [lesson, texts] }) =>
  lesson.questions.map((question, at) => ({ id: `${name} ${at + 1}`, name, at, question, texts })),
)

test('every numeric question has its expected mistakes listed', () => {
  const numeric = questions.filter(({ question }) => question.form.kind === 'number')
  expect(numeric.map(({ id }) => id)).toEqual(Object.keys(NUMBERS))
})

test.each(
  someOf(
    questions.filter(({ id }) => id in NUMBERS),
    4,
  ),
)(
  '$id accepts what reasoning gives, and names a misconception for wrong numbers only',
  ({ id, question }) => {
    const { mistakes = [], isEstimate, form } = question
    const scenario = scenarioOf(question.scenario)
    const played = { scenario, trace: traceOf(scenario, play(scenario, question.lastRound)) }
    const [answer] = question.answer(played, question.end(played) ?? 0)
    const tolerance = toleranceOf(answer, form.step, isEstimate)
    const { right, wrong } = NUMBERS[id]
    expect([...right, ...wrong].filter((one) => Math.abs(one - answer) <= tolerance)).toEqual(right)
    expect(mistakes).not.toEqual([])
    for (const [low, high] of mistakes) {
      expect(low >= form.minimum && high <= form.maximum, 'the slider reaches it').toBe(true)
      expect(high < answer - tolerance || low > answer + tolerance, `${low} to ${high}`).toBe(true)
    }
  },
)

slowTest('the export accepts the right numbers and no expected mistake, and links to each run', async () => {
  const exported = (await lessonsAsGift('en', new URL('https://example.org/gossip/#old'))).split('\n\n')
  const { lessonTitles } = await loadMessages('en')
  const asked = questions.filter(({ question }) => question.form.kind !== 'curve')
  expect(exported).toHaveLength(asked.length)
  for (const [index, { id, name, at }] of asked.entries()) {
    const gift = exported[index]?.replace(/\\([:=])/g, '$1') ?? ''
    expect(gift).toContain(`::${lessonTitles[name]?.title} ${at + 1}::`)
    expect(gift).toContain(`https://example.org/gossip/?lesson=${name}&at=${at + 1}-ask&locale=en {`)
    const ranges = [...gift.matchAll(/(?:\{#|\n {2}=)([\d.]+):([\d.]+)/g)]
    const { right = [], wrong = [] } = NUMBERS[id] ?? {}
    const accepted = [...right, ...wrong].filter((one) =>
      ranges.some(([, value, tolerance]) => Math.abs(one - Number(value)) <= Number(tolerance)),
    )
    expect(accepted, id).toEqual(right)
    if (id in NUMBERS) expect(ranges[0][2], `${id} begins with the exact value`).toBe('0')
    if (id === 'asking 1') expect(gift).toContain('{#\n  =5:0\n  =5:1\n')
  }
})

test('an ordering question has the events on the left, which Moodle shuffles', () => {
  const answers = { kind: 'order', events: ['ping', 'ack'] }
  expect(writeGift([{ title: '', text: '', answers, why: '' }])).toContain('=ping -> 1\n  =ack -> 2')
})

test('an exported exercise links to its seed', async () => {
  const gift = await worksheetsAsGift(['group a'], 'zh', new URL('https://example.org/'))
  expect(gift).toContain('https\\://example.org/?lesson\\=exercise-merge&at\\=group+a&locale\\=zh {')
})

/** Words that point at the picture or at the question before. */
const LEANING = {
  en: /\b(this (time|cluster|run)|these nodes|now|so far|as before|the same (run|ring)|the changes|watch|look at|draw|row)\b/i,
  zh: /这次|这一次|现在|刚才|此前|还是|留意|画出|所在的行|和以前|这些改动/,
}

/** Feedback may speak of the run that it reports, but not of another question. */
const LOOKING_BACK = {
  en: /\b(by now|as before|the changes?|change the outcome|on the line|column)\b/i,
  zh: /刚才|照样|如今|结果完全不同/,
}

describe.each([
  ['en', enQuiz],
  ['zh', zhQuiz],
] as const)('in %s', (language, quiz) => {
  test('every question is worded for a quiz, unless it is drawn', () => {
    const worded = lessons.map(({ name, loaded: [lesson] }) => [
      name,
      lesson.questions.map(({ form }) => (form.kind === 'curve' ? null : expect.any(String))),
    ])
    expect(quiz.questions).toEqual(Object.fromEntries(worded))
  })

  test('no question or choice leans on a picture or on another question', () => {
    const shown = questions.flatMap(({ name, at, texts }) => {
      const { choices = [], events = [] } = texts[language].questions[at] ?? {}
      return [quiz.questions[name]?.[at] ?? '', ...choices.map(({ answer }) => answer), ...events]
    })
    expect(shown.filter((text) => LEANING[language].test(text))).toEqual([])
  })

  test('no feedback leans on another question, or names a node that its question does not', () => {
    for (const { id, name, at, texts } of questions) {
      const asked = quiz.questions[name]?.[at]
      if (!asked) continue
      const { choices = [], happened, why } = texts[language].questions[at] ?? {}
      const feedback = [...choices.map(({ reply }) => reply), happened, why].join(' ')
      expect.soft(feedback, id).not.toMatch(LOOKING_BACK[language])
      // The ring's question says how to find the watchers of any node.
      if (name === 'completeness') continue
      const shown = [asked, ...choices.map(({ answer }) => answer)].join(' ')
      const unknown = feedback.match(/\bn\d+/g)?.filter((node) => !shown.includes(node)) ?? []
      expect.soft(unknown, id).toEqual([])
    }
  })
})
