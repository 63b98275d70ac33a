/** A refutation changes no belief, but Next event stops at it. */
import { expect, test } from 'vitest'
import { initialScenarioOf } from '../../src/app/playground/controls/changes.ts'
import { en } from '../../src/locales/en.ts'
import { readCluster } from '../../src/model/read.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { publicEventsOf } from '../../src/sim/trace/queries/run-events.ts'
import { EventLog } from '../../src/views/events/event-log.tsx'
import { ClusterSummary } from '../../src/views/panel/cluster-summary.tsx'
import { someOf } from '../support/cases.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { textsOf } from '../support/page-text/render.tsx'

const SEEDS = [1, 2, 3, 4, 5]

async function openCluster(seed: number, protocol = 'swim') {
  const run = openLocalRun({ ...initialScenarioOf(protocol, WORKER_REGISTRY), nodes: 6, seed })
  await drawAt(run, 5 * run.trace.ticksPerRound)
  return run
}

async function captionOf(run) {
  run.player.draw(0, false)
  for (;;) {
    const { version } = run.details
    const { text } = readCluster(run, en).caption()
    await run.details.idle()
    if (run.details.version === version) return text
  }
}

test.each([1, 2, 3])(
  'seed %i: after a pause of three rounds, the third event is the refutation',
  async (seed) => {
    const run = await openCluster(seed)
    await run.inject({ kind: 'freeze', node: 3, forTicks: 3 * run.trace.ticksPerRound })
    for (let press = 0; press < 3; press++) await run.player.runToEvent()
    expect(await captionOf(run)).toContain('n3 refutes the suspicion with incarnation 1')
    const refuted = run.frame.tick
    expect((await run.player.runToEvent()).kind).toBe('recovered')
    await run.player.runToEvent()
    while (run.player.store.get().cursorTick > refuted) await run.player.backToEvent()
    expect(run.player.store.get().cursorTick, 'going back stops there too').toBe(refuted)
  },
)

test('after Resume, it stops at a refutation in the same tick', async () => {
  const run = await openCluster(1)
  await run.inject({ kind: 'freeze', node: 3 })
  await drawAt(run, 8 * run.trace.ticksPerRound)
  await run.inject({ kind: 'thaw', node: 3 })
  await run.player.runToEvent()
  expect(await captionOf(run)).toContain('n3 refutes the suspicion')
  expect(Math.floor(run.frame.tick)).toBe(8 * run.trace.ticksPerRound)
})

test.each(someOf(SEEDS, 1))('seed %i: under loss, it stops at every rise of an incarnation', async (seed) => {
  const run = await openCluster(seed)
  await run.inject({ kind: 'loss', percent: 30 })
  const incarnations = new Array(6).fill(0)
  while (run.frame.tick < 25 * run.trace.ticksPerRound) {
    const event = await run.player.runToEvent()
    const caption = await captionOf(run)
    if (event.kind === 'refuted') {
      expect(caption).toContain(`n${event.node} refutes`)
      incarnations[event.node]++
    }
    expect(incarnations.map((_, node) => run.frame.stamps[node * 6 + node])).toEqual(incarnations)
  }
  expect(Math.max(...incarnations)).toBeGreaterThan(0)
})

test.each([
  ['swim', true],
  ['timestamps', false],
  ['ring', false],
  ['redis', false],
])('%s: the page lists a refutation: %s; a host page never gets one', async (protocol, isListed) => {
  const run = await openCluster(1, protocol)
  await run.inject({ kind: 'freeze', node: 3, forTicks: 3 * run.trace.ticksPerRound })
  await drawAt(run, 20 * run.trace.ticksPerRound)
  expect(
    textsOf(<EventLog run={run} />, en, /<li[ >](.*?)<\/li>/g)
      .join()
      .includes('n3 refutes'),
  ).toBe(isListed)
  expect(publicEventsOf(run.trace, run.schedule, run.protocol).map(({ kind }) => kind)).not.toContain(
    'refuted',
  )
})

test('the figure of suspicions says that it leaves out those that began during a pause', async () => {
  const run = await openCluster(1)
  await run.inject({ kind: 'freeze', node: 3, forTicks: 3 * run.trace.ticksPerRound })
  await run.inject({ kind: 'loss', percent: 30 })
  await drawAt(run, 20 * run.trace.ticksPerRound)
  const countOf = (wanted) =>
    run.events.filter(({ kind, tick }) => kind === wanted && tick < run.frame.tick).length
  expect(countOf('first-noticed'), 'n3 was suspected while paused').toBe(1)
  expect(textsOf(<ClusterSummary run={run} />, en, /<dt>(.*?)<\/dt>(.*?)<\/dd>/g)).toContain(
    `Suspicions raised about running nodes = ${countOf('false-alarm')}`,
  )
})
