import { expect, test } from 'vitest'
import { answersName } from '../../../../../src/features/course/page/contents/answered.ts'
import {
  customLessonFragment,
  readCustomLesson,
} from '../../../../../src/features/course/page/playlist/custom-lesson.ts'
import { lessonFileFragment } from '../../../../../src/features/course/page/playlist/lesson-address.ts'
import { RULES_EDITION } from '../../../../../src/sim/core/records/digest.ts'
import { LOCAL_REGISTRY } from '../../../../../src/sim/engine/registry.ts'
import { contentOf } from '../../../../support/files.ts'

const stop = (action = {}, scenario = {}, asked: unknown = '21 s') => ({
  scenario: {
    preset: 'cassandra',
    nodes: 6,
    actions: [{ at: '20 s', kind: 'kill', node: 3, ...action }],
    ...scenario,
  },
  asked,
})
const lesson = (...questions) => ({ version: 1, title: 't', questions })

// The names are those that release 1b11b27e gave, and must not be regenerated.
test.each([
  ['times with units', lesson(stop()), 'own-2877d54bb25567b6'],
  ['a default in ticks', lesson(stop({ kind: 'slow' })), 'own-f84270c1c1aa623b'],
  ['bare ticks', lesson(stop({ at: 200 })), 'own-d9fba7fc5ce98943'],
  ['ticks as a unit', lesson(stop({ at: '200 ticks' })), 'own-6fbc0d164831f37a'],
  ['a bare latency', lesson(stop({}, { params: { latencyMaxTicks: 5 } })), 'own-76afc744bace21ec'],
  [
    'its own tick length',
    lesson(stop({ at: 200 }, { params: { ticksPerRound: 10 } })),
    'own-5f18873e97b13cd5',
  ],
  ['a bare tick for the question', lesson(stop({}, {}, 2100)), 'own-2877d54bb25567b6'],
  ['another preset', lesson(stop({ at: 200 }, { preset: 'consul' })), 'own-834622d79280c469'],
  ['edition 6', { ...lesson(stop()), rules: 6 }, 'own-710a211b08b65a03'],
  ['edition 7', { ...lesson(stop()), rules: 7 }, 'own-0c4e9403580578a5'],
  [
    'a remark after many warnings',
    lesson(...Array(25).fill(stop({}, {}, 2100)), { ...stop(), author: 'A' }),
    'own-c3ce8a4c3ca3b2cc',
  ],
])('a lesson file with %s keeps the name of its stored answers', (_, file, name) => {
  expect(answersName('own', lessonFileFragment(contentOf(file)))).toBe(name)
})

test('a playlist keeps the name of its stored answers when a later edition writes its link again', () => {
  const nameUnder = (rules: number) => answersName('own', customLessonFragment({ rules, ...lesson(stop()) }))
  expect(nameUnder(RULES_EDITION)).toBe(nameUnder(7))
  expect(nameUnder(6), 'its preset has other times').not.toBe(nameUnder(7))
})

test('a lesson of edition 8 warns if only the second run of a comparison may have changed', () => {
  const warningsWith = (tFailMs: number) => {
    const display = { twin: { changes: [{ name: 'tFailMs', value: tFailMs }] } }
    const file = lesson({ scenario: { nodes: 8 }, asked: 200, view: 'compare', display })
    return readCustomLesson({ rules: 8, ...file }, LOCAL_REGISTRY).value.warnings.map(({ code }) => code)
  }
  expect([warningsWith(1000), warningsWith(6000)]).toEqual([['corrected-rules'], []])
})

test('a lesson of an earlier edition warns if a corrected rule may change its answers', () => {
  const actions = [{ at: 200, kind: 'freeze', node: 3, forTicks: 240 }]
  const file = lesson({ scenario: { protocol: 'swim', actions }, asked: 200 })
  const codesUnder = (rules: number) =>
    readCustomLesson({ rules, ...file }, LOCAL_REGISTRY).value.warnings.map(({ code }) => code)
  expect([codesUnder(7), codesUnder(RULES_EDITION)]).toEqual([['corrected-rules'], []])
})
