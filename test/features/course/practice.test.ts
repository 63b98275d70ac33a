/** The closing exercise of each lesson is checked against the run, or asks a question. */
import { expect, test } from 'vitest'
import { countsFor, markAnswer, overshoots } from '../../../src/features/course/practice.ts'
import { LESSONS } from '../../../src/features/course/registry.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { someOf } from '../../support/cases.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'

/** What the student adds to the exercise's scenario. */
interface Attempt {
  readonly actions?: readonly object[]
  readonly params?: object
}

const act = (kind: string, node: number, at: number) => ({ kind, node, at })
const ROUNDS = 62

const ATTEMPTS: Record<string, { right: Attempt; wrong: readonly Attempt[] }> = {
  noticing: {
    right: { actions: [act('kill', 2, 100), act('restart', 2, 400)] },
    wrong: [
      { actions: [act('kill', 2, 100)] },
      { actions: [act('kill', 2, 100), act('restart', 2, 110)] },
      { actions: [act('kill', 2, 100), act('kill', 3, 400), act('restart', 3, 410)] },
    ],
  },
  patience: {
    right: { params: { tFailMs: 16_000 } },
    wrong: [{ params: { tFailMs: 8000 } }, { params: { tFailMs: 100_000 } }],
  },
  watchman: {
    right: { actions: [act('restart', 0, 300)] },
    wrong: [{ actions: [act('kill', 1, 250), act('restart', 1, 300)] }],
  },
}

for (const { name, load } of LESSONS) {
  const [{ practice }, { en, zh }] = await load()
  const attempts = ATTEMPTS[name]

  if (practice.slider) {
    const { range, threshold, scenarioWith, valueIn } = practice.slider
    test(`${name} accepts one step above its threshold, and no more`, () => {
      const values = [threshold, threshold + range.step, threshold + 2 * range.step, range.maximum]
      const verdicts = values.map((value) => overshoots(practice, scenarioOf(scenarioWith(value))))
      expect(verdicts).toEqual([false, false, true, true])
    })

    test(`${name} shows its effect from the value of its model answer on, and by no other change`, () => {
      const values = [threshold - range.step, threshold]
      for (let value = range.minimum; value <= range.maximum; value += range.step) values.push(value)
      for (const value of someOf([...new Set(values)], 2)) {
        const scenario = scenarioOf(scenarioWith(value))
        const played = { scenario, trace: traceOf(scenario, play(scenario, practice.startTick / 10)) }
        expect(countsFor(practice, scenario, LOCAL_REGISTRY)).toBe(true)
        expect(practice.isDone(played, practice.startTick), String(value)).toBe(value >= threshold)
        expect(practice.isDone(played, 150), 'after rewinding').toBe(false)
      }
      expect(valueIn(scenarioOf(practice.scenario))).toBeLessThan(threshold)
      for (const { modelAnswer } of [en, zh]) expect(modelAnswer).toContain(` ${threshold / 1000} `)
      for (const change of [{ actions: [] }, { nodes: 7 }, { protocol: 'rumour', params: {}, actions: [] }])
        expect(
          countsFor(practice, scenarioOf({ ...scenarioWith(threshold), ...change }), LOCAL_REGISTRY),
        ).toBe(false)
    })
    continue
  }

  if (!attempts) {
    test(`${name} asks a question, since its run is not checked`, () => {
      expect(practice.isDone).toBeUndefined()
      expect(en.practice).toContain('?')
      expect(zh.practice).toContain('？')
    })
    continue
  }

  test(`${name} is done once the run shows it, and not by playing alone`, () => {
    const base = scenarioOf(practice.scenario)
    const isDone = ({ actions = [], params }: Attempt, round = ROUNDS) => {
      const scenario = scenarioOf({
        ...base,
        params: { ...base.params, ...params },
        actions: [...base.actions, ...actions],
      })
      const trace = traceOf(scenario, play(scenario, ROUNDS))
      return practice.isDone?.({ scenario, trace }, round * trace.ticksPerRound)
    }
    expect(isDone(attempts.right)).toBe(true)
    expect(isDone(attempts.right, 25), 'before the cursor gets there').toBe(false)
    for (const attempt of [{}, ...attempts.wrong])
      expect(isDone(attempt), JSON.stringify(attempt)).toBe(false)
  })
}

test('patience is not done by rewinding to before a false positive, or with another protocol', async () => {
  const [{ practice }] = await LESSONS.find(({ name }) => name === 'patience').load()
  const base = scenarioOf(practice.scenario)
  const short = scenarioOf({ ...base, params: { ...base.params, tFailMs: 14_000 } })
  const { roundMs } = base.params
  const other = scenarioOf({
    ...practice.scenario,
    protocol: 'all-to-all',
    params: { roundMs, tFailMs: 16_000 },
  })
  for (const [scenario, round] of [
    [short, 46],
    [other, ROUNDS],
  ]) {
    const trace = traceOf(scenario, play(scenario, ROUNDS))
    expect(practice.isDone({ scenario, trace }, round * trace.ticksPerRound)).toBe(false)
  }
})

test.each(['2,0', '2。0', '2.000', '٢', '大约，2 条。', 'About 2,0 messages.'])(
  '"%s" is read as two',
  (answer) => {
    expect(markAnswer({ kind: 'number', lastRound: 1, answer: () => 2 }, answer, 2)).toBe('right')
  },
)
