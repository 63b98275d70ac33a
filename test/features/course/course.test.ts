/** The course holds every lesson and all practice once, and everything that it refers to exists. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { CHALLENGES } from '../../../src/features/course/challenges/registry.ts'
import { EXERCISES } from '../../../src/features/course/exercises/list.ts'
import type { Lesson } from '../../../src/features/course/lesson.ts'
import {
  lessonNumber,
  practiceOf,
  suggestNext,
  titleOf,
} from '../../../src/features/course/page/contents/outline.ts'
import { LAB, LECTURE, loadLecture, minutesOf, PLANS } from '../../../src/features/course/plans.ts'
import { CHAPTERS, LESSONS } from '../../../src/features/course/registry.ts'
import { TASKS } from '../../../src/features/course/tasks.ts'
import { loadMessages } from '../../../src/locales/index.ts'
import { LANGUAGES } from '../../../src/locales/language.ts'

const loaded = new Map(
  await Promise.all(LESSONS.map(async ({ name, load }) => [name, await load()] as const)),
)
const namesOf = (list: readonly { readonly name: string }[]) => list.map(({ name }) => name)
const PRACTICE = namesOf(LESSONS.flatMap(practiceOf))

test('every lesson’s folder is in the course exactly once', async () => {
  // Not import.meta.glob, whose result Vitest caches until this file changes.
  const root = new URL('../../../src/features/course/lessons/', import.meta.url)
  const folders = readdirSync(root).filter((folder) => existsSync(new URL(`${folder}/lesson.ts`, root)))
  const listed = [...loaded.values()].map(([lesson]) => lesson)
  expect(loaded.size).toBe(LESSONS.length)
  expect(listed).toHaveLength(folders.length)
  for (const folder of folders) {
    const path = `../../../src/features/course/lessons/${folder}/lesson.ts`
    const { lesson }: { readonly lesson: Lesson } = await import(/* @vite-ignore */ path)
    expect(listed.includes(lesson), folder).toBe(true)
  }
})

test('every exercise, challenge and task follows exactly one lesson', () => {
  const all = [
    ...EXERCISES.map(({ name }) => `exercise-${name}`),
    ...CHALLENGES.map(({ name }) => `challenge-${name}`),
    ...TASKS.map(({ name }) => `challenge-text-${name}`),
  ]
  expect([...PRACTICE].sort()).toEqual(all.sort())
})

test('the names in published links and stored progress are still lessons', () => {
  const published =
    'rumour asking noticing suspicion patience growing pause clock zombies healing accused learning watchman cost'
  expect(namesOf(LESSONS)).toEqual(expect.arrayContaining(published.split(' ')))
})

test('`at` can name each chapter and lesson, and none is taken for another page', () => {
  const pages = ['glossary', 'teach', 'tasks', ...namesOf(PLANS)]
  const places = [...namesOf(CHAPTERS), ...namesOf(LESSONS)]
  expect(new Set(places).size).toBe(places.length)
  expect(places.filter((name) => pages.includes(name.split('-')[0] ?? ''))).toEqual([])
})

test('lessons are numbered within their chapter', () => {
  expect(['rumour', 'asking', 'noticing', 'own'].map(lessonNumber)).toEqual(['1.1', '1.2', '2.1', null])
})

test('no chapter is empty', () => {
  expect(namesOf(CHAPTERS.filter(({ lessons }) => lessons.length === 0))).toEqual([])
})

test('the manual lists the lessons with their numbers, titles and minutes', async () => {
  const { lessonTitles } = await loadMessages('en')
  const manual = readFileSync(new URL('../../../docs/lessons.md', import.meta.url), 'utf8')
  expect(manual.match(/^\| \d+\.\d+ .*\|/gm)).toEqual(
    LESSONS.map(
      ({ name, minutes }) =>
        `| ${lessonNumber(name)} | ${lessonTitles[name]?.title} | \`${name}\` | ${minutes} |`,
    ),
  )
})

test('the plans take as long as they say', () => {
  expect([minutesOf(LECTURE.steps), minutesOf(LAB.steps)]).toEqual([50, 90])
})

