/** Code whose messages multiply stops at the same tick everywhere, and no listing comes near the limit. */

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { checkScriptInvariants } from '../../../src/experiments/fuzz/check-script.ts'
import { createSimulation, registerProtocol, simulate } from '../../../src/index.ts'
import { catchStorm } from '../../../src/sim/core/message-storm.ts'
import type { Scenario } from '../../../src/sim/core/scenario.ts'
import { flightLimit } from '../../../src/sim/engine/node/flight-limit.ts'
import { LOCAL_REGISTRY as registry } from '../../../src/sim/engine/registry.ts'
import { followRun } from '../../../src/sim/engine/traced/call-replay.ts'
import { createLocalEngine } from '../../../src/sim/engine/traced/local-engine.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { createWorkerEngine } from '../../../src/sim/engine/workers/worker-engine.ts'
import { ALWAYS_RELAY } from '../../../src/sim/script/listings/always-relay.ts'
import { PROTOCOL_LISTINGS, scriptOf } from '../../../src/sim/script/listings/registry.ts'
import { measured } from '../../support/cases.ts'
import { cli } from '../../support/cli.ts'
import { openLocalRun, stateOf } from '../../support/open-run.ts'
import { hear, play, scenarioOf } from '../../support/play.ts'
import { stubWorkers } from '../../support/threads.ts'

const input = { nodes: 5, code: { text: ALWAYS_RELAY } }
const scenario = scenarioOf(input)
const storm = catchStorm(() => createLocalEngine({ scenario, registry }).run(200))
const tick = storm?.values.tick ?? 0
const rounds = Math.floor(tick / 10)
const sentence = `Messages are multiplying, so the run stopped at tick ${tick}.`
const open = (first: Scenario) =>
  openLocalRun(first, { startEngine: (next) => createLocalRun(next, registry) })

measured('the stop does not depend on checkpoints or on how far the engine is asked to run', () => {
  expect(storm?.values.limit).toBe(4040)
  const first = createLocalEngine({ scenario, registry })
  first.run(10 * rounds)
  const resumed = createLocalEngine({ scenario, registry, from: first.checkpoint() })
  for (let until = 10 * rounds; until <= tick; until++) resumed.run(until)
  expect(catchStorm(() => resumed.run(tick + 1))).toEqual(storm)
})

test('steady traffic above the limit is no storm', () => {
  const text = `
    let memberList = perMember(ABSENT)
    let beliefs = perMember(UNKNOWN)
    function onRound() { if (self === 0) for (const i of range(900)) send(1, 'request', null, 8) }
    function onMessage(from, kind, list) { if (kind === 'request') send(from, 'reply', null, 8) }`
  const heavy = scenarioOf({ nodes: 40, params: { latencyMinTicks: 1, latencyMaxTicks: 1 }, code: { text } })
  let sent = 0
  hear(play(heavy, 2), { send: () => void sent++ })
  expect(flightLimit(heavy, 1)).toBeLessThan(900)
  expect(sent).toBe(4 * 900)
})

measured.each([2, 5])('%i workers stop there too, and go on once the storm is prevented', async (shards) => {
  const stub = stubWorkers()
  const listener = { crashed: vi.fn(), failed: vi.fn() }
  const engine = createWorkerEngine(scenario, listener, shards)
  onTestFinished(() => {
    engine.dispose()
    stub.end()
  })
  expect(await engine.advance(20)).toHaveLength(rounds)
  expect(await engine.storm?.()).toEqual(storm)
  expect((await engine.inspect(rounds)).messages).toEqual([])

  const calm = scenarioOf({
    ...input,
    actions: [1, 2, 3, 4].map((node) => ({ at: 10 * rounds, kind: 'kill', node })),
  })
  await engine.fork(calm, 10 * rounds)
  const expected = createLocalEngine({ scenario: calm, registry }).run(100)
  expect((await engine.advance(10)).at(-1)?.digest).toEqual(expected.at(-1)?.digest)
  expect(listener.crashed).not.toHaveBeenCalled()
  expect(listener.failed).not.toHaveBeenCalled()
})

