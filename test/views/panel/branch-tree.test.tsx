import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import type { Messages } from '../../../src/locales/index.ts'
import { zh } from '../../../src/locales/zh.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import type { Run } from '../../../src/session/session.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { ALWAYS_RELAY } from '../../../src/sim/script/listings/always-relay.ts'
import { BranchTree } from '../../../src/views/panel/branch-tree.tsx'
import { openLocalRun } from '../../support/open-run.ts'
import { textsOf } from '../../support/page-text/render.tsx'

const linesOf = (run: Run, t: Messages) => textsOf(<BranchTree run={run} />, t, /"branch-settings">([^<]+)</g)
const set = (run: Run, params: object) =>
  run.rerun((base) => ({ ...base, params: { ...base.params, ...params } }))

test('after several changes of settings, each branch says how it differs', async () => {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
  await set(run, { tFailMs: 3000 })
  await set(run, { fanout: 2 })
  await set(run, { exchange: 'push' })
  await run.rerun((base) => ({ ...base, seed: 12345 }))
  await run.load(defaultScenario(WORKER_REGISTRY, 12))
  await run.player.seek(1)
  await run.load({ protocol: 'swim', nodes: 5 })
  await run.act({ kind: 'kill', node: 2 })
  expect(linesOf(run, en)).toMatchInlineSnapshot(`
    [
      "5 nodes · timestamps · Timeout (T_fail): 2 s",
      "5 nodes · timestamps · Timeout (T_fail): 3 s",
      "5 nodes · timestamps · Timeout (T_fail): 3 s · Fanout: 2",
      "5 nodes · timestamps · Timeout (T_fail): 3 s · Exchange: push · Fanout: 2",
      "5 nodes · timestamps · Timeout (T_fail): 3 s · Exchange: push · Fanout: 2 · Random seed: 12345",
      "12 nodes · timestamps · Timeout (T_fail): 2 s",
      "5 nodes · SWIM · Suspicion multiplier: 3 · “Kill n2”",
    ]
  `)
  expect(new Set(linesOf(run, zh)).size).toBe(7)
})

test('branches that differ only in their script say so', async () => {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5), {
    startEngine: (scenario) => createLocalRun(scenario, LOCAL_REGISTRY),
  })
  for (const text of [ALWAYS_RELAY, `${ALWAYS_RELAY}\n// edited`])
    await run.rerun((base) => ({ ...base, code: { text } }))
  expect(linesOf(run, en).map((line) => line.match(/script \d/)?.[0])).toEqual([
    undefined,
    'script 1',
    'script 2',
  ])
})
