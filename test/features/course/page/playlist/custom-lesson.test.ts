import { describe, expect, test } from 'vitest'
import {
  type LessonJson,
  readCustomLesson,
} from '../../../../../src/features/course/page/playlist/custom-lesson.ts'
import { loadMessages } from '../../../../../src/locales/index.ts'
import { createRng, type Rng } from '../../../../../src/sim/core/math/rng.ts'
import { PAGE_REGISTRY } from '../../../../../src/sim/engine/browser-registry.ts'
import { share, TIMEOUT_MS } from '../../../../support/cases.ts'
import { play, scenarioOf, traceOf } from '../../../../support/play.ts'

const written: LessonJson = {
  version: 1,
  title: 'A death',
  questions: [
    {
      scenario: { nodes: 4, params: { tFailMs: 1000 }, actions: [{ at: 100, kind: 'kill', node: 2 }] },
      asked: 101,
      answered: { news: 'all-noticed', node: 2 },
      question: 'Who was killed?',
      form: { kind: 'nodes', right: 2 },
    },
    {
      scenario: { nodes: 4 },
      asked: 10,
      answered: 90,
      question: 'Has anybody died?',
      form: { kind: 'choice', answers: ['Yes', 'No'], right: 1 },
      why: 'Nobody was killed.',
    },
    {
      scenario: { nodes: 4 },
      asked: 0,
      answered: 90,
      question: 'Which comes first?',
      form: { kind: 'order', events: ['All know each other', 'n1 joins', 'n2 joins'], right: [1, 2, 0] },
    },
  ],
}

const read = (raw: unknown) => readCustomLesson(raw, PAGE_REGISTRY)

describe('a custom lesson', () => {
  test('has its answer once the run reaches the end condition', () => {
    const lesson = read(written)
    if (!lesson.ok) throw new Error(JSON.stringify(lesson.error))
    const [first, second, third] = lesson.value.lesson.questions
    const scenario = scenarioOf(written.questions[0]?.scenario)
    const played = { scenario, trace: traceOf(scenario, play(scenario, 30)) }
    const end = first?.end(played) ?? 0
    expect(end).toBeGreaterThan(125)
    expect(first?.answer(played, end)).toEqual([2])
    expect(second?.end(played)).toBe(90)
    expect(lesson.value.texts.questions[1]?.choices?.map(({ answer }) => answer)).toEqual(['Yes', 'No'])
    expect(third?.answer(played, 90)).toEqual([1, 2, 0])
  })

  test.each([
    ['without a title', { ...written, title: ' ' }, 'title'],
    ['without a question', { ...written, questions: [] }, 'questions'],
    ['that is answered before it is asked', changed({ answered: 5 }), 'answered'],
    ['whose correct answer is out of range', changed({ form: { kind: 'nodes', right: 4 } }), 'right'],
    [
      'that names an event twice',
      changed({ form: { kind: 'order', events: ['a', 'b', 'c'], right: [0, 1, 1] } }),
      'right',
    ],
    ['that is too long', changed({ question: 'x'.repeat(1001) }), 'question'],
    ['of another version', { ...written, version: 2 }, undefined],
    ['with an invalid scenario', changed({ scenario: { nodes: 100_000 } }), 'nodes'],
  ])('%s is rejected', (_, raw, name) => {
    expect(read(raw)).toMatchObject({ ok: false, error: name === undefined ? {} : { values: { name } } })
  })

  test('is rejected with a message however it is corrupted', { timeout: TIMEOUT_MS }, async () => {
    const { errors } = await loadMessages('en')
    const rng = createRng(1, 0, 0, 'lesson')
    let refused = 0
    for (let i = share(10_000); i > 0; i--) {
      const lesson = read(forge(rng, written))
      if (lesson.ok) continue
      refused++
      expect(errors[lesson.error.code](lesson.error.values)).toMatch(/\w.*[.?]$/)
    }
    expect(refused).toBeGreaterThan(share(10_000) / 4)
  })
})

/** Returns the lesson with its first question changed. */
function changed(change: object): unknown {
  const [first, ...rest] = written.questions
  return { ...written, questions: [{ ...first, ...change }, ...rest] }
}

const VALUES = [
  null,
  -1,
  Number.POSITIVE_INFINITY,
  0.5,
  '',
  'x'.repeat(5000),
  [],
  {},
  true,
  '__proto__',
  Number.NaN,
  [[[]]],
]

/** Returns a copy in which one value, at any depth, is replaced or removed. */
function forge(rng: Rng, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || rng.below(8) === 0)
    return VALUES[rng.below(VALUES.length)]
  const keys = Object.keys(value)
  const key = keys[rng.below(keys.length)]
  if (key === undefined) return VALUES[rng.below(VALUES.length)]
  const old = (value as Record<string, unknown>)[key]
  if (Array.isArray(value)) return value.map((one) => (one === old ? forge(rng, old) : one))
  return { ...value, [key]: forge(rng, old) }
}
