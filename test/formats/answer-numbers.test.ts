import { expect, test } from 'vitest'
import { readFile } from '../../src/formats/reader.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'

test.each([
  [undefined, 5000, '1.500', 1500],
  [9, '2.500', 1, 'two-readings'],
  [9, 5000, '1.775', 'two-readings'],
  [9, 5000, '1,775', 'two-readings'],
  [9, 5000, 1.775, 1.775],
  [9, 10, '1.775', 1.775],
  [undefined, 10, '1.775', 1.775],
  [undefined, 5000, '1,500', 1500],
  [8, 5000, '1.500', 1500],
  [8, 5000, '1,500', 1500],
])('under edition %s and up to %j, the answer %j gives %s', (rules, maximum, right, expected) => {
  const form = { kind: 'number', minimum: 0, maximum, right }
  const lesson = { rules, title: 'A', questions: [{ scenario: {}, asked: 0, question: 'How long?', form }] }
  const read = readFile(JSON.stringify(lesson), ['lesson'], { registry: LOCAL_REGISTRY })
  expect(read.ok ? read.value.lesson.questions[0].form.right : read.error.code).toBe(expected)
})
