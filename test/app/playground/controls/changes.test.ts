import { describe, expect, test } from 'vitest'
import { withProtocol, withSetting } from '../../../../src/app/playground/controls/changes.ts'
import { describeBaseline } from '../../../../src/app/playground/controls/describe-baseline.ts'
import { en } from '../../../../src/locales/en.ts'
import { tradeOffOf } from '../../../../src/model/trade-off.ts'
import { defaultScenario } from '../../../../src/session/session.ts'
import { detectsFailures } from '../../../../src/sim/core/protocol.ts'
import { WORKER_REGISTRY } from '../../../../src/sim/engine/browser-registry.ts'
import { DECLARATIONS } from '../../../../src/sim/protocols/registry.ts'
import { drawAt, openLocalRun, stateOf } from '../../../support/open-run.ts'
import { scenarioOf } from '../../../support/play.ts'

const paramsWith = (raw, name, value) =>
  scenarioOf(withSetting(scenarioOf(raw), name, value, WORKER_REGISTRY)).params

test('T_cleanup follows T_fail unless it was set, and is never shorter', () => {
  expect(paramsWith({ params: { tFailMs: 2000 } }, 'tFailMs', 500).tCleanupMs).toBe(1000)
  const own = { params: { tFailMs: 2000, tCleanupMs: 3000 } }
  expect(paramsWith(own, 'tFailMs', 500).tCleanupMs).toBe(3000)
  expect(paramsWith(own, 'tFailMs', 4000).tCleanupMs).toBe(4000)
})

test.each(DECLARATIONS.filter(({ mainParameter }) => mainParameter))(
  '$name accepts both ends of its slider, which includes its default',
  ({ name: protocol, mainParameter }) => {
    for (const nodes of [1, 5, 256]) {
      const { params } = scenarioOf({ protocol, nodes })
      const { name, minimum, maximum } = mainParameter(params, nodes)
      for (const value of [minimum, maximum])
        expect(paramsWith({ protocol, nodes }, name, value)[name]).toBe(value)
      expect(params[name]).toBeGreaterThanOrEqual(minimum)
      expect(params[name]).toBeLessThanOrEqual(maximum)
    }
  },
)

/** The opening scenario in round 60, with n3 killed in round 20, switched to a protocol. */
async function switchedTo(protocol, nodes = 5) {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, nodes))
  await run.act({ at: 200, kind: 'kill', node: 3 })
  await drawAt(run, 600)
  await run.rerun((base) => withProtocol(base, protocol, run))
  return run
}

describe.each(DECLARATIONS.filter(detectsFailures))('$name', ({ name: protocol, mainParameter }) => {
  test('shows the same instant, with the failure detected and no false positive', async () => {
    const figures = tradeOffOf(await switchedTo(protocol))
    expect(figures).toMatchObject({ atMs: 15_000, detection: { node: 3 }, falsePositives: { givenUp: 0 } })
    expect(figures.detection.ms).toBeGreaterThan(0)
  })

  test('gives up running nodes at the low end of its slider', async () => {
    const run = await switchedTo(protocol, 12)
    const { name, minimum } = mainParameter(stateOf(run).scenario.params, 12)
    await run.rerun((base) => withSetting(base, name, minimum, run.registry))
    // SWIM suspects no running node unless its probes are lost.
    if (protocol === 'swim') await run.rerun((base) => withSetting(base, 'loss', 40, run.registry))
    expect(tradeOffOf(run).falsePositives.givenUp).toBeGreaterThan(0)
  })
})

test('switching back to a protocol returns to its settings', async () => {
  const run = await switchedTo('swim')
  await run.rerun((base) => withProtocol(base, 'timestamps', run))
  expect(stateOf(run).scenario).toEqual(stateOf(run).branches[0].scenario)
})

/** Takes the opening run through protocols, and through settings, and returns the parameters that it ends with. */
async function paramsAfter(...steps) {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
  for (const step of steps)
    await run.rerun((base) =>
      typeof step === 'string'
        ? withProtocol(base, step, run)
        : { ...base, params: { ...base.params, ...step } },
    )
  return stateOf(run).scenario.params
}

test.each(DECLARATIONS.filter(({ name }) => name !== 'timestamps'))(
  'no way back through $name and another protocol changes a setting',
  async ({ name }) => {
    const { params } = defaultScenario(WORKER_REGISTRY, 5)
    for (const { name: other } of DECLARATIONS)
      expect(await paramsAfter(name, other, 'timestamps'), other).toEqual(params)
  },
)

