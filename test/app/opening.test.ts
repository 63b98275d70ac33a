import { describe, expect, test } from 'vitest'
import { defaultScenario } from '../../src/session/default-scenario.ts'
import { OPENING } from '../../src/session/opening.ts'
import type { Run } from '../../src/session/session.ts'
import { stepAt } from '../../src/session/steps/steps.ts'
import { ABSENT } from '../../src/sim/core/members/belief.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { frameAt } from '../../src/sim/trace/derived.ts'
import { openLocalRun } from '../support/open-run.ts'
import { openPage } from '../support/page.ts'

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

describe('a program that calls while the cluster is still starting', () => {
  /** Queues the person's command and then the program's claim, and only then lets the cluster start. */
  async function claimAfter(command: (run: Run) => unknown) {
    let start = (): void => undefined
    const after = new Promise<void>((resolve) => {
      start = resolve
    })
    const scenario = defaultScenario(WORKER_REGISTRY, OPENING.nodes)
    const shared = { scenario, tick: OPENING.tick, viewState: {}, digest: null }
    const run = openLocalRun(scenario, { after, shared })
    const { opening } = openPage(run)
    opening.offer()
    const done = command(run)
    const claimed = opening.claimForProgram()
    start()
    await Promise.all([done, claimed])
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
    expect(await claimAfter(command)).toEqual(expected)
  })

  test('gets twelve nodes if nobody has done anything', async () => {
    expect(await claimAfter(() => undefined)).toEqual({ nodes: 12, actions: 0, tick: 0 })
  })
})
