/** What the stage says about the opening run is true, and names its cause. */
import { expect, test } from 'vitest'
import { TradeOffFigures } from '../../src/app/playground/controls/trade-off-figures.tsx'
import { NodeDetails, NodeList } from '../../src/app/playground/node/node-panel.tsx'
import { RunPanel } from '../../src/app/playground/run-panel.tsx'
import { en as t } from '../../src/locales/en.ts'
import { readCluster } from '../../src/model/read.ts'
import { useEvents } from '../../src/model/read-events.ts'
import { readAges } from '../../src/model/simulated/ages.ts'
import { defaultScenario } from '../../src/session/default-scenario.ts'
import { LIVE } from '../../src/sim/core/members/belief.ts'
import { detectsFailures } from '../../src/sim/core/protocol.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { linesBelowCaption } from '../../src/views/graph/picture-key.ts'
import { drawnLinks } from '../../src/views/graph/styles.ts'
import { slowTest } from '../support/cases.ts'
import { drawGraph, textsOf } from '../support/graph.ts'
import { openLocalRun } from '../support/open-run.ts'
import { markupOf, plain } from '../support/page-text/render.tsx'
import { pickProtocol } from '../support/pick-protocol.ts'
import { scenarioOf } from '../support/play.ts'

const textOf = (part) => plain(markupOf(part, t).replaceAll('<', ' <'))

async function open(protocol = 'timestamps', ...faults) {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
  await pickProtocol(run, protocol)
  if (detectsFailures(run.protocol)) await run.player.seek(4 * run.trace.ticksPerRound)
  for (const fault of faults) await run.inject(fault)
  await after(run, null)
  return run
}

/** Returns the cluster after a move, with its timers and message contents fetched. */
async function after(run, move) {
  await move
  run.player.draw(0, false)
  for (let version = -1; version !== run.details.version; await run.details.idle()) {
    version = run.details.version
    const { order, left, focus } = readCluster(run, t)
    for (const node of order) left(node, focus)
  }
  return readCluster(run, t)
}

const kill = (node) => ({ kind: 'kill', node })

test('a kill is told to its end, and every later call to the dead node is a seed retry', async () => {
  const run = await open('timestamps', kill(3))
  expect(plain(readCluster(run, t).caption().text)).toBe('n3 is down, but 4 nodes still list it as alive.')
  expect((await after(run, run.player.step(10))).caption().text).toContain('4 of 4 nodes presume it dead')
  expect(linesBelowCaption(readCluster(run, t), 'links', t)).not.toContain(t.picture.seedRetries)
  const calls = []
  for (let round = 10; round < 30; round++) {
    const cluster = await after(run, run.player.step(1))
    calls.push(...cluster.calls())
    const isExplained = linesBelowCaption(cluster, 'links', t).includes(t.picture.seedRetries)
    expect(isExplained).toBe(cluster.calls().some(({ to }) => to === 3))
  }
  expect(calls.filter(({ isSeedRetry }) => isSeedRetry)).toEqual(calls.filter(({ to }) => to === 3))
  expect(calls.some(({ to }) => to === 3)).toBe(true)
  expect(readCluster(run, t).caption().text).toBe('n3 is down, and 4 of 4 nodes have removed its entry.')
  expect(readCluster(run, t).retriesSeeds()).toBe(true)
  const { nowTick, domain } = readAges({ run, frame: run.frame, t }, 3)
  expect(nowTick, 'the band “n3 down” reaches the chart’s edge').toBe(domain[1])
})

test('a node that is nobody’s seed is not said to be retried', async () => {
  const run = await open('timestamps', kill(4))
  expect((await after(run, run.player.step(30))).retriesSeeds()).toBe(false)
})

test('the last survivor retries its seeds while they are only stale', async () => {
  const run = await open('timestamps', ...[0, 1, 2, 3].map(kill))
  expect((await after(run, run.player.step(12))).calls()).toMatchObject([{ from: 4, isSeedRetry: true }])
})

test('seed nodes are flagged once a partition has healed, and not while it lasts', async () => {
  const run = await open('timestamps', { kind: 'partition', members: '0-1' })
  const flaggedIn = ({ order, badges }) =>
    order.filter((node) => badges(node).some(({ icon }) => icon === 'seed'))
  const split = await after(run, run.player.step(24))
  expect(split.retriesSeeds()).toBe(true)
  expect(flaggedIn(split)).toEqual([])
  expect(flaggedIn(await after(run, run.inject({ kind: 'heal' })))).toEqual([0, 1, 2, 3])
})

test('after a heal, the caption allows for the seed retries that are drawn', async () => {
  const run = await open('timestamps', kill(3))
  await run.player.step(17)
  await run.inject({ kind: 'partition', members: '0-1' })
  await run.player.step(9)
  await run.inject({ kind: 'heal' })
  const cluster = await after(run, run.player.step(1))
  expect(cluster.caption().text).toContain('Seed nodes are retried')
  expect(cluster.calls()).toContainEqual(expect.objectContaining({ to: 3, isSeedRetry: true }))
})

test.each([
  ['timestamps', true],
  ['redis', true],
  ['swim', false],
  ['ring', false],
])('a leave in %s has no detection time, and is called silent: %s', async (protocol, isSilent) => {
  const run = await open(protocol, { kind: 'leave', node: 2 })
  expect((await after(run, run.player.step(10))).caption().text.includes('no goodbye')).toBe(isSilent)
  expect(textOf(<TradeOffFigures run={run} />)).toBe(
    'False positives so far 0 times that any node presumed any live member dead',
  )
})

