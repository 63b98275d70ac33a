import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { inProject } from '../../scripts/project.mjs'
import * as library from '../../src/index.ts'
import { registerProtocol } from '../../src/library/registry.ts'
import { CASES } from '../support/cases.ts'
import { invariant } from '../support/invariant.ts'

const { createSimulation, simulate } = library

/** Runs an example of docs/library.md and returns what it logs. */
function runExample(example: string): string {
  const logged: unknown[] = []
  const body = example.replace(/import (.*) from 'gossip-playground'/, 'const $1 = library')
  new Function('library', 'console', body)(library, { log: (...values: unknown[]) => logged.push(...values) })
  return logged.join(' ')
}

const examples = [...readFileSync(inProject('docs/library.md'), 'utf8').matchAll(/```js\n(.*?)```/gs)].map(
  ([, code = '']) => code,
)

test('the examples in the documentation log what they say', () => {
  const [first = '', ...others] = examples
  expect(runExample(first)).toMatch(/^[0-9a-f]{16} \d+$/)
  expect(others.map(runExample)).toEqual(['stale', 'true 0'])
})

/** Each node counts its rounds, and sends them to the next one. */
const counter: library.ProtocolDefinition<number[], number[], 'step'> = {
  name: 'counter',
  params: { step: 1 },
  start: ({ nodes }) => Array(nodes).fill(0),
  onRound(counts, { id, nodes, params }) {
    counts[id] = (counts[id] ?? 0) + params.step
    return nodes > 1 ? [{ to: (id + 1) % nodes, body: counts }] : []
  },
  onMessage(counts, { from, body }) {
    counts[from] = body[from] ?? 0
  },
  members: (counts) => counts.map((timestamp) => (timestamp > 0 ? { belief: 'live', timestamp } : null)),
}

test("a protocol runs once per round with the scenario's parameters, and its messages are copies", () => {
  registerProtocol(counter)
  const params = { step: 10, latencyMinTicks: 15, latencyMaxTicks: 15 }
  // Setting a clock wakes the node between two rounds.
  const actions = [{ at: 23, kind: 'offset', node: 0, aheadMs: 5000 }]
  const simulation = createSimulation({ protocol: 'counter', nodes: 3, params, actions })
  simulation.step(5)
  expect(simulation.frame().timestamps[0]).toEqual([50, null, 40])
  expect(simulation.frame().beliefs[0]).toEqual(['live', 'unknown', 'live'])
})

test('random numbers depend on the seed, and differ between two messages of one tick', () => {
  const draws = (seed: number) => {
    const drawn: number[] = []
    registerProtocol({
      ...counter,
      onRound: (_, { id }) => (id === 0 ? [] : [{ to: 0, body: [] }]),
      onMessage: (_, __, node) => void drawn.push(node.random(1e9), node.random(1e9)),
    })
    simulate({ protocol: 'counter', nodes: 3, seed, params: { latencyMaxTicks: 3 } }, { rounds: 2 })
    return drawn
  }
  expect(new Set(draws(1)).size).toBe(8)
  expect(draws(1)).toEqual(draws(1))
  expect(draws(1)).not.toEqual(draws(2))
})

invariant(
  'a registered protocol runs under any faults, and loses track of no message',
  CASES.costly,
  {},
  (one) => {
    registerProtocol(counter)
    const { nodes, seed, actions, params } = one.scenario
    const { ticksPerRound, stagger } = params
    const scenario = { protocol: 'counter', nodes, seed, actions, params: { ticksPerRound, stagger } }
    const { messages, delivered, dropped, inFlight } = simulate(scenario, one)
    expect(delivered + dropped + inFlight).toBe(messages)
  },
)

test.each([
  [{ name: '' }, 'A protocol needs a name.'],
  [{ name: 'swim' }, '"swim" is the name of a built-in protocol.'],
  [{ onRound: undefined }, 'The protocol "counter" needs a function onRound.'],
  [{ params: { step: 0.5 } }, 'step must be a whole number'],
  [{ params: { roundMs: 5 } }, 'Every protocol has the parameter "roundMs" already.'],
  [{ onRound: () => [{ to: 0 }] }, 'Node 0 cannot send to 0.'],
  [{ onRound: () => ({ to: 1 }) }, 'must return an array of messages'],
  [{ members: () => ({}) }, 'members must return an array'],
  [{ members: () => [{ belief: 'alive' }] }, '"alive" is not a belief.'],
  [{ members: () => [{ belief: 'live', timestamp: 0.5 }] }, 'A timestamp must be an integer'],
  [{ start: (node: library.NodeContext) => node.random(0) }, 'random() must be between 1 and'],
])('error %#: %j is explained', (change, sentence) => {
  expect(() => {
    registerProtocol({ ...counter, ...change } as never)
    simulate({ protocol: 'counter' }, { rounds: 1 })
  }).toThrow(sentence)
})
