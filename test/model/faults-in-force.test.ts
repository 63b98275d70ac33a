import { expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { faultsInForce } from '../../src/model/faults-in-force.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'

const actions = [
  { kind: 'kill', node: 1 },
  { kind: 'freeze', node: 2, forTicks: 0 },
  { kind: 'offset', node: 3, aheadMs: 500 },
  { kind: 'slow', node: 4, every: 3 },
  { kind: 'partition', members: '0-2' },
  { kind: 'loss', percent: 20 },
].map((action) => ({ at: 20, ...action }))

test('each fault is listed once it has begun, and its button ends it and no other, leaving the past as it was', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 6, actions }))
  const listed = () => faultsInForce(run, en)
  await drawAt(run, 20)
  expect(listed()).toEqual([])
  await drawAt(run, 40)
  const past = [2, 3].map((round) => run.trace.wordsOf(round).slice())
  expect(listed().map(({ remedy }) => remedy)).toEqual([
    'Restart',
    'Resume',
    'Correct',
    'Full speed',
    'Heal',
    'Heal',
  ])
  for (let tick = 50; listed().length > 0; tick += 10) {
    const [first, ...rest] = listed()
    await first?.end()
    await drawAt(run, tick)
    expect(listed().map(({ text }) => text)).toEqual(rest.map(({ text }) => text))
  }
  expect([2, 3].map((round) => run.trace.wordsOf(round))).toEqual(past)
  expect(run.store.get().branches).toHaveLength(1)
})

test('a node that has yet to join is no fault', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 4, actions: [{ at: 90, kind: 'join', node: 3, through: 0 }] }))
  await drawAt(run, 20)
  expect(faultsInForce(run, en)).toEqual([])
})

test('loss throughout the run is not listed, and healing a partition leaves it in force', async () => {
  const loss = { at: 0, kind: 'loss', percent: 20 }
  const run = openLocalRun(
    scenarioOf({ nodes: 6, actions: [loss, { at: 20, kind: 'partition', members: '0-2' }] }),
  )
  await drawAt(run, 40)
  const listed = faultsInForce(run, en)
  expect(listed).toMatchObject([{ isPartition: true }])
  await listed[0]?.end()
  expect(run.store.get().scenario.actions).toMatchObject([{ ...loss, forTicks: 0 }, { forTicks: 20 }])
})

test.each(['header', 'settings'])(
  'where the %s is hidden, loss throughout the run can be ended',
  async (part) => {
    const run = openLocalRun(scenarioOf({ nodes: 6, actions: [{ at: 0, kind: 'loss', percent: 20 }] }))
    run.viewState.set({ hide: [part] })
    await drawAt(run, 40)
    const listed = faultsInForce(run, en)
    expect(listed).toMatchObject([{ remedy: 'Heal' }])
    await listed[0]?.end()
    await drawAt(run, 60)
    expect(faultsInForce(run, en)).toEqual([])
  },
)

test('a fault that unfolds is healed together with the others, which leaves the past as it was', async () => {
  const swizzle = { at: 20, kind: 'swizzle', percent: 100, forTicks: 200 }
  const run = openLocalRun(scenarioOf({ nodes: 6, actions: [swizzle, { at: 20, kind: 'loss' }] }))
  await drawAt(run, 60)
  const past = [3, 4, 5].map((round) => run.trace.wordsOf(round).slice())
  const listed = faultsInForce(run, en)
  expect(listed.map(({ remedy }) => remedy)).toEqual([en.acting.inForce.healAll, 'Heal'])
  await listed[0]?.end()
  await drawAt(run, 70)
  expect(faultsInForce(run, en)).toEqual([])
  expect([3, 4, 5].map((round) => run.trace.wordsOf(round))).toEqual(past)
})
