/** The editor's marks at the step that Show me opens, for scripts with typical mistakes. */
import { expect, test } from 'vitest'
import { gradeScript } from '../../../../../src/experiments/grading/grade.ts'
import { orThrow } from '../../../../../src/library/input.ts'
import { readScenario } from '../../../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../../../src/sim/engine/registry.ts'
import { lastCall } from '../../../../../src/sim/trace/queries/handler-calls.ts'
import { submission } from '../../../../experiments/grading/submissions.ts'
import { explainCall, traceOf } from './explain.ts'

function showMe(name: string, failedTest: string) {
  const code = { text: submission(`stories/${name}`), declares: { stamp: 'number' } }
  const own = orThrow(readScenario({ protocol: 'own', code }, LOCAL_REGISTRY))
  const { scenario, story, position } = gradeScript({ scenario: own, tests: [failedTest] }).tests[0].failure
  const trace = traceOf(scenario, position)
  const explainAt = (at: number) => explainCall(scenario, lastCall(trace, at, story.node), story.member)
  return { ...explainAt(position), story, explainAt }
}

test('a comparison with undefined', () => {
  const { marks, sentence } = showMe('compares-with-undefined', 'join')
  expect(marks).toEqual([
    ['if (time > memberList[id]) memberList[id] = time', expect.stringMatching(/^\d+ > undefined is false$/)],
    ['function UpdateMemberList(id, time) {', expect.stringMatching(/^id = 1, time = \d+$/)],
  ])
  expect(sentence).toMatch(/n1 is not added/)
})

test('no timeout', () => {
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

test('nobody calls across a healed partition', () => {
  const { marks, sentence } = showMe('never-calls-seeds', 'partition')
  expect(sentence).toBe('No line touches the entry for n3.')
  expect(marks).toEqual([[expect.stringContaining('send(peer'), expect.stringMatching(/^Sends to n[02]$/)]])
})

test('a zombie', () => {
  expect(showMe('zombie', 'crash').marks).toEqual([
    ['if (memberList[id] === undefined || time > memberList[id]) {', 'undefined === undefined is true'],
    ['memberList[id] = time', 'memberList[5]: undefined → 19750'],
    ['function UpdateMemberList(id, time) {', 'id = 5, time = 19750'],
  ])
})

test('a ban that outlasts a restart', () => {
  expect(showMe('bans', 'restart').marks[0]).toEqual(['if (dead[id]) return', 'dead[0] is true'])
})

test('an equal value that resets the timer', () => {
  const { marks, sentence, story, explainAt } = showMe('equal-refreshes', 'crash')
  expect(sentence).toMatch(/n5 is not dropped/)
  const [, now, heard] = /^(\d+) - (\d+) > 6000 is false$/.exec(marks[0][1])
  expect(now - heard).toBeLessThan(2000)
  const repeated = story.moments.find(({ kind }) => kind === 'repeated')
  expect(explainAt(repeated.position).marks[0][1]).toBe('19750 >= 19750 is true')
})
