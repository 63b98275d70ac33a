/** Golden output of each export for a short, eventful run. */
import { test } from 'vitest'
import { EXPORTS } from '../../src/session/exports/registry.ts'
import { openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'
import { expectGolden } from './golden-file.ts'

const ACTIONS = [
  { at: 12, kind: 'duplicate', from: 0, seq: 1, ticks: 3 },
  { at: 12, kind: 'drop', from: 2, seq: 1 },
  { at: 31, kind: 'freeze', node: 1, forTicks: 12 },
  { at: 45, kind: 'kill', node: 2 },
  { at: 75, kind: 'restart', node: 2 },
]

const RUNS = {
  timestamps: { params: { tFailMs: 500, tCleanupMs: 750, exchange: 'push-pull' } },
  heartbeats: { protocol: 'heartbeats' },
}

test.each(EXPORTS.flatMap((to) => Object.entries(RUNS).map(([name, raw]) => [to, name, raw] as const)))(
  'the export $name of %s matches its golden file',
  async (to, name, raw) => {
    const run = openLocalRun(scenarioOf({ nodes: 3, actions: ACTIONS, ...raw }))
    await run.player.seek(93)
    // Golden files wrap long lines at spaces.
    const text = (await run.export(to)).join('').replaceAll(',"', ', "')
    expectGolden(`export-${to.name}-of-${name}`, text)
  },
)
