/** The model answers are true of the simulator, and a student's answer is marked by what the run shows. */
import { expect, test } from 'vitest'
import { isAccepted, markAnswer } from '../../../src/features/course/practice.ts'
import { LESSONS } from '../../../src/features/course/registry.ts'
import {
  countFalsePositivesBetween,
  durationBetween,
  firstEvent,
  firstStep,
  tickAfterConvergence,
} from '../../../src/features/course/trace-queries.ts'
import { en as t } from '../../../src/locales/en.ts'
import { ageDistribution } from '../../../src/model/simulated/age-distribution.ts'
import { frameAt } from '../../../src/sim/trace/derived.ts'
import { clusterEventsOf } from '../../../src/sim/trace/queries/event-log.ts'
import { estimateRange, newestEntry } from '../../../src/sim/trace/queries/node-tables.ts'
import { visibleBins } from '../../../src/views/spread/ages-section.tsx'
import { slowTest } from '../../support/cases.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'
import { run } from './causes-support.ts'

const lessons = Object.fromEntries(
  await Promise.all(LESSONS.map(async ({ name, load }) => [name, await load()])),
)

/** Plays a closing exercise, with a student's changes. */
function playTask(name, rounds, { params = {}, added = [], ...rest } = {}) {
  const base = scenarioOf(lessons[name][0].practice.scenario)
  const scenario = scenarioOf({
    ...base,
    params: { ...base.params, ...params },
    actions: [...base.actions, ...added],
    ...rest,
  })
  return { scenario, trace: traceOf(scenario, play(scenario, rounds)) }
}

const msUntil = (played, fromTick, kind, node) =>
  durationBetween(played, fromTick, firstEvent(played, kind, node).tick).value

const ANSWERS = {
  rumour: 10,
  asking: 6,
  growing: 3,
  cost: 2,
  clock: false,
  zombies: false,
  suspicion: false,
  healing: true,
  accused: false,
  sampling: true,
}

test('every lesson has a model answer, and each number and yes or no has a check', () => {
  for (const [name, [{ practice }, { en, zh }]] of Object.entries(lessons)) {
    expect(en.modelAnswer && zh.modelAnswer, name).toBeTruthy()
    expect('check' in practice, name).toBe(name in ANSWERS)
  }
})

for (const [name, answer] of Object.entries(ANSWERS))
  slowTest(`the run and the model answers of ${name} say ${answer}`, () => {
    const [{ practice }, { en, zh }] = lessons[name]
    const { lastRound, kind } = practice.check
    const played = playTask(name, lastRound)
    expect(practice.check.answer(played, lastRound * played.trace.ticksPerRound)).toBe(answer)
    for (const { modelAnswer } of [en, zh])
      expect(kind === 'number' ? Number(modelAnswer.match(/\d+/)) : !/^(No\b|不)/.test(modelAnswer)).toBe(
        answer,
      )
  })

for (const name of ['rumour', 'asking', 'growing', 'cost', 'zombies', 'suspicion', 'accused'])
  slowTest(`the task of ${name} is marked from the round that decides it`, () => {
    const { firstRound, answer } = lessons[name][0].practice.check
    const isKnownAfter = (rounds) => {
      const played = playTask(name, rounds)
      return answer(played, rounds * played.trace.ticksPerRound) === ANSWERS[name]
    }
    expect([firstRound, firstRound + 1].map(isKnownAfter)).toEqual([false, true])
  })

test.each(['clock', 'healing', 'sampling'])(
  'the task of %s is marked once its fault has played out',
  (name) => {
    const { scenario, check } = lessons[name][0].practice
    const [{ at, forTicks = 0 }] = scenario.actions
    expect(check.firstRound * scenarioOf(scenario).params.ticksPerRound).toBe(at + forTicks)
  },
)

