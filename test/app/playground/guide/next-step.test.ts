import { expect, test } from 'vitest'
import { toggleFollow } from '../../../../src/app/playground/commands.ts'
import { pickFalsePositive } from '../../../../src/app/playground/guide/false-positive.ts'
import {
  guideStepOf,
  pendingDetectionOf,
  timeoutTickOf,
} from '../../../../src/app/playground/guide/next-step.ts'
import { en } from '../../../../src/locales/en.ts'
import { readAges } from '../../../../src/model/simulated/ages.ts'
import { observerInStep } from '../../../../src/model/simulated/current-step.ts'
import { tradeOffOf } from '../../../../src/model/trade-off.ts'
import { defaultScenario } from '../../../../src/session/default-scenario.ts'
import { OPENING } from '../../../../src/session/opening.ts'
import { withTimeoutRounds } from '../../../../src/session/samples/scale-up.ts'
import { LIVE, STALE } from '../../../../src/sim/core/members/belief.ts'
import { WORKER_REGISTRY } from '../../../../src/sim/engine/browser-registry.ts'
import { drawAt, openLocalRun } from '../../../support/open-run.ts'
import { scenarioOf } from '../../../support/play.ts'

test('the guide leads from the first step to a detected failure, and has no step if the user does something else', async () => {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
  const steps: unknown[] = []
  const note = (): void => void steps.push(guideStepOf(run)?.step ?? null)
  note()
  await run.player.stepMessage(1)
  note()
  await drawAt(run, 10)
  note()
  await drawAt(run, 20)
  note()
  run.viewState.dispatch({ type: 'select', node: 4 })
  note()
  await run.act({ kind: 'kill', node: 4 })
  await drawAt(run, 30)
  note()
  await drawAt(run, 120)
  note()
  await drawAt(run, timeoutTickOf(run))
  note()
  await drawAt(run, 15)
  note()
  await run.act({ kind: 'kill', node: 1 })
  note()
  expect(steps).toEqual([
    'start',
    'merge',
    'join',
    'choose',
    'kill',
    'wait',
    'noticed',
    'due',
    'rewound',
    null,
  ])
})

test('the guide ends when a setting makes its prompts untrue', () => {
  expect(guideStepOf(openLocalRun(scenarioOf({ nodes: 5, params: { exchange: 'push' } })))).toBeNull()
})

test('in a larger cluster, the guide leads from the spread of a timestamp to a false positive', async () => {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
  const stepAt = async (tick: number) => {
    await drawAt(run, tick)
    return guideStepOf(run)?.step
  }
  expect(await stepAt(OPENING.tick)).toBe('start')
  await run.resize(12)
  expect(await stepAt(60)).toBe('pick')
  run.viewState.dispatch({ type: 'select', node: 0 })
  expect(await stepAt(60)).toBe('follow')
  toggleFollow(run, 0)
  expect([await stepAt(70), await stepAt(120)]).toEqual(['spread', 'shorten'])
  await run.load(withTimeoutRounds(run.store.get().scenario, 7))
  expect(await stepAt(120)).toBe('shorten')
  await run.load(withTimeoutRounds(run.store.get().scenario, 2))
  expect(await stepAt(120)).toBe('mistaken')
})

test.each([2, 3, 4])(
  'with a timeout of %i rounds, the guide shows a false positive, its end and the price',
  async (rounds) => {
    const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
    await drawAt(run, OPENING.tick)
    await run.resize(12)
    const setTimeoutRounds = async (count) => {
      await run.load(withTimeoutRounds(run.store.get().scenario, count))
      // The earliest round in which the guide asks for a shorter timeout.
      await drawAt(run, 90)
    }
    await setTimeoutRounds(rounds)
    run.viewState.dispatch({ type: 'highlight', member: 0 })
    expect(guideStepOf(run).step).toBe('mistaken')
    const { member: node, observer, tick, endTick } = pickFalsePositive(run, en)
    expect(node).toBe(0)
    expect(readAges({ run, frame: run.frame, t: en }, 0).marks).toContainEqual(
      expect.objectContaining({ tick, observer }),
    )
    for (const [at, step, belief] of [
      [tick, 'accused', STALE],
      [endTick, 'recovered', LIVE],
    ]) {
      await run.player.showStep({ tick: at, node, observer })
      run.player.draw(0, false)
      expect(guideStepOf(run)).toMatchObject({ step, node, verdict: { observer } })
      expect(readAges({ run, frame: run.frame, t: en }, node, observerInStep(run, node)).emphasised).toBe(
        observer,
      )
      expect([run.frame.up[node], run.frame.beliefs[observer * 12 + node]]).toEqual([1, belief])
    }
    await setTimeoutRounds(rounds + 1)
    expect(guideStepOf(run, { tooShortMs: rounds * 250 }).step).toBe('lengthen')
    await setTimeoutRounds(8)
    expect(guideStepOf(run, { tooShortMs: rounds * 250 }).step).toBe('price')
  },
)

test.each([8, 12, 20])(
  'with a timeout of %i rounds, the guide reaches the detection time',
  async (rounds) => {
    const scenario = withTimeoutRounds(defaultScenario(WORKER_REGISTRY, 12), rounds)
    const run = openLocalRun({ ...scenario, actions: [{ at: 63, kind: 'kill', node: 4 }] })
    await drawAt(run, 70)
    await drawAt(run, pendingDetectionOf(run).tick)
    expect(tradeOffOf(run).detection.ms).toBeGreaterThan((rounds - 2) * 250)
    expect(pendingDetectionOf(run)).toBeNull()
  },
)

test.each([false, true])(
  'a node that is being killed is never “not killed yet” (playing: %s)',
  async (plays) => {
    const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
    await drawAt(run, 50)
    run.viewState.dispatch({ type: 'select', node: 4 })
    if (plays) run.player.play()
    const steps = new Set()
    run.changes.watch(() => steps.add(guideStepOf(run)?.step))
    await run.inject({ kind: 'kill', node: 4 })
    run.player.draw(0, false)
    expect([...steps]).toEqual(['kill', 'wait'])
    run.player.pause()
    await drawAt(run, 50)
    expect(guideStepOf(run)?.step).toBe('rewound')
  },
)

test('Show me one turns to another member only if the chart has no mark', async () => {
  const run = openLocalRun(withTimeoutRounds(defaultScenario(WORKER_REGISTRY, 12), 5))
  await drawAt(run, 100)
  const cases = new Set()
  for (let member = 0; member < 12; member++) {
    run.viewState.dispatch({ type: 'highlight', member })
    const hasMark = readAges({ run, frame: run.frame, t: en }, member).marks.length > 0
    expect(pickFalsePositive(run, en).member === member).toBe(hasMark)
    cases.add(hasMark)
  }
  expect(cases.size).toBe(2)
})

test.each([1, 4, 16])(
  'a timeout of %i rounds keeps the first cluster on the guide’s path',
  async (rounds) => {
    const run = openLocalRun(withTimeoutRounds(defaultScenario(WORKER_REGISTRY, 5), rounds))
    await drawAt(run, 60)
    expect(guideStepOf(run).step).toBe('choose')
  },
)

test.each([4, 10])(
  'a timeout of %i rounds in the first cluster does not skip the spread in the second',
  async (rounds) => {
    const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
    await drawAt(run, 60)
    await run.rerun((base) => withTimeoutRounds(base, rounds))
    await run.resize(12)
    await drawAt(run, 60)
    expect(guideStepOf(run).step).toBe('pick')
  },
)
