import { expect, test } from 'vitest'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../src/sim/engine/traced/local-run.ts'
import { drawGraph } from '../support/graph.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'
import { stepUntil } from '../support/steps.ts'

test('a caption says why a node relays, and does not say so of its usual gossip', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 3, params: { spread: 'relay' } }), {
    startEngine: (next) => createLocalRun(next, LOCAL_REGISTRY),
  })
  await drawAt(run, 0)
  run.player.setFollowsFocus(false)
  expect(await stepUntil(run, /learned something/)).toMatchInlineSnapshot(`
    [
      "n0 sends its list to n2. n2 takes 1 newer entry. n2 adds n0 as alive. That is news, so n2 relays it.",
      "n2 sends its list to n0. n0 takes 1 newer entry. n0 adds n2 as alive. That is news, so n0 relays it.",
      "n1 sends its list to n2. n2 takes 1 newer entry. n2 adds n1 as alive. That is news, so n2 relays it.",
      "n2 learned something from n0, so it relays its list to n1. n1 takes 2 newer entries. n1 adds n0 and n2 as alive. That is news, so n1 relays it.",
    ]
  `)
})

test('the graph draws one call per link when relay sends too many to draw', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 12, params: { spread: 'relay' } }))
  await drawAt(run, 60)
  expect((await drawGraph(run)).input.calls).toHaveLength(12 * 11)
})
