/** Finite floods keep the digests of the releases that ran them. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { registerProtocol, simulate } from '../../src/index.ts'
import { slowTest } from '../support/cases.ts'
import { cli } from '../support/cli.ts'
import { FLOODS, fanOut } from '../support/floods.ts'
import { stubLimit } from '../support/message-limit.ts'

async function digestOf(file: string, rounds: number): Promise<string> {
  const { stdout, stderr } = await cli([
    'run',
    join(import.meta.dirname, 'upgrade', file),
    '--rounds',
    `${rounds}`,
  ])
  expect(stderr).toBe('')
  return JSON.parse(stdout).digest
}

slowTest.each(FLOODS)('$name has the digest of 1.2.0', ({ scenario, digest }) => {
  stubLimit(350)
  expect(simulate(scenario, { rounds: 10 }).digest).toBe(digest)
})

slowTest('a flood of two tables has the digest of 1.2.0, given a heap of 2 GB', async () => {
  expect(await digestOf('flood-64-two-tables.json', 3)).toBe('958916abbe9020b8')
})

test('the largest fan-out of 1.3.0 runs whatever it weighs, and one more message does not', () => {
  stubLimit(1)
  expect(simulate(fanOut(4040), { rounds: 3 }).digest).toBe('2591a2433d633fa9')
  expect(() => simulate(fanOut(4041), { rounds: 3 })).toThrow('Messages are multiplying')
})

slowTest('a script’s fan-out has the digest of 1.3.0, also under the page’s limit', async () => {
  stubLimit(350)
  expect(await digestOf('finite-fanout-64.json', 2)).toBe('84a942a04aa5b0bb')
})

slowTest('a registered protocol’s fan-out has the digest of 1.3.0', { timeout: 180_000 }, () => {
  stubLimit(350)
  const others = ({ id, nodes }) => [...Array(nodes).keys()].filter((other) => other !== id)
  registerProtocol({
    name: 'twice',
    start: ({ nodes }) => Array.from({ length: nodes }, (_, id) => ({ id, belief: 'live', timestamp: 0 })),
    onRound: (list, node) => others(node).map((to) => ({ to, body: { first: true, list } })),
    onMessage: (list, { body }, { id, nodes }) =>
      body.first ? [1, 2, 3].map((step) => ({ to: (id + step) % nodes, body: { list } })) : [],
    members: (list) => list,
  })
  const report = simulate({ protocol: 'twice', nodes: 100 }, { rounds: 2 })
  expect(report).toMatchObject({ digest: 'd21ac05139a9699c', messages: 79_200 })
})