test.each([
  ['10', 'right'],
  ['about 10 rounds.', 'right'],
  ['１０轮', 'right'],
  ['8', 'close'],
  ['12', 'close'],
  ['7', 'too-low'],
  ['13', 'too-high'],
  ['500', 'too-high'],
  ['-10', 'too-low'],
  ['.10', 'too-low'],
  ['ten', 'unreadable'],
  ['10 or 500', 'unreadable'],
])('for a run of 10 rounds, "%s" is %s', (answer, verdict) => {
  expect(markAnswer(lessons.rumour[0].practice.check, answer, 10)).toBe(verdict)
})

test.each([
  ['asking', ['5', '6', '7'], ['4', '8']],
  ['cost', ['1.5', '2', '2.5'], ['1', '3']],
  ['growing', ['3'], ['2', '4']],
])('the task of %s accepts %j, and not %j', (name, right, wrong) => {
  const accepts = (answer) => isAccepted(markAnswer(lessons[name][0].practice.check, answer, ANSWERS[name]))
  expect([...right, ...wrong].filter(accepts)).toEqual(right)
})

slowTest('the rumour waits about 16 rounds at n15', () => {
  const SEEDS = 60
  let rounds = 0
  for (let seed = 1; seed <= SEEDS; seed++) {
    const played = playTask('topology', 100, { seed })
    const heardAt = (node) =>
      firstStep(played, 0, (act) => act.node === node && act.learned.includes(0))?.tick ?? 1000
    rounds += (heardAt(16) - heardAt(15)) / 10
  }
  // Two standard errors.
  expect(Math.abs(rounds / SEEDS - 16)).toBeLessThan(4)
})

slowTest('a killed node goes stale after 5 seconds, and is taken back after a restart', () => {
  const played = playTask('noticing', 60, {
    added: [
      { at: 102, kind: 'kill', node: 2 },
      { at: 400, kind: 'restart', node: 2 },
    ],
  })
  expect(msUntil(played, 102, 'all-noticed', 2) / 1000).toBeCloseTo(5, 0)
  expect(tickAfterConvergence(played, 400)).not.toBe(null)
})

slowTest('the bars end at 12 seconds, and a few timestamps get almost 15 seconds old', async () => {
  const [short, long] = [14_750, 15_000].map((tFailMs) => playTask('patience', 62, { params: { tFailMs } }))
  expect([short, long].map((played) => countFalsePositivesBetween(played, 0, Infinity))).toEqual([1, 0])
  const shown = openLocalRun(long.scenario)
  await drawAt(shown, lessons.patience[0].practice.startTick)
  const { bins } = ageDistribution({ run: shown, frame: shown.frame, t })
  expect(visibleBins(bins)).toHaveLength(12)
})

slowTest('each second of timeout delays the detection of n3 by a second', () => {
  const [short, long] = [14_000, 16_000].map((tFailMs) => playTask('patience', 62, { params: { tFailMs } }))
  expect(countFalsePositivesBetween(short, 0, Infinity)).toBeGreaterThan(0)
  expect(countFalsePositivesBetween(long, 0, Infinity)).toBe(0)
  expect(msUntil(long, 0, 'all-noticed', 3) - msUntil(short, 0, 'all-noticed', 3)).toBe(2000)
})

slowTest('nobody detects the failure of the monitor', () => {
  const played = playTask('watchman', 80, { added: [{ at: 600, kind: 'restart', node: 0 }] })
  expect(firstEvent(played, 'first-noticed', 0)).toBe(null)
})

test('the restarted monitor counts on from its clock, in milliseconds', () => {
  const { trace } = playTask('watchman', 32, { added: [{ at: 300, kind: 'restart', node: 0 }] })
  const [before, after] = [199, 301].map((tick) => frameAt(trace, tick).stamps[0])
  expect(before).toBeLessThanOrEqual(20)
  expect(after / 1000).toBeCloseTo(7.5, 1)
})

