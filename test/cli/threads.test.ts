import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { runScenario } from '../../src/analysis/run.ts'
import { slowTest, TIMEOUT_MS } from '../support/cases.ts'
import { cli } from '../support/cli.ts'
import { scenarioOf } from '../support/play.ts'

/** With four shards n4 is alone, so its thread ends with it and a new one starts. */
const scenario = scenarioOf({
  protocol: 'swim',
  nodes: 5,
  actions: [
    { at: 30, kind: 'crash', node: 4 },
    { at: 90, kind: 'restart', node: 4, memory: true },
    { at: 200, kind: 'leave', node: 0 },
  ],
})
const input = JSON.stringify(scenario)
const runIn = (shards: number) => ['run', '-', '--rounds', '70', '--shards', String(shards)]

slowTest(
  'a run in two, three and four real threads is reported as it is on one',
  () => {
    for (const shards of [2, 3, 4]) {
      const options = { cwd: new URL('../..', import.meta.url), input, timeout: TIMEOUT_MS }
      const { stdout, stderr, status } = spawnSync(
        process.execPath,
        ['scripts/cli/any-command.mjs', ...runIn(shards)],
        options,
      )
      expect(status, String(stderr)).toBe(0)
      expect(JSON.parse(String(stdout))).toEqual(runScenario(scenario, 70))
    }
  },
  3 * TIMEOUT_MS,
)

test('there are never more threads than nodes', async () => {
  expect(await cli(runIn(6), { stdin: input })).toMatchObject({
    stderr: 'error: --shards must be at most the number of nodes, 5, not 6.',
    code: 2,
  })
})

test.each([
  [2, '(n0, n1, n2|n3, n4)'],
  [5, 'n\\d'],
])('a run in %i threads that crash fails with the names of one thread’s nodes', async (shards, nodes) => {
  expect(await cli(runIn(shards), { stdin: input, workerFile: './no-such-program.mjs' })).toEqual({
    stdout: '',
    stderr: expect.stringMatching(`The thread running ${nodes} crashed`),
    code: 1,
  })
})
