/** Another protocol or size opens a cluster without faults, and offers to repeat the old ones. */
import { expect, test } from 'vitest'
import { addNode } from '../../../../src/app/playground/commands.ts'
import { withSetting } from '../../../../src/app/playground/controls/changes.ts'
import { earlierFaults, repeatFaults } from '../../../../src/app/playground/controls/repeat-offer.tsx'
import { startOver } from '../../../../src/app/playground/start-over.ts'
import { tradeOffOf } from '../../../../src/model/trade-off.ts'
import { defaultScenario } from '../../../../src/session/default-scenario.ts'
import { LIVE } from '../../../../src/sim/core/members/belief.ts'
import { WORKER_REGISTRY } from '../../../../src/sim/engine/browser-registry.ts'
import { DECLARATIONS } from '../../../../src/sim/protocols/registry.ts'
import { drawAt, openLocalRun, stateOf } from '../../../support/open-run.ts'
import { openPage } from '../../../support/page.ts'
import { pickProtocol } from '../../../support/pick-protocol.ts'

async function open(...actions) {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
  for (const action of actions) await run.act(action)
  await drawAt(run, 500)
  return run
}
const kill = (node, at = 450) => ({ at, kind: 'kill', node })
const paramsOf = (run) => stateOf(run).scenario.params
const set = (run, name, value) => run.rerun((base) => withSetting(base, name, value, run.registry))

test('after a split and loss, SWIM opens healthy, and repeats them in their rounds on request', async () => {
  const split = { at: 100, kind: 'partition', members: '0-1' }
  const run = await open(split, { at: 200, kind: 'heal' }, { at: 300, kind: 'loss', percent: 40 })
  await pickProtocol(run, 'swim')
  run.player.draw(0, false)
  expect(stateOf(run).scenario).toMatchObject({ protocol: 'swim', actions: [] })
  expect(new Set(run.frame.beliefs)).toEqual(new Set([LIVE]))
  expect(tradeOffOf(run).falsePositives.givenUp).toBe(0)

  await repeatFaults(run)
  const { ticksPerRound } = paramsOf(run)
  expect(stateOf(run).scenario.actions.map(({ at }) => at / ticksPerRound)).toEqual([10, 20, 30])
  expect(stateOf(run)).toMatchObject({ cursorTick: 10 * ticksPerRound + 1, playing: false, topic: 'network' })
  expect(earlierFaults(run)).toBeNull()
  await run.undo()
  expect(stateOf(run).scenario.actions).toEqual([])
  expect(earlierFaults(run).retained).toHaveLength(3)
})

test('12 nodes open healthy and go on playing, and Undo returns to the old run', async () => {
  const run = await open(kill(2))
  const { scenario } = stateOf(run)
  run.player.play()
  await run.resize(12)
  expect(stateOf(run)).toMatchObject({ playing: true, cursorTick: 60, scenario: { nodes: 12, actions: [] } })
  expect(new Set(run.frameAtCursor().beliefs)).toEqual(new Set([LIVE]))
  for (let frame = 0; frame < 20; frame++) {
    run.player.draw(50, true)
    await new Promise((resolve) => setTimeout(resolve))
  }
  expect(stateOf(run).cursorTick).toBeGreaterThan(60)

  await repeatFaults(run)
  expect(stateOf(run)).toMatchObject({ playing: true, cursorTick: 451, focus: 2 })
  await run.undo()
  await run.undo()
  expect(stateOf(run)).toMatchObject({ scenario, cursorTick: 500 })
  expect(earlierFaults(run)).toBeNull()
})

test('the offer outlasts further protocols, sizes and sliders, but not a new fault', async () => {
  const run = await open(kill(2))
  await pickProtocol(run, 'anti-entropy')
  await run.resize(12)
  await pickProtocol(run, 'ring')
  await set(run, 'tFailMs', 750)
  expect(earlierFaults(run)).toMatchObject({ retained: [kill(2)], dropped: [] })
  await run.inject({ kind: 'kill', node: 7 })
  expect(earlierFaults(run)).toBeNull()
})

test('the offer leaves out the faults of nodes that are gone', async () => {
  const run = await open(kill(1), kill(4))
  await run.resize(3)
  expect(earlierFaults(run)).toMatchObject({ retained: [kill(1)], dropped: [kill(4)] })
  await run.resize(1)
  expect(earlierFaults(run)).toBeNull()
})

test('an added node and a chosen call are not faults', async () => {
  const run = await open({ at: 100, kind: 'call', node: 0, to: 1 })
  addNode(run)
  await run.resize(12)
  expect(stateOf(run).history.at(-1).scenario.actions).toHaveLength(2)
  expect(earlierFaults(run)).toBeNull()
})

test('each protocol has its own settings, in any order, and remembers what was set for it', async () => {
  const names = DECLARATIONS.map(({ name }) => name).filter((name) => name !== 'timestamps')
  const [plain, edited] = [await open(), await open()]
  await set(edited, 'tFailMs', 3000)
  const own = {}
  for (const name of names) {
    await pickProtocol(plain, name)
    own[name] = paramsOf(plain)
  }
  for (const name of names.toReversed()) {
    await pickProtocol(edited, name)
    expect(paramsOf(edited), name).toEqual(own[name])
  }
  await pickProtocol(edited, 'ring')
  await set(edited, 'tFailMs', 750)
  await edited.resize(12)
  await pickProtocol(edited, 'timestamps')
  expect(paramsOf(edited)).toMatchObject({ tFailMs: 3000, tCleanupMs: 6000, exchange: 'push-pull' })
  await pickProtocol(edited, 'ring')
  expect(paramsOf(edited).tFailMs).toBe(750)

  startOver(openPage(edited))
  await pickProtocol(edited, 'ring')
  expect(paramsOf(edited)).toEqual(own.ring)
})

test('a comparison keeps its settings at another size, and ends with another protocol', async () => {
  const run = await open()
  const changes = [{ name: 'tFailMs', value: 1000 }]
  await run.compare({ changes, also: [kill(1)] })
  await run.resize(12)
  expect(stateOf(run).twin).toMatchObject({ changes, also: [] })
  await pickProtocol(run, 'swim')
  expect(stateOf(run).twin).toBeNull()
  await run.undo()
  expect(stateOf(run).twin).toMatchObject({ changes })
})