test('a session stops after the last whole round, says why, and can step back', async () => {
  const run = open(scenario)
  await run.player.seek(200)
  expect(stateOf(run)).toMatchObject({ status: 'ready', cursorTick: 10 * rounds, error: storm })
  run.dismiss()
  await run.player.stepMessage(1)
  expect(stateOf(run)).toMatchObject({ cursorTick: 10 * rounds, error: storm })
  await run.player.stepMessage(-1)
  expect(stateOf(run).cursorTick).toBeLessThan(10 * rounds)
})

measured('the search for a line ends at the storm', () => {
  const after = { kind: 'wake', node: 0, tick: 10, from: -1, seq: -1 } as const
  expect(followRun(scenario, ALWAYS_RELAY, registry).find(after, 1)).toBeNull()
})

measured('the library throws, for a script and for a registered protocol', () => {
  expect(() => simulate(input)).toThrow(sentence)
  registerProtocol({
    name: 'echo-twice',
    start: () => ({}),
    onRound: (_, { id }) => [{ to: 1 - id, body: 0 }],
    onMessage: (_, { from }) => [0, 1].map((body) => ({ to: from, body })),
    members: () => [],
  })
  const simulation = createSimulation({ protocol: 'echo-twice', nodes: 2 })
  expect(() => simulation.step(100)).toThrow('Messages are multiplying')
  expect(() => simulation.step()).toThrow('Messages are multiplying')
  expect(simulation.frame().round).toBeGreaterThan(3)
})

measured.each([
  ['run', input],
  ['sweep', { scenario: input, measure: 'noticing', across: { name: 'nodes', values: [5] }, trials: 2 }],
])('the command %s fails with the message', async (command, file) => {
  const folder = mkdtempSync(join(tmpdir(), 'storm-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const out = command === 'sweep' ? ['--out', join(folder, 'results.jsonl')] : []
  const { code, stderr } = await cli([command, '-', ...out], { stdin: JSON.stringify(file) })
  expect(stderr).toContain('error: Messages are multiplying')
  expect(code).toBe(1)
})

measured('the script check reports the storm in a run without needless faults', () => {
  const result = [...checkScriptInvariants({ scenario, runs: 50, hasTrueClocks: false })].at(-1)
  expect(result?.broken[0]).toMatchObject({ invariant: 'storm', scenario: { actions: [] } })
})

const NODES = 12
const HEAVY = [
  ...PROTOCOL_LISTINGS.map(({ protocol, without }) => ({ protocol, params: { ...without } })),
  { protocol: 'timestamps', params: { spread: 'broadcast', exchange: 'push-pull' } },
  { protocol: 'timestamps', params: { fanout: 64, exchange: 'push-pull', latencyMinTicks: 100 } },
  { protocol: 'timestamps', params: { spread: 'relay', exchange: 'push-pull' } },
  { protocol: 'ring', params: { watchers: 8 } },
]

measured.each(HEAVY)(
  '$protocol $params uses under a third of the limit, with duplicates and a pause',
  (heavy) => {
    const actions = [
      { at: 0, kind: 'duplicates', percent: 100, forTicks: 0 },
      { at: 50, kind: 'freeze', node: 0, forTicks: 250 },
      { at: 50, kind: 'slow', node: 1, every: 30, forTicks: 0 },
    ]
    const builtIn = scenarioOf({ ...heavy, nodes: NODES, actions })
    const scripted = scenarioOf({ ...builtIn, code: { text: scriptOf(builtIn) } })
    const engine = createLocalEngine({ scenario: scripted, registry, records: false })
    let peak = 0
    for (let until = 1; until <= 400; until++) {
      engine.run(until)
      for (const host of engine.hosts) {
        const flights = host?.snapshot().flights
        if (flights) peak = Math.max(peak, flights.total / flightLimit(scripted, flights.longestTicks))
      }
    }
    expect(peak).toBeGreaterThan(0)
    expect(peak).toBeLessThan(1 / 3)
  },
)