test('the lecture opens as one lesson, in which each question has its own text', async () => {
  const [{ questions }, texts] = await loadLecture()
  const [noticing, noticingTexts] = loaded.get('noticing') ?? []
  expect(questions).toHaveLength(LECTURE.steps.flatMap(({ stops }) => stops).length)
  expect(questions[5]).toBe(noticing?.questions[2])
  for (const language of LANGUAGES) {
    expect(texts[language].questions).toHaveLength(questions.length)
    expect(texts[language].questions[5]).toBe(noticingTexts?.[language].questions[2])
    expect(texts[language].practiceHint).toBe(loaded.get('cost')?.[1][language].practiceHint ?? 'a hint')
  }
})

test('the lab keeps to chapter 2, as its handout says', () => {
  const chapter = CHAPTERS[1]?.lessons.flatMap((lesson) => [lesson, ...practiceOf(lesson)]) ?? []
  for (const { lesson } of LAB.steps.flatMap(({ stops }) => stops)) expect(namesOf(chapter)).toContain(lesson)
})

describe.each(LANGUAGES)('in %s', async (language) => {
  const messages = await loadMessages(language)

  test('every chapter and all practice have a title', () => {
    expect(Object.keys(messages.course.chapters)).toEqual(namesOf(CHAPTERS))
    expect(PRACTICE.filter((name) => titleOf(name, messages) === '')).toEqual([])
  })

  test.each(LESSONS)('$name has a goal, terms from the glossary and teacher’s notes', ({ name, terms }) => {
    expect(messages.lessonTitles[name]?.goal).toBeTruthy()
    expect(terms).not.toEqual([])
    expect(Object.keys(messages.glossary)).toEqual(expect.arrayContaining([...terms]))
    const { notes, questions = [] } = loaded.get(name)?.[1][language] ?? {}
    expect(notes?.pointAt).toHaveLength(questions.length)
    expect(notes?.mistakes.length).toBeGreaterThan(0)
    const mistakes = notes?.mistakes.flatMap(({ answer, reply }) => [answer, reply]) ?? []
    // No run fills in the notes' placeholders.
    for (const text of [notes?.aim, ...mistakes, ...(notes?.pointAt ?? [])]) expect(text).toMatch(/^[^{]+$/)
  })

  test.each(PLANS)(
    'the $name plan has a text for each step, and opens only what exists',
    ({ name, steps }) => {
      expect(Object.keys(messages.course.plans[name].steps)).toEqual(namesOf(steps))
      for (const { lesson, question } of steps.flatMap(({ stops }) => stops)) {
        expect(titleOf(lesson, messages), lesson).not.toBe('')
        if (question !== undefined)
          expect(loaded.get(lesson)?.[0].questions[question - 1], lesson).toBeDefined()
      }
    },
  )
})

describe('the suggestions', () => {
  const suggest = (done: readonly string[], last: string | null) => {
    const { lesson, challenge, practice = challenge } = suggestNext(new Set(done), last)
    return [lesson?.name, practice?.name]
  }

  test('start with the first lesson, and no practice for lessons to come', () => {
    expect(suggest([], null)).toEqual(['rumour', undefined])
  })

  test('continue after the lesson or practice that was just completed', () => {
    expect(suggest(['rumour', 'clock'], 'clock')).toEqual(['zombies', 'challenge-buried'])
    expect(suggest(['clock', 'challenge-buried'], 'challenge-buried')).toEqual([
      'zombies',
      'challenge-quarrel',
    ])
  })

  test('lead from a lesson to its challenge, which takes the place of a closing question', async () => {
    for (const { name, challenges, load } of LESSONS) {
      const [{ practice }] = await load()
      const { challenge } = suggestNext(new Set(namesOf(LESSONS)), name)
      expect(challenge?.name).toBe(challenges[0] && `challenge-${challenges[0]}`)
      expect(practice.isOptional === true, name).toBe(challenges.length > 0 && !practice.isDone)
    }
  })

  test('continue after the lesson of an exercise that was opened from its link', () => {
    expect(suggest(['exercise-merge'], 'exercise-merge')).toEqual(['suspicion', undefined])
  })

  test('return to what was skipped, and end when all is done', () => {
    const all = [...namesOf(LESSONS), ...PRACTICE]
    const skipped = ['asking', 'challenge-last']
    expect(
      suggest(
        all.filter((name) => !skipped.includes(name)),
        'cost',
      ),
    ).toEqual(skipped)
    expect(suggest(all, 'cost')).toEqual([undefined, undefined])
  })
})
