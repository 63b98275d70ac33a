import { expect, test } from 'vitest'
import { simulate } from '../../../src/index.ts'
import { parametersOf } from '../../../src/sim/core/parameters/cluster-parameters.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { scriptOf } from '../../../src/sim/script/listings/registry.ts'
import { someOf } from '../../support/cases.ts'
import { cli } from '../../support/cli.ts'
import { scenarioOf } from '../../support/play.ts'

const follow = (scenario, flags = '') => cli(`follow - ${flags}`, { stdin: JSON.stringify(scenario) })

/** Every preset, and every value of every choice, such as a dialect. */
const variants = DECLARATIONS.flatMap((declaration) => {
  const choices = parametersOf(declaration)
    .filter(({ kind, name }) => kind === 'choice' && name !== 'topology')
    .flatMap(({ name, choices: values }) => values.map((value) => [`${name}=${value}`, { [name]: value }]))
  const presets = (declaration.presets ?? []).map(({ name, params }) => [name, params])
  return [['defaults', {}], ...presets, ...choices].map(([name, params]) => [declaration.name, name, params])
})

const sampled = someOf(variants, 4)

test.each(sampled)('%s, %s has a listing with the same digest, or none', async (protocol, _, params) => {
  const scenario = scenarioOf({ protocol, nodes: 5, params, actions: [{ at: 60, kind: 'kill', node: 2 }] })
  const text = scriptOf(scenario)
  const { code, stderr } = await follow(scenario)
  if (text === null) {
    expect(code).not.toBe(0)
    expect(stderr).toContain('has no script to trace')
  } else {
    expect(code, stderr).toBe(0)
    const digestOf = (input) => simulate(input, { rounds: 30 }).digest
    expect(digestOf({ ...scenario, code: { text } })).toBe(digestOf(scenario))
  }
})

test.each([
  ['consul', 'dialect=paper'],
  ['pekko', 'monitors=0'],
])('the preset %s is told that the listing needs %s', async (preset, needed) => {
  expect((await follow({ preset })).stderr).toContain(needed)
})

test('a scenario’s own script is traced, on the nodes that run it', async () => {
  const text =
    'let memberList = perMember(0)\nlet beliefs = perMember(LIVE)\nlet mine = 0\nfunction onRound() { mine += 1 }\nfunction onMessage() { mine += 1 }'
  for (const code of [{ text }, { text, members: '1' }, { text, declares: {} }])
    expect((await follow({ code }, '--node 1 --tick 5')).stdout).toContain('mine += 1')
  expect((await follow({ code: { text, members: '0' } }, '--node 1')).stderr).toContain(
    'runs the built-in protocol',
  )
  expect((await follow({ code: { text: 'let' } })).stderr).toContain('does not compile. Line 1')
})

test('an idle node is told from one that is down', async () => {
  const code = { text: `let memberList = perMember(0)\nlet beliefs = perMember(LIVE)\nlet awake = false` }
  const scenario = { nodes: 3, code, actions: [{ at: 25, kind: 'kill', node: 2 }] }
  expect((await follow(scenario, '--node 1 --tick 50')).stderr).toContain('Node 1 is idle')
  expect((await follow(scenario, '--node 2 --tick 50')).stderr).toContain('Node 2 is not running')
})

test('waits for a node that joins late', async () => {
  const { code, stderr } = await follow(
    { nodes: 4, actions: [{ at: '60s', kind: 'join', node: 3, through: 0 }] },
    '--node 3',
  )
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
})
