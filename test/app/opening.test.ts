import { describe, expect, test } from 'vitest'
import { createApi } from '../../src/app/api/api.ts'
import { defaultScenario } from '../../src/session/default-scenario.ts'
import { OPENING } from '../../src/session/opening.ts'
import type { Run } from '../../src/session/session.ts'
import { stepAt } from '../../src/session/steps/steps.ts'
import { ABSENT } from '../../src/sim/core/members/belief.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { frameAt } from '../../src/sim/trace/derived.ts'
import { openLocalRun } from '../support/open-run.ts'
import { openPage } from '../support/page.ts'

const OPENED = {
  scenario: defaultScenario(WORKER_REGISTRY, OPENING.nodes),
  tick: OPENING.tick,
  viewState: {},
  digest: null,
}

test('the page opens on full lists, before a message with a row that wins and a row that loses', async () => {
  const { nodes, tick } = OPENING
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, nodes))
  await run.player.seek(tick)
  expect(run.frameAtCursor().stamps).not.toContain(ABSENT)
  await run.player.stepMessage(1)
  const { happenings, before } = stepAt(run, run.player.store.get().cursorTick, null)
  const [{ from, node: to }] = happenings
  const { stamps } = frameAt(run.trace, before)
  // The rows of the sender and the receiver always win and lose, so only the others count.
  const others = [...Array(nodes).keys()].filter((member) => member !== from && member !== to)
  const signs = others.map((member) => Math.sign(stamps[from * nodes + member] - stamps[to * nodes + member]))
  expect(signs).toEqual(expect.arrayContaining([1, -1]))
})

test.each([
  ['replaces the opening run', 0, [7]],
  ['keeps it as a branch once it has been used', 1, [5, 7]],
])('a program’s load %s', async (_, rounds, sizes) => {
  const run = openLocalRun(OPENED.scenario, { shared: OPENED })
  const page = openPage(run)
  page.opening.offer()
  await run.opened
  if (rounds > 0) await run.player.step(rounds)
  await createApi(page).load({ nodes: 7 })
  expect(run.store.get().branches.map(({ scenario }) => scenario.nodes)).toEqual(sizes)
})

describe('a program that calls while the cluster is still starting', () => {
  /** Queues the person's command and then the program's call, and only then lets the cluster start. */
  async function callAfter(command: (run: Run) => unknown) {
    let start = (): void => undefined
    const after = new Promise<void>((resolve) => {
      start = resolve
    })
    const run = openLocalRun(OPENED.scenario, { after, shared: OPENED })
    const page = openPage(run)
    page.opening.offer()
    const done = command(run)
    const called = createApi(page).state()
    start()
    await Promise.all([done, called, run.opened])
    const { nodes, actions } = run.store.get().scenario
    return { nodes, actions: actions.length, tick: run.player.store.get().cursorTick }
  }
  const other = { scenario: defaultScenario(WORKER_REGISTRY, 7), tick: 30, viewState: {}, digest: null }

  test.each([
    ['opened a file', (run: Run) => run.openLink(other), { nodes: 7, actions: 0, tick: 30 }],
    ['chosen a size', (run: Run) => run.load(other.scenario), { nodes: 7, actions: 0, tick: 0 }],
    ['stepped', (run: Run) => run.player.step(1), { nodes: 5, actions: 0, tick: 50 }],
    ['killed a node', (run: Run) => run.act({ kind: 'kill', node: 1 }), { nodes: 5, actions: 1, tick: 40 }],
  ])('leaves the run to a person who has just %s', async (_, command, expected) => {
    expect(await callAfter(command)).toEqual(expected)
  })

  test('leaves the five nodes if nobody has done anything', async () => {
    expect(await callAfter(() => undefined)).toEqual({ nodes: 5, actions: 0, tick: 40 })
  })
})
