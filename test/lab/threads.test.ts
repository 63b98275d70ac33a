import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { createLocalRun } from '../../src/fleet/local-run.ts'
import { LOCAL_REGISTRY } from '../../src/fleet/registry.ts'
import type { OpenThreads } from '../../src/lab/command.ts'
import { dispatch } from '../../src/lab/dispatch.ts'
import { runScenario } from '../../src/lab/run.ts'
import { openThreads } from '../../src/lab/threads.ts'
import { measured, PATIENCE_MS } from '../support/cases.ts'
import { scenarioOf } from '../support/play.ts'

/** In four shards n4 is alone, so that its thread ends with it and another begins. */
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

measured(
  'a run in two, three and four real threads is reported as it is on one',
  () => {
    for (const shards of [2, 3, 4]) {
      const options = { cwd: new URL('../..', import.meta.url), input, timeout: PATIENCE_MS }
      const { stdout, stderr, status } = spawnSync(
        process.execPath,
        ['scripts/lab.mjs', ...runIn(shards)],
        options,
      )
      expect(status, String(stderr)).toBe(0)
      expect(JSON.parse(String(stdout))).toEqual(runScenario(scenario, 70))
    }
  },
  3 * PATIENCE_MS,
)

test('as many threads are opened as were asked for, and never more than there are nodes', async () => {
  const opened: number[] = []
  const open: OpenThreads = (given, shards) => {
    opened.push(shards)
    return createLocalRun(given, LOCAL_REGISTRY)
  }
  expect((await dispatch(runIn(5), () => input, open)).code).toBe(0)
  expect((await dispatch(runIn(6), () => input, open)).complaint).toContain('maximum 5')
  expect(opened).toEqual([5])
})

test('a run that loses its threads names the nodes in place of a report', async () => {
  const open: OpenThreads = (given, shards) => openThreads(given, shards, './no-such-program.mjs')
  expect(await dispatch(runIn(2), () => input, open)).toEqual({
    output: '',
    complaint: expect.stringContaining('n0, n1, n2 ended unplanned'),
    code: 1,
  })
})
