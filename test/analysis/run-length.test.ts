import { afterEach, expect, test, vi } from 'vitest'
import { registerProtocol, simulate } from '../../src/index.ts'
import { detectsFailures } from '../../src/sim/core/protocol.ts'
import { DECLARATIONS } from '../../src/sim/protocols/registry.ts'
import { someOf } from '../support/cases.ts'
import { cli } from '../support/cli.ts'

afterEach(() => vi.restoreAllMocks())

async function run(scenario: object, flags = '') {
  const { stdout, stderr } = await cli(`run - ${flags}`, { stdin: JSON.stringify({ nodes: 5, ...scenario }) })
  return { ...JSON.parse(stdout), stderr }
}

const kill = (at: number | string) => ({ at, kind: 'kill' as const, node: 3 })
const DETECTED = { killed: [{ node: 3, allDetectedRound: expect.any(Number) }], stderr: '' }
const DETECTORS = DECLARATIONS.filter(detectsFailures).map(({ name }) => name)

test.each(someOf(DETECTORS, 2))(
  '%s runs until a late kill is detected, and 200 rounds after an early one',
  async (protocol) => {
    expect(await run({ protocol, actions: [kill('300s')] })).toMatchObject(DETECTED)
    expect(await run({ protocol, actions: [kill(200)] })).toMatchObject({ ...DETECTED, rounds: 200 })
  },
)

test.each([
  ['timestamps', { tFailMs: 100_000 }],
  ['central', { tFailMs: 100_000 }],
  ['swim', { suspicionMult: 20, dialect: 'memberlist' }],
  ['redis', { nodeTimeoutMs: 300_000 }],
  ['phi', { pauseMs: 60_000 }],
])('%s outlasts the timeout %j', async (protocol, params) => {
  expect(await run({ protocol, params, actions: [kill('60s')] })).toMatchObject(DETECTED)
})

test('a run without a trace lasts as long, up to the removal', async () => {
  const scenario = { actions: [kill('60s')] }
  const { rounds } = await run(scenario)
  expect(await run(scenario, '--no-trace')).toMatchObject({
    rounds,
    killed: [{ allDeadRound: expect.any(Number) }],
  })
})

test('a run goes past the end of a timed fault, unless an action ends it earlier', async () => {
  const partition = { at: 0, kind: 'partition', members: '0-1', forTicks: 5000 }
  expect((await run({ actions: [partition] })).rounds).toBeGreaterThan(540)
  expect((await run({ actions: [partition, { at: 100, kind: 'heal' }] })).rounds).toBe(200)
})

test.each([
  ['steady loss', { params: { tFailMs: 100_000 }, actions: [{ at: 0, kind: 'loss', percent: 5 }] }],
  ['a pause that never ends', { actions: [{ at: 200, kind: 'freeze', node: 3, forTicks: 999_999 }] }],
  ['a cleanup that never comes', { params: { tCleanupMs: 2_000_000_000 }, actions: [kill(200)] }],
])('%s does not make a run longer', async (_, scenario) => {
  expect((await run(scenario)).rounds).toBe(200)
})

test('--rounds names what it leaves out', async () => {
  const actions = [{ at: 100, kind: 'freeze', node: 1, forTicks: 900 }, kill('60s')]
  expect(await run({ actions }, '--rounds 100')).toMatchObject({
    rounds: 100,
    stderr: 'warning: A 100-round run leaves out: end of freeze n1 in round 100, kill n3 in round 240.',
  })
  expect((await run({ actions }, '--rounds 241')).stderr).toBe('')
  const many = Array.from({ length: 8 }, (_, i) => kill(100 + i))
  expect((await run({ actions: many }, '--rounds 1')).stderr).toMatch(/, and 3 more\.$/)
})

test('the library follows the same rules', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined)
  const scenario = { nodes: 5, actions: [kill(2400)] }
  expect(simulate(scenario).killed).toMatchObject(DETECTED.killed)
  expect(warn).not.toHaveBeenCalled()
  expect(simulate(scenario, { rounds: 200 }).killed).toEqual([])
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('kill n3 in round 240'))
})

test('a registered protocol runs past its longest duration', () => {
  registerProtocol({
    name: 'patient',
    params: { timeoutMs: 100_000 },
    start: () => ({}),
    onRound: () => [],
    onMessage: () => [],
    members: (_, { nodes }) => Array.from({ length: nodes }, () => ({ belief: 'live', timestamp: 0 })),
  })
  expect(simulate({ protocol: 'patient', nodes: 4, actions: [kill(200)] }).rounds).toBeGreaterThan(420)
})
