import { describe, expect, test } from 'vitest'
import * as library from '../../src/index.ts'
import { createSimulation, simulate } from '../../src/library/simulation.ts'
import { CASES } from '../support/cases.ts'
import { cli } from '../support/cli.ts'
import { invariant } from '../support/invariant.ts'

const scenario = { protocol: 'swim', nodes: 5, actions: [{ at: 100, kind: 'kill', node: 3 }] }

test('the library exports three functions', () => {
  expect(Object.keys(library).sort()).toEqual(['createSimulation', 'registerProtocol', 'simulate'])
})

describe('simulate', () => {
  test('takes a loss in hundredths of a percent, as the run command does', async () => {
    const lossy = (percent: number) => ({ nodes: 8, actions: [{ at: 0, kind: 'loss', percent }] })
    const report = simulate(lossy(2.5))
    expect(report.dropped).toBeGreaterThan(simulate(lossy(2)).dropped)
    expect(report.dropped).toBeLessThan(simulate(lossy(3)).dropped)
    expect((await cli('run -', { stdin: JSON.stringify(lossy(2.5)) })).stdout).toBe(JSON.stringify(report))
    expect(() => simulate(lossy(2.555))).toThrow('multiple of 0.01')
  })

  test('returns what the run command prints, with the same default length', async () => {
    const stdin = JSON.stringify(scenario)
    expect(JSON.stringify(simulate(scenario, { rounds: 30 }))).toBe(
      (await cli('run - --rounds 30', { stdin })).stdout,
    )
    expect(JSON.stringify(simulate({ nodes: 2 }))).toBe((await cli('run -', { stdin: '{"nodes":2}' })).stdout)
  })

  test.each([
    [null, {}, 'A scenario must be an object'],
    [{ node: 3 }, {}, 'There is no field called "node".'],
    [{ protocol: 'raft' }, {}, 'There is no protocol called "raft".'],
    [{ actions: [{ at: 0, kind: 'kill', node: 12 }] }, {}, 'node must be between 0 and 11, not 12.'],
    [{}, { rounds: 1.5 }, 'rounds must be a whole number, not 1.5.'],
    [{}, 50, 'The options must be an object'],
  ])('rejects %j with %j', (input, options, sentence) => {
    expect(() => simulate(input as never, options as never)).toThrow(sentence)
  })
})

describe('a simulation', () => {
  test('shows the actual state at once, and the beliefs as they follow', () => {
    const simulation = createSimulation({ nodes: 4 })
    simulation.step(20)
    simulation.act({ kind: 'kill', node: 3 })
    simulation.step()
    const frame = simulation.frame()
    expect(frame).toMatchObject({ round: 21, tick: 210 })
    expect(frame.nodes.map(({ truth }) => truth)).toEqual(['up', 'up', 'up', 'down'])
    simulation.step(24)
    expect(frame.beliefs[0]).toEqual(['live', 'live', 'live', 'live'])
    expect(simulation.frame().beliefs[0]).toEqual(['live', 'live', 'live', 'stale'])
    // Its last round began at 19 × 250 ms.
    expect(simulation.frame().timestamps.map((row) => row[3])).toEqual([4750, 4750, 4750, null])
  })

  test.each([
    { kind: 'partition', members: '0-2', forTicks: 60 },
    { kind: 'kill', node: 1, at: 15 },
    { kind: 'freeze', node: 1, at: 333 },
    { kind: 'join', node: 5, through: 0 },
  ])('matches simulate after %j', (action) => {
    const simulation = createSimulation(scenario)
    simulation.step(10)
    simulation.act(action)
    simulation.step(15)
    expect(simulation.scenario.actions).toContainEqual(expect.objectContaining(action))
    expect(simulation.report()).toEqual(simulate(simulation.scenario, { rounds: 25 }))
    expect(simulation.frame().nodes).toHaveLength(simulation.scenario.nodes)
  })

  invariant(
    'matches simulate when it gets each action just in time',
    CASES.costly,
    {},
    ({ scenario, rounds }) => {
      // Whether a node joins late has to be known from the start, so joins have an example of their own above.
      const actions = scenario.actions.filter(({ kind }) => kind !== 'join' && kind !== 'conflict')
      const simulation = createSimulation({ ...scenario, actions: [] })
      for (let round = 0; round < rounds; round++) {
        for (const action of actions)
          if (Math.floor(action.at / scenario.params.ticksPerRound) === round) simulation.act(action)
        simulation.step()
      }
      expect(simulation.report()).toEqual(simulate({ ...scenario, actions }, { rounds }))
    },
  )

  test('is unchanged by an invalid call', () => {
    const simulation = createSimulation(scenario)
    simulation.step(3)
    expect(() => simulation.act({ kind: 'explode' })).toThrow('There is no action called "explode".')
    expect(() => simulation.step(-1)).toThrow('rounds must be between 0 and')
    expect(simulation.report()).toEqual(simulate(scenario, { rounds: 3 }))
  })
})