slowTest('in the repaired ring, n5 detects n2 after a second timeout', () => {
  const played = playTask('completeness', 30)
  expect(firstEvent(played, 'first-noticed', 2).observer).toBe(5)
  expect(
    msUntil(played, firstEvent(played, 'first-noticed', 3).tick, 'first-noticed', 2),
  ).toBeGreaterThanOrEqual(1000)
})

slowTest('a pause that is shorter than the timeout can cause a false positive', () => {
  const played = playTask('pause', 60, { actions: [{ at: 200, kind: 'freeze', node: 5, forTicks: 160 }] })
  expect(firstEvent(played, 'false-alarm', 5)).not.toBe(null)
})

slowTest('n5 is declared dead 7 seconds into its pause', () => {
  expect(msUntil(playTask('suspicion', 30), 200, 'declared', 5)).toBe(7000)
})

slowTest('a short partition ends before most nodes are declared dead, and is forgotten in round 49', () => {
  const played = playTask('healing', 60)
  const declared = clusterEventsOf(played.trace).filter(({ kind, tick }) => kind === 'declared' && tick < 360)
  expect(declared.length).toBeLessThan(6)
  expect(Math.floor(tickAfterConvergence(played, 360) / 20)).toBe(49)
})

slowTest('the longer fixed timeout takes almost twice as long to detect a crash on a fast network', () => {
  const actions = [{ at: 100, kind: 'kill', node: 1 }]
  const [before, after] = [900, 1700].map((tFailMs) =>
    msUntil(playTask('learning', 30, { params: { tFailMs }, actions }), 100, 'all-noticed', 1),
  )
  expect(after - before).toBe(800)
  expect(after / before).toBeCloseTo(2, 0)
})

slowTest('the paused node and the killed node are both declared dead', () => {
  const played = playTask('incident', 30)
  for (const node of [1, 3]) expect(firstEvent(played, 'all-declared', node)).not.toBe(null)
})

slowTest('the key stays deleted', () => {
  const { trace } = playTask('replicas', 60, { params: { tombstoneMs: 15_000 } })
  for (const tick of [350, 600]) expect(newestEntry(frameAt(trace, tick), 0).value).toBeLessThan(0)
})

slowTest('an early kill shifts the mean, and a late one does not', () => {
  const errorAfter = (at, node) => {
    const { trace } = playTask('averaging', 50, { added: [{ at, kind: 'kill', node }] })
    return Math.abs(estimateRange(frameAt(trace, 500))[0] - 9)
  }
  for (let node = 0; node < 6; node++) {
    expect(errorAfter(5, node)).toBeGreaterThan(0.25)
    expect(errorAfter(200, node)).toBeLessThan(0.01)
  }
})

slowTest('the short partition is not forgotten without the exchange of whole lists', () => {
  expect(tickAfterConvergence(playTask('healing', 200, { params: { pushPullMs: 0 } }), 360)).toBe(null)
})

slowTest('a steady delay causes one false positive for each pair, when it begins', () => {
  const actions = [{ at: 300, kind: 'latency', minTicks: 60, maxTicks: 60 }]
  const played = playTask('learning', 120, { params: { tFailMs: 900 }, actions })
  expect(countFalsePositivesBetween(played, 300, 400)).toBe(90)
  expect(countFalsePositivesBetween(played, 400, 1200)).toBe(0)
})

slowTest('phi adapts over 90 rounds, and more slowly after a long calm', () => {
  const question = lessons.learning[0].questions[1]
  const played = run(question, 120)
  const counts = [0, 300, 600, 900].map((tick) => countFalsePositivesBetween(played, tick, tick + 300))
  expect(counts).toEqual([0, 120, 33, 4])
  const slowed = run(question, 190, { actions: [{ at: 1000, kind: 'latency', minTicks: 1, maxTicks: 60 }] })
  expect(countFalsePositivesBetween(slowed, 1000, 1900)).toBeGreaterThan(200)
  expect(countFalsePositivesBetween(slowed, 1600, 1900)).toBeGreaterThan(5 * counts[3])
})
