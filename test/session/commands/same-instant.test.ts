import { describe, expect, test } from 'vitest'
import { lossEdits } from '../../../src/app/playground/controls/loss.ts'
import { en } from '../../../src/locales/en.ts'
import { faultsInForce } from '../../../src/model/faults-in-force.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { scheduleOf } from '../../../src/sim/core/actions/schedule.ts'
import { STALE } from '../../../src/sim/core/members/belief.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { digestOf, play } from '../../support/play.ts'

const kill = (node) => ({ kind: 'kill', node })
const SPLIT = { kind: 'partition', members: '0-1' }
const ticksOf = (run) => run.store.get().scenario.actions.map(({ at }) => at)

async function openAt100() {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
  await drawAt(run, 100)
  return run
}

describe('faults without a step between them', () => {
  test.each([
    ['three kills', [kill(0), kill(1), kill(2)], [100, 100, 100]],
    ['a kill, a pause and a split', [kill(0), { kind: 'freeze', node: 3 }, SPLIT], [100, 100, 100]],
    ['two joins', [5, 6].map((node) => ({ kind: 'join', node, through: 0 })), [100, 100]],
    ['a kill and its restart', [kill(2), { kind: 'restart', node: 2 }, kill(3)], [100, 101, 101]],
    ['a pause and a kill of one node', [{ kind: 'freeze', node: 2 }, kill(1), kill(2)], [100, 100, 101]],
    ['a split and its heal', [SPLIT, kill(4), { kind: 'heal' }], [100, 100, 101]],
    ['a split, its heal and another split', [SPLIT, { kind: 'heal' }, SPLIT], [100, 101, 102]],
    ['a kill and the loss of a message', [kill(2), { kind: 'drop', from: 0, seq: 1 }], [100, 101]],
    ['a double click', [kill(2), kill(2), SPLIT, SPLIT], [100, 100]],
  ])('%s happen at the right ticks, and start no branch', async (_, faults, ticks) => {
    for (const waits of [true, false]) {
      const run = await openAt100()
      const pending = []
      for (const fault of faults) pending.push(waits ? await run.inject(fault) : run.inject(fault))
      await Promise.all(pending)
      expect(ticksOf(run)).toEqual(ticks)
      expect(run.wantedTick).toBe(ticks.at(-1) + 1)
      expect(run.store.get().branches).toHaveLength(1)
    }
  })

  test('are detected in the same round, and give the run that the scenario describes', async () => {
    const run = await openAt100()
    for (const node of [3, 4]) await run.inject(kill(node))
    expect([...run.frameAtCursor().up]).toEqual([1, 1, 1, 0, 0])
    await drawAt(run, 180)
    expect([...run.frame.beliefs.subarray(3, 5)]).toEqual([STALE, STALE])
    expect(run.digest()).toBe(digestOf(play(run.store.get().scenario, 18)))
  })

  test('start one branch together after going back', async () => {
    const run = await openAt100()
    await drawAt(run, 50)
    for (const node of [3, 4]) await run.inject(kill(node))
    expect(ticksOf(run)).toEqual([50, 50])
    expect(run.store.get().branches).toHaveLength(2)
  })

  test('keep their instant across Undo, Redo and a setting', async () => {
    const run = await openAt100()
    for (const node of [3, 4]) await run.inject(kill(node))
    await run.undo()
    expect([...run.frameAtCursor().up]).toEqual([1, 1, 1, 0, 1])
    await run.inject(kill(2))
    await run.undo()
    await run.redo()
    await run.rerun((scenario) => ({ ...scenario, params: { ...scenario.params, tFailMs: 1500 } }))
    await run.inject(kill(1))
    expect(ticksOf(run)).toEqual([100, 100, 100])
  })

  test('include the Loss slider, and the end of one of several cuts', async () => {
    const run = await openAt100()
    for (const to of [1, 2]) await run.inject({ kind: 'cut', from: 0, to })
    await drawAt(run, 120)
    await run.inject(kill(4))
    await run.reviseBy((scenario, tick) => lossEdits(scheduleOf(scenario, run.registry.faults), tick, 10), {})
    run.player.draw(0, false)
    await faultsInForce(run, en)
      .find(({ remedy }) => remedy === 'Heal')
      .end()
    expect(run.store.get().scenario.actions).toMatchObject([{ forTicks: 20 }, {}, { at: 120 }, { at: 120 }])
    expect(run.store.get().branches).toHaveLength(1)
  })
})

test.each([
  ['Next round', (player) => player.step(1)],
  ['Next step', (player) => player.stepMessage(1)],
  ['a round forward and a seek back', (player) => player.step(1).then(() => player.seek(101))],
])('%s ends the instant, so the next fault changes nothing that was shown', async (_, move) => {
  const run = await openAt100()
  await run.inject(kill(3))
  await move(run.player)
  const shownTick = run.wantedTick
  await run.inject(kill(4))
  expect(shownTick).toBeGreaterThan(100)
  expect(ticksOf(run)).toEqual([100, Math.ceil(shownTick)])
})

test('a step within the fault’s own tick ends the instant', async () => {
  const run = await openAt100()
  await drawAt(run, 104)
  await run.inject(kill(3))
  await run.player.stepMessage(1)
  expect(run.wantedTick).toBeLessThanOrEqual(105)
  await run.inject(kill(4))
  expect(ticksOf(run)).toEqual([104, 105])
})
