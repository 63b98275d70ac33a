/** Lesson texts are complete, and short enough for a first-year student to read aloud once. */
import { describe, expect, test } from 'vitest'
import { keepUnits, type LessonText } from '../../../src/features/course/lesson-text.ts'
import { LESSONS } from '../../../src/features/course/registry.ts'
import { loadMessages } from '../../../src/locales/index.ts'
import { LANGUAGES } from '../../../src/locales/language.ts'

const MAX_WORDS = { en: 20, zh: 45 } as const
const MAX_WHY = { en: 60, zh: 130 } as const
const MAX_MINUTES = 6

/** Words in English, characters in Chinese. */
const lengthOf = (text: string, language: 'en' | 'zh') =>
  language === 'en' ? text.split(/\s+/).filter((word) => /[\p{L}\p{N}{]/u.test(word)).length : text.length

const sentencesOf = (text: string) => text.split(/(?<=[.!?:]["”]?)\s+|(?<=[。！？：])/u)

const textsOf = ({ questions, practice, practiceHint }: LessonText) => [
  practice,
  ...[practiceHint, ...questions.map(({ hint }) => hint)].filter((hint) => hint !== undefined),
  ...questions.flatMap(({ picture }) => picture ?? []),
  ...questions.flatMap(({ scene, question, happened, why, choices = [], events = [], mistakes = [] }) => [
    scene,
    question,
    happened,
    why,
    ...events,
    ...mistakes,
    ...choices.flatMap(({ answer, reply }) => [answer, reply]),
  ]),
]

for (const { name, load, minutes } of LESSONS) {
  const [{ questions, practice }, words] = await load()

  describe(`the lesson "${name}"`, () => {
    test('stays within the time limit', () => expect(minutes).toBeLessThanOrEqual(MAX_MINUTES))

    // A Chinese heading breaks only at punctuation and spaces, unless a clause is longer than a phone's line.
    test('has Chinese headings whose clauses fit on a line', () => {
      const headings = words.zh.questions.flatMap(({ question, happened }) => [question, happened])
      expect(headings.filter((heading) => /\p{Script=Han}{16}/u.test(heading))).toEqual([])
    })

    for (const language of LANGUAGES) {
      const text = words[language]

      test(`has a title and all its texts in ${language}`, async () => {
        expect((await loadMessages(language)).lessonTitles[name]?.title).toBeTruthy()
        expect(text.questions).toHaveLength(questions.length)
        expect(textsOf(text).filter((text) => text.trim() === '')).toEqual([])
        for (const [at, { form, mistakes }] of questions.entries()) {
          expect(text.questions[at]?.mistakes?.length).toBe(mistakes?.length)
          expect(text.questions[at]?.choices?.length ?? 0).toBe(form.kind === 'choice' ? form.choices : 0)
          expect(text.questions[at]?.events?.length ?? 0).toBe(form.kind === 'order' ? form.events : 0)
        }
      })

      test(`has a hint for every wrong number, curve, yes or no in ${language}`, () => {
        expect(text.practiceHint !== undefined).toBe(practice.check !== undefined)
        for (const [at, { form }] of questions.entries())
          expect(text.questions[at]?.hint !== undefined).toBe(form.kind === 'number' || form.kind === 'curve')
      })

      test(`has short sentences and a short explanation in ${language}`, () => {
        const long = textsOf(text)
          .flatMap(sentencesOf)
          .filter((sentence) => lengthOf(sentence, language) > MAX_WORDS[language])
        expect(long).toEqual([])
        const wordy = text.questions.filter(({ why }) => lengthOf(why, language) > MAX_WHY[language])
        expect(wordy.map(({ why }) => why)).toEqual([])
      })
    }
  })
}

test('the introduction links to the first lesson by its title', async () => {
  for (const language of LANGUAGES) {
    const { intro, lessonTitles } = await loadMessages(language)
    expect(intro.lesson).toBe(lessonTitles.rumour?.title)
  }
})

test('a number stays with its Chinese measure word, but a line may break after a name', () => {
  expect(keepUnits('4.5 轮后，12 个节点和 n15 以及 web-2 都在 round 3 of 4')).toBe(
    '4.5\u00a0轮后，12\u00a0个节点和 n15 以及 web-2 都在 round 3 of 4',
  )
})