test('a setting that the user chose on the way comes back with them, and no other', async () => {
  const { params } = defaultScenario(WORKER_REGISTRY, 5)
  expect(await paramsAfter('phi', 'ring', { tFailMs: 750 }, 'central', 'timestamps')).toEqual({
    ...params,
    tFailMs: 750,
    tCleanupMs: 1500,
  })
  expect(await paramsAfter('swim', 'ring', { seeds: 1 }, 'timestamps')).toEqual({ ...params, seeds: 1 })
  // The ring starts from its own default, because φ accrual has no timeout to pass on.
  expect(await paramsAfter('heartbeats', { tFailMs: 3000 }, 'phi', 'ring', 'timestamps')).toEqual(params)
})

test('a setting that was undone does not return with its protocol', async () => {
  const run = await switchedTo('heartbeats')
  const { params } = stateOf(run).scenario
  await run.rerun((base) => ({ ...base, params: { ...base.params, topology: 'line', tFailMs: 750 } }))
  await run.undo()
  await run.undo()
  await run.rerun((base) => withProtocol(base, 'heartbeats', run))
  expect(stateOf(run).scenario.params).toEqual(params)
})

test('switching back keeps the timeout, but not a network that has been changed since', async () => {
  const run = await switchedTo('heartbeats')
  const network = { topology: 'ring', latencyMaxTicks: 6, seeds: 1 }
  await run.rerun((base) => ({ ...base, params: { ...base.params, ...network } }))
  await run.rerun((base) => withProtocol(base, 'timestamps', run))
  expect(stateOf(run).scenario.params).toMatchObject({ ...network, tFailMs: 2000 })
})

test('a slider drops the faults on single messages, unless it is back at its value', () => {
  const actions = [
    { at: 10, kind: 'drop', from: 0, seq: 1 },
    { at: 20, kind: 'kill', node: 3 },
  ]
  const kindsWith = (tFailMs) =>
    scenarioOf(withSetting(scenarioOf({ actions }), 'tFailMs', tFailMs, WORKER_REGISTRY)).actions.map(
      ({ kind }) => kind,
    )
  expect(kindsWith(2000)).toEqual(['kill'])
  expect(kindsWith(5000)).toEqual(['drop', 'kill'])
})

test.each([
  ['heartbeats', 'Before: timestamps. Also changed: Exchange push-pull → push.'],
  ['central', 'Before: timestamps.'],
  ['redis', 'Before: timestamps. Also changed: Timeout 2 s → 3.75 s.'],
  ['swim', /^Before: timestamps. Also changed: Timeout 2 s → Suspicion 1.5 s; Latency .* → .*ms.$/],
])('a switch to %s names what had to change with it', (protocol, expected) => {
  const base = defaultScenario(WORKER_REGISTRY, 5)
  const next = scenarioOf(withProtocol(base, protocol, openLocalRun(base)))
  const text = describeBaseline(base, next, WORKER_REGISTRY, en).replace(/\s/g, ' ')
  expect(text).toEqual(typeof expected === 'string' ? expected : expect.stringMatching(expected))
})

test.each(['heartbeats', 'central'])(
  'a timeout chosen under %s comes along when switching back',
  async (protocol) => {
    const run = await switchedTo(protocol)
    await run.rerun((base) => withSetting(base, 'tFailMs', 4500, run.registry))
    await run.rerun((base) => withProtocol(base, 'timestamps', run))
    expect(stateOf(run).scenario.params).toMatchObject({
      tFailMs: 4500,
      tCleanupMs: 9000,
      exchange: 'push-pull',
    })
  },
)

test('a switch of protocol keeps the loss, and does not name it as a change', () => {
  const base = scenarioOf({ nodes: 5, actions: [{ at: 180, kind: 'loss', percent: 40 }] })
  const run = openLocalRun(base)
  for (const { name } of WORKER_REGISTRY.protocols.filter(({ name }) => name !== base.protocol)) {
    const next = scenarioOf(withProtocol(base, name, run))
    const writes = name === 'anti-entropy' ? [{ kind: 'write' }, { kind: 'write' }] : []
    expect(next.actions).toMatchObject([...writes, { kind: 'loss', percent: 40 }])
    expect(describeBaseline(base, next, WORKER_REGISTRY, en)).not.toMatch(/Loss|→ Latency/)
  }
})
