/** A question plays on the graph and ends on its evidence, whose figures are those of the answer. */
import { sum } from 'd3'
import { expect, test, vi } from 'vitest'
import { lesson as sampling } from '../../../../src/features/course/lessons/peer-sampling/lesson.ts'
import { lesson as pushPull } from '../../../../src/features/course/lessons/push-pull/lesson.ts'
import { lesson as timeouts } from '../../../../src/features/course/lessons/timeouts/lesson.ts'
import { startLesson } from '../../../../src/features/course/page/lesson-session.ts'
import { loadMessages } from '../../../../src/locales/index.ts'
import { readFollowedUpdate } from '../../../../src/model/followed-update.ts'
import { ageDistribution } from '../../../../src/model/simulated/age-distribution.ts'
import { comparisonScenario, readComparison } from '../../../../src/session/comparison/comparison.ts'
import { showView } from '../../../../src/session/view-state.ts'
import { slowTest } from '../../../support/cases.ts'
import { drawAt, openLocalRun } from '../../../support/open-run.ts'
import { scenarioOf } from '../../../support/play.ts'
import { openSmallRun } from '../../../support/small-run.ts'

const t = await loadMessages('en')
const until = (holds) => vi.waitUntil(holds, { timeout: 20_000, interval: 5 })

async function open(lesson, question, phase) {
  const { run } = openSmallRun()
  const session = startLesson(run, lesson, {
    branchName: String,
    at: { question, phase },
  })
  await until(() => !session.get().isPreparing)
  run.player.draw(0, false)
  return { run, session, view: () => run.viewState.get().view }
}

test('the evidence waits for the reveal, and the student can switch away from it', async () => {
  const { run, session, view } = await open(timeouts, 0, 'ask')
  session.setInClass(true)
  session.next()
  session.skip()
  await until(() => session.get().phase === 'stopped')
  expect(view()).toBe('matrix')
  session.next()
  expect(view()).toBe('spread')
  showView(run.viewState, 'graph')
  session.next()
  expect([session.get().phase, view()]).toEqual(['why', 'graph'])
  session.back()
  session.back()
  await until(() => view() === 'matrix')
  expect(run.viewState.get().chart).toBe(null)
})

test.each(['next', 'leave'])('a second run is compared with the first until "%s"', async (command) => {
  const { run, session, view } = await open(pushPull, 1, 'why')
  const { scenario } = run.store.get()
  const comparison = readComparison(run.viewState.get().twin, run.registry)
  expect(view()).toBe('compare')
  expect(comparisonScenario(scenario, comparison, run.registry).value).toEqual(
    scenarioOf(pushPull.questions[0].scenario),
  )
  await session[command]()
  expect(run.viewState.get().twin).toBe(null)
})

slowTest('the comparison rests where push has finished too', async () => {
  const [push, pull] = [await open(pushPull, 0, 'why'), await open(pushPull, 1, 'why')]
  expect(pull.run.frame.tick).toBe(push.session.get().outcomes[0].tick)
})

test('every push informs a node or misses', async () => {
  const curve = readFollowedUpdate((await open(pushPull, 0, 'why')).run, t).curve()
  const counts = curve.counts.slice(1).map((after, round) => 2 * curve.counts[round] - after)
  expect(curve.missedCalls()).toEqual({ kind: 'push', counts })
  expect(counts.at(-1)).toBe(60)
})

test('the nodes that pulled in vain are those that still lack the rumour', async () => {
  const curve = readFollowedUpdate((await open(pushPull, 1, 'why')).run, t).curve()
  const counts = curve.counts.slice(1, 10).map((after) => 64 - after)
  expect(curve.missedCalls()).toEqual({ kind: 'pull', counts })
})

async function curveWith(question, action) {
  const { scenario, viewState } = pushPull.questions[question]
  const run = openLocalRun(scenarioOf({ ...scenario, nodes: 16, actions: action ? [action] : [] }))
  await drawAt(run, 300)
  run.viewState.load(viewState)
  return readFollowedUpdate(run, t).curve()
}

test('a node whose request or answer was lost has pulled in vain too', async () => {
  const curve = await curveWith(1, { at: 0, kind: 'loss', percent: 30 })
  const lacking = curve.counts.slice(1, curve.counts.indexOf(16) + 1).map((after) => 16 - after)
  expect(curve.missedCalls().counts).toEqual(lacking)
})

test.each([0, 1])('a later crash leaves the missed calls of question %i as they were', async (question) => {
  const crashed = await curveWith(question, { at: 250, kind: 'kill', node: 3 })
  expect(crashed.missedCalls()).toEqual((await curveWith(question)).missedCalls())
})

slowTest.each([0, 1])(
  'the ages beyond the timeout add up to the stale share of question %i',
  async (question) => {
    const { run, session } = await open(timeouts, question, 'why')
    const { bins } = ageDistribution({ run, frame: run.frame, t })
    expect(sum(bins.slice(0, 5), ({ stale }) => stale)).toBe(0)
    expect(sum(bins.slice(5), ({ live }) => live)).toBe(0)
    expect([Math.round(100 * sum(bins, ({ stale }) => stale))]).toEqual(
      session.get().outcomes[question].answer,
    )
  },
)

slowTest.each([
  [true, 'partition', 42],
  [false, 'kill', 12],
])(
  'if the task was answered (%s), the summary shows the run with a %s, at round %i',
  async (hasAnswered, fault, round) => {
    const { run, session } = await open(sampling, 4, 'ask')
    session.finish(hasAnswered)
    await until(() => !session.get().isPreparing && run.player.store.get().cursorTick === 50 * round)
    expect(run.store.get().scenario).toMatchObject({ params: { policy: 'swapper' } })
    expect(run.store.get().scenario.actions[0].kind).toBe(fault)
  },
)