test.each([
  [10, /^On resuming, n3 briefly presumed 4 members dead, as its own list had aged\.$/],
  [2, /^n3 is at/],
])('the caption after a pause of %i rounds matches %s', async (rounds, caption) => {
  const run = await open('timestamps', { kind: 'freeze', node: 3 })
  await run.player.step(rounds)
  await run.inject({ kind: 'thaw', node: 3 })
  expect((await after(run, run.player.step(1))).caption().text).toMatch(caption)
})

test('a dead node’s message is said to be from before its death', async () => {
  const run = await open('redis', kill(3))
  const { caption } = await after(run, run.player.stepMessage(1))
  expect(caption().text).toMatch(/^n3 (pings|answers).* n3 sent this before it went down/)
})

test.each([
  ['anti-entropy', /\ba 1\b/],
  ['push-sum', /weight 1\.00/],
])('%s opens with its starting values, on the card and in the panel', async (protocol, text) => {
  const run = await open(protocol)
  const panel = textOf(<NodeList run={run} node={0} />)
  expect(panel).toMatch(text)
  expect(panel).toContain(readCluster(run, t).lists.row(0, 0).value)
})

slowTest.each([
  ['ring', [kill(3)]],
  // n4 starts to watch n2 only when it has given n3 up.
  ['ring', [kill(3), kill(2)]],
  ['ring', [{ kind: 'offset', node: 4, aheadMs: 5000 }, kill(3)]],
  ['redis', [kill(3)]],
])('in %s, after %j, a bar runs out at the first verdict', async (protocol, faults) => {
  const run = await open(protocol, ...faults)
  const member = faults.at(-1).node
  const deadlines = []
  let cluster = await after(run, run.player.step(2))
  while (cluster.order.filter(cluster.observes).every((node) => cluster.belief(node, member) === LIVE)) {
    const waits = cluster.order.flatMap((node) => cluster.lists.row(node, member).leftMs ?? [])
    if (waits.length > 0) deadlines.push(run.frame.tick + Math.min(...waits) / 25)
    if (protocol === 'ring') expect(waits.length).toBeLessThan(2)
    cluster = await after(run, run.player.seek(run.frame.tick + 1))
  }
  expect(deadlines.length).toBeGreaterThan(50)
  expect([...new Set(deadlines)]).toEqual([run.frame.tick - 1])
})

test('Redis shows no timer for a ping that has been answered', async () => {
  const run = await open('redis')
  for (let tick = 100; tick < 130; tick++) {
    const { order, left } = await after(run, run.player.seek(tick))
    expect(order.flatMap((node) => order.flatMap((member) => left(node, member) ?? []))).toEqual([])
  }
})

test('the ring’s steps lead to the node that waits', async () => {
  const run = await open('ring', kill(3))
  const { step, caption } = await after(run, run.player.stepMessage(3))
  expect(step.nodes).toContain(4)
  expect(caption().text).toMatch(/n3 is down\. n4 waits another .* to hear from n3/)
})

test('a presented merge has its table below the chart', async () => {
  const run = await open()
  run.viewState.set({ present: true })
  await after(run, run.player.stepMessage(1))
  const markup = markupOf(<RunPanel run={run} />, t)
  expect(markup).toMatch(/age-chart.*merge-table/)
})

test.each([
  [{ nodes: 5 }, /started with: n0, n2,? and n3\..*of its own, named “n1”/],
  [{ nodes: 5, actions: [{ at: 2, kind: 'join', node: 1, through: 4 }] }, /started with: n4\./],
  [{ nodes: 5, protocol: 'ring' }, /^(?!.*Seed).*of its own/],
  [{ nodes: 80 }, /n0–n19 share one Web Worker/],
])('a node’s details in %j name its seeds and its worker', async (raw, text) => {
  const run = openLocalRun(scenarioOf(raw))
  await after(run, run.player.step(1))
  expect(plain(markupOf(<NodeDetails run={run} node={1} />, t))).toMatch(text)
})

test('a compact table shows the value that a merge replaced', async () => {
  const run = await open()
  await after(run, run.player.stepMessage(1))
  const { input, scene } = await drawGraph(run, { area: { width: 382, height: 372 } })
  expect(input.sizes.table.isCompact).toBe(true)
  const { shapes } = scene.groups.find(({ kind }) => kind === 'merge receiver')
  expect(textsOf(shapes).join(' ')).toContain('n2 0.50 → 1.00')
})

const Marks = ({ run, withScheduled }) =>
  useEvents(run)
    .marks(withScheduled)
    .map(({ text }) => `${text}. `)

test('a timeline without lanes marks every fault, also after stepping back', async () => {
  const run = await open('timestamps', kill(3), { kind: 'partition', members: '0-1' })
  await after(run, run.player.step(3))
  await run.inject({ kind: 'heal' })
  await after(run, run.player.step(1))
  for (const tick of [run.frame.tick, 10]) {
    await after(run, run.player.seek(tick))
    expect(textOf(<Marks run={run} withScheduled />)).toMatch(/n3 killed.*(Partition|Split).*Heal/)
  }
  expect(textOf(<Marks run={run} withScheduled={false} />)).not.toMatch(/killed|Partition|Split|Heal/)
})

test('sides that a wall divides have neither letters nor stubs', async () => {
  const run = await open('timestamps', { kind: 'partition', members: '0,2' })
  const lettersIn = ({ scene }) =>
    scene.groups.flatMap(({ shapes }) => textsOf(shapes)).filter((text) => /^[AB]$/.test(text))
  expect(lettersIn(await drawGraph(run))).toHaveLength(5)
  await after(run, run.player.step(11))
  const apart = await drawGraph(run)
  expect(lettersIn(apart)).toEqual([])
  expect(
    drawnLinks(apart.input)
      .map(({ a, b }) => `${a}${b}`)
      .sort(),
  ).toEqual(['02', '13', '14', '34'])
})
