/** The editor's marks at the step that Show me opens, for scripts with typical mistakes. */
import { expect, test } from 'vitest'
import { orThrow } from '../../../../../src/library/input.ts'
import { readScenario } from '../../../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../../../src/sim/engine/registry.ts'
import { lastCall } from '../../../../../src/sim/trace/queries/handler-calls.ts'
import { decidingStep, isAllOnLine } from '../../../../../src/views/code/editor/step/line-marks.ts'
import { submission } from '../../../../features/lab/grading/submissions.ts'
import { slowTest } from '../../../../support/cases.ts'
import { gradeWithoutFigures } from '../../../../support/lab-tests.ts'
import { explainCall, traceOf } from './explain.ts'

function showMe(name: string, failedTest: string) {
  const code = { text: submission(`stories/${name}`), declares: { stamp: 'number' } }
  const own = orThrow(readScenario({ protocol: 'own', code }, LOCAL_REGISTRY))
  const { scenario, story, position } = gradeWithoutFigures({ scenario: own, tests: [failedTest] }).tests[0]
    .failure
  const trace = traceOf(scenario, position)
  const { node, member } = story.moments[story.deciding]
  return explainCall(scenario, lastCall(trace, position, node), member)
}

test('a comparison with undefined', () => {
  const { marks, sentence } = showMe('compares-with-undefined', 'join')
  expect(marks).toEqual([
    ['if (time > memberList[id]) memberList[id] = time', expect.stringMatching(/^\d+ > undefined is false$/)],
    ['function UpdateMemberList(id, time) {', expect.stringMatching(/^id = 1, time = \d+$/)],
  ])
  expect(sentence).toMatch(/n1 is not added/)
})

slowTest('no timeout', () => {
  expect(showMe('no-timeout', 'crash')).toMatchObject({
    marks: [],
    sentence: 'No line touches the entry for n5.',
  })
})

test('an older value that overwrites a newer one', () => {
  expect(showMe('overwrites', 'accuracy').marks[0]).toEqual([
    'memberList[id] = time',
    'memberList[2]: 1750 → 0',
  ])
})

slowTest('nobody calls across a healed partition', () => {
  const { marks, sentence } = showMe('never-calls-seeds', 'partition')
  expect(sentence).toBe('No line touches the entry for n3.')
  expect(marks).toEqual([])
})

slowTest('a story’s line is explained only if that names no other line', () => {
  const fits = ({ followed }) =>
    isAllOnLine(followed, followed.explanation, decidingStep(followed.explanation))
  expect(fits(showMe('compares-with-undefined', 'join'))).toBe(true)
  expect(fits(showMe('equal-refreshes', 'crash'))).toBe(false)
})

test('a member that is added, if no story chooses the line', () => {
  expect(showMe('zombie', 'crash').marks).toEqual([
    ['if (memberList[id] === undefined || time > memberList[id]) {', 'undefined === undefined is true'],
    ['memberList[id] = time', 'memberList[5]: undefined → 19750'],
    ['function UpdateMemberList(id, time) {', 'id = 5, time = 19750'],
  ])
})

slowTest('a ban that outlasts a restart', () => {
  expect(showMe('bans', 'restart').marks[0]).toEqual(['if (dead[id]) return', 'dead[0] is true'])
})

slowTest('an equal value that resets the timer', () => {
  expect(showMe('equal-refreshes', 'crash').marks[0][1]).toBe('19750 >= 19750 is true')
})

slowTest('another node that ignores a restarted counter', () => {
  expect(showMe('counter-restarts', 'restart').sentence).toBe('Because of line 32, n4 is not added.')
})
