import { expect, test, vi } from 'vitest'
import { runScenario } from '../../../../src/analysis/run.ts'
import { gradeScript } from '../../../../src/features/lab/grading/grade.ts'
import { STARTER_SCRIPT } from '../../../../src/sim/script/templates.ts'
import { slowTest, someOf, TIMEOUT_MS } from '../../../support/cases.ts'
import { gradeWithoutFigures } from '../../../support/lab-tests.ts'
import { scenarioOf } from '../../../support/play.ts'
import { STORM, submission, WORKS } from './submissions.ts'

vi.setConfig({ testTimeout: TIMEOUT_MS })

function requestFor(text: string, params = {}) {
  const declares = { messages: ['push', 'gossip'], settings: [{ name: 'timeoutMs', default: 3000 }] }
  return { scenario: scenarioOf({ protocol: 'own', params, code: { text, declares } }) }
}

const grade = (text: string) => gradeScript(requestFor(text))

const eachRound = (statement: string): string => WORKS.replace('const peer', `${statement}\n  const peer`)

/** Each with its timeout, and whether it compares the clocks of different nodes. */
const SOUND = [
  ['member-map', 5000, true],
  ['heartbeat-map', 4000, false],
  ['works', 2000, true],
] as const

slowTest.each(SOUND)('%s passes, and a wrong clock is reported apart', (name, timeoutMs, comparesClocks) => {
  const { passed, figures } = grade(submission(name))
  expect(passed).toBe(true)
  expect(figures?.detectionMs).toBeGreaterThanOrEqual(timeoutMs - 250)
  expect(figures?.detectionMs).toBeLessThan(timeoutMs + 2000)
  expect(figures?.messagesPerNodePerSecond).toBeGreaterThan(3)
  expect(figures?.messagesPerNodePerSecond).toBeLessThanOrEqual(4)
  expect(Number(figures?.falsePositivesWithWrongClock) > Number(figures?.falsePositives)).toBe(comparesClocks)
})

slowTest('the script that a student starts from passes', () => {
  expect(grade(STARTER_SCRIPT).tests.filter(({ status }) => status !== 'passed')).toEqual([])
})

const FAULTY = [
  ['does nothing', submission('does-nothing'), ['join: unheard']],
  [
    'never detects',
    submission('never-detects'),
    ['crash: undetected', 'crashes: undetected', 'loss: undetected'],
  ],
  [
    'only suspects',
    WORKS.replace('DEAD', 'SUSPECT'),
    ['crash: undetected', 'crashes: undetected', 'loss: undetected'],
  ],
  [
    'has too short a timeout',
    WORKS.replace('2000', '1000'),
    ['join: accused', 'accuracy: accused', 'crash: accused'],
  ],
  [
    'accuses once, briefly',
    eachRound('if (round() === 50 && self === 0) beliefs[1] = DEAD'),
    ['accuracy: accused'],
  ],
  [
    'revives the dead',
    eachRound('if (round() % 8 === 0) beliefs = perMember(LIVE)'),
    ['crash: undetected', 'crashes: undetected', 'loss: undetected'],
  ],
  [
    'gives everyone up by the clock',
    eachRound('if (now() > 30000) beliefs = perMember(DEAD)'),
    ['join: accused', 'accuracy: accused', 'crash: accused', 'crashes: accused', 'loss: accused'],
  ],
  ['crashes', submission('off-by-one'), ['join: error']],
  ['storms', STORM, ['join: storm']],
] as const

test.each(someOf(FAULTY, 1))('a script that %s fails', (_, text, expected) => {
  const { passed, tests } = grade(text)
  expect(passed).toBe(false)
  expect(tests.flatMap(({ name, failure }) => (failure ? `${name}: ${failure.finding.code}` : []))).toEqual(
    expected,
  )
})

slowTest(
  'the tests use the value of a setting, and the failing run shows its first false positive at that tick',
  () => {
    const { failure } =
      gradeWithoutFigures(requestFor(WORKS.replace('2000', 'timeoutMs'), { timeoutMs: 750 })).tests[1] ?? {}
    if (!failure) throw new Error('no false positive was found')
    const rounds = Math.floor(failure.finding.tick / 10)
    expect(runScenario(failure.scenario, rounds).falsePositives).toBe(0)
    expect(runScenario(failure.scenario, rounds + 1).falsePositives).toBeGreaterThan(0)
  },
)

test('of several crashes in one round the first is reported, and the later tests are skipped', () => {
  const { tests, figures } = grade(eachRound('if (round() === 2 && self >= 2) beliefs[9] = LIVE'))
  expect(tests[0].failure?.finding).toMatchObject({ code: 'error', node: 2, diagnostic: { line: 8 } })
  expect(tests.map(({ name, status }) => `${name} ${status}`)).toEqual([
    'join failed',
    'accuracy skipped',
    'crash skipped',
    'crashes skipped',
    'loss skipped',
  ])
  expect(figures).toBeNull()
})
