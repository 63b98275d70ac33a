import { expect, test } from 'vitest'
import { openRun } from '../../src/session/session.ts'
import { BELIEFS } from '../../src/sim/core/members/belief.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { createLocalRun } from '../../src/sim/engine/traced/local-run.ts'
import { openLocalRun, stateOf } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'

const open = (fragment: string) =>
  openRun(fragment, {
    registry: WORKER_REGISTRY,
    startEngine: (scenario) => createLocalRun(scenario, WORKER_REGISTRY),
  })

test('the page opens with the run of its link, at its tick', async () => {
  const shared = openLocalRun(scenarioOf({ nodes: 5, seed: 3 }))
  await shared.player.seek(40)
  const link = shared.fragment()
  const run = open(link.ok ? link.value : '')
  await run.player.seek(40)
  expect(stateOf(run)).toMatchObject({ scenario: shared.store.get().scenario, error: null })
  expect(run.digest()).toBe(shared.digest())
})

test('a run takes its view and speed from its link, and reports a digest mismatch', async () => {
  const shared = openLocalRun(scenarioOf({ nodes: 5 }))
  await shared.player.seek(40)
  const link = shared.fragment({ speed: 8, viewState: { selected: 2 }, digest: '0'.repeat(16) })
  const run = open(link.ok ? link.value : '')
  expect(stateOf(run)).toMatchObject({ selected: 2 })
  await run.player.step(0)
  expect(stateOf(run)).toMatchObject({
    cursorTick: 40,
    roundsPerSecond: 8,
    error: { code: 'other-digest' },
  })
})

test('the nodes start after the awaited promise, and a step requested earlier runs then', async () => {
  const asked: number[] = []
  let goOn = (): void => undefined
  const run = openLocalRun(scenarioOf({ nodes: 5 }), {
    after: new Promise<void>((resolve) => {
      goOn = resolve
    }),
    startEngine(scenario) {
      const engine = createLocalRun(scenario, WORKER_REGISTRY)
      return {
        ...engine,
        advance(round) {
          asked.push(round)
          return engine.advance(round)
        },
      }
    },
  })
  const step = run.player.step(1)
  await new Promise((resolve) => setTimeout(resolve))
  expect(asked).toEqual([])
  goOn()
  await step
  expect(asked[0]).toBe(1)
  expect(run.frame.tick).toBe(0)
  expect(run.player.store.get().cursorTick).toBe(10)
})

/** What a first-time visitor sees. */
const opening = scenarioOf({
  params: { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 },
})

test('the page opens the default run if the link has none', () => {
  for (const fragment of ['', '#', '#somewhere'])
    expect(stateOf(open(fragment))).toMatchObject({ scenario: opening, error: null })
})

test('in the default run, all detect a killed node within ten seconds, with no false positive', async () => {
  const run = open('')
  await run.player.seek(95)
  await run.act({ kind: 'kill', node: 4 })
  const { roundsPerSecond } = run.player.store.get()
  await run.player.step(10 * roundsPerSecond)
  const { beliefs, nodes } = run.frameAtCursor()
  for (let observer = 0; observer < nodes; observer++)
    for (let subject = 0; subject < nodes; subject++)
      if (observer !== 4)
        expect(BELIEFS[beliefs[observer * nodes + subject] as number]).toBe(subject === 4 ? 'stale' : 'live')
})

test('the page opens the default run for an invalid link, and shows the error', () => {
  const wrong = `#run=${btoa(JSON.stringify({ scenario: { nodes: 50_000 } }))}`
  expect(stateOf(open(wrong))).toMatchObject({
    scenario: opening,
    error: { code: 'out-of-range', values: { name: 'nodes', value: 50_000 } },
  })
})
