/** What the cluster says when it is viewed as n2. */
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { breakInSecret } from '../../../src/app/playground/view-as/secret-fault.ts'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { capabilitiesOf } from '../../../src/model/capabilities.ts'
import { readCluster } from '../../../src/model/read.ts'
import { readFragment } from '../../../src/session/share/link.ts'
import { showTruth, viewAs } from '../../../src/session/view-as.ts'
import { tableOf } from '../../../src/sim/core/members/holding.ts'
import { detectsFailures } from '../../../src/sim/core/protocol.ts'
import { readScenario } from '../../../src/sim/core/scenario.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { TIMESTAMPS } from '../../../src/sim/script/listings/timestamps.ts'
import { actsOf } from '../../../src/sim/trace/queries/acts.ts'
import { supportedViews, viewsFor } from '../../../src/views/registry.ts'
import { someOf } from '../../support/cases.ts'
import { drawGraph, textsIn } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'

const PARAMS = { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 }
const KILL = { at: 80, kind: 'kill', node: 3 }

async function viewedAt(tick, actions = [], scenario = { nodes: 5, params: PARAMS }) {
  const run = openLocalRun(readScenario({ ...scenario, actions }, WORKER_REGISTRY).value, {
    startEngine: (next) => createLocalRun(next, LOCAL_REGISTRY),
  })
  await drawAt(run, tick)
  viewAs(run, 2)
  return run
}

const captionOf = (run, t = en) => readCluster(run, t).caption().text.replaceAll('\u00a0', ' ')
const reveal = (run) => run.viewState.set({ hideTruth: false })

async function nextStep(run) {
  await run.player.stepMessage(1)
  run.player.draw(0, false)
}

describe('with the truth hidden', () => {
  test('a script’s timestamps are not called heartbeats', async () => {
    const run = await viewedAt(100, [KILL], { nodes: 5, params: PARAMS, code: { text: TIMESTAMPS } })
    const cluster = readCluster(run, en)
    expect(cluster.describe(3)).toMatch(/^n2 believes that n3 is alive: the latest timestamp is .* old\.$/)
  })

  test('a verdict comes with its subtraction', async () => {
    const run = await viewedAt(170, [KILL])
    const seconds = run.frame.stamps[2 * 5 + 3] / 1000
    const { explanation, hint } = readCluster(run, en).viewpoint
    expect(captionOf(run)).toBe(`n2 presumes n3 dead: the latest timestamp is ${4.25 - seconds} s old.`)
    expect(explanation().replaceAll('\u00a0', ' ')).toBe(
      `n3: 4.25 s − ${seconds} s = ${4.25 - seconds} s, which is over the timeout of 2 s.`,
    )
    expect(hint()).toBe('Has n3 crashed, paused, or been cut off? n2 cannot tell.')
  })

  test('the victim of a fault is not singled out before n2 accuses it', async () => {
    const run = await viewedAt(80)
    await run.inject({ kind: 'kill', node: 3 })
    await drawAt(run, 100)
    expect(captionOf(run)).toBe('n2 believes that all 4 others in its list are alive.')
    expect(readCluster(run, en).viewpoint.subject).toBeNull()
  })

  test('a click on a member shows n2’s entry for it', async () => {
    const run = await viewedAt(170, [KILL])
    readCluster(run, en).click(4)
    expect(captionOf(run)).toMatch(/^n2 believes that n4 is alive: the latest timestamp is [\d.]+ s old\.$/)
    expect(readCluster(run, en).viewpoint.explanation()).toMatch(/^n4: .* within the timeout/)
  })

  test('ages are read on n2’s own clock, of which it knows no error', async () => {
    const run = await viewedAt(100, [{ at: 80, kind: 'offset', node: 2, aheadMs: 6000 }])
    expect(readCluster(run, en).viewpoint.clockMs).toBe(8500)
    expect(captionOf(run)).toBe('n2 presumes n0, n1, and 2 others dead.')
    expect(textsIn(await drawGraph(run), 'outlines').join()).not.toContain('clock')
    reveal(run)
    expect(captionOf(run)).toBe('n2 is wrong: n0, n1, and 2 others are running.')
    expect(textsIn(await drawGraph(run), 'outlines').join()).toContain('clock')
  })

  test.each([
    ['kill', 'n2 is down.'],
    ['freeze', 'n2 is paused.'],
  ])('after %s of n2, nothing else is said', async (kind, text) => {
    const run = await viewedAt(170, [KILL, { at: 165, kind, node: 2 }])
    const { viewpoint, calls, describe: describeNode } = readCluster(run, en)
    expect([captionOf(run), viewpoint.hint(), viewpoint.lists, calls(), describeNode(3)]).toEqual([
      text,
      '',
      null,
      [],
      'n3',
    ])
  })

  test('a goodbye is no silence, unless it is lost', async () => {
    const scenario = { protocol: 'all-to-all', nodes: 5 }
    const leave = { at: 80, kind: 'leave', node: 4 }
    const told = await viewedAt(100, [leave], scenario)
    expect(captionOf(told)).toBe('n2 presumes n4 dead: n4 said that it was leaving.')
    expect(readCluster(told, en).viewpoint.hint()).not.toContain('cannot tell')
    const untold = await viewedAt(200, [{ at: 79, kind: 'cut', from: 2, to: 4 }, leave], scenario)
    expect(captionOf(untold)).toMatch(/no newer heartbeat/)
    expect(readCluster(untold, en).viewpoint.hint()).toContain('cannot tell')
  })

  test.each([
    ['central', 3, 'n2 presumes n3 dead: n0 told it so.'],
    ['all-to-all', 3, expect.stringMatching(/^n2 presumes n3 dead: it has had no newer heartbeat/)],
    ['ring', 3, 'n2 presumes n3 dead: n4 told it so.'],
    ['ring', 1, 'n2 presumes n1 dead: no heartbeat reached a neighbour in time.'],
  ])('under %s, the verdict on n%i is put down to whoever watches it', async (protocol, node, text) => {
    const run = await viewedAt(200, [{ ...KILL, node }], { protocol, nodes: 5 })
    expect(captionOf(run)).toEqual(text)
    expect(readCluster(run, en).viewpoint.hint()).toContain('cannot tell')
  })

  test('Undo returns to it from another size', async () => {
    const run = await viewedAt(170, [KILL])
    await run.resize(12)
    expect(run.viewState.get().observer).toBeNull()
    await run.undo()
    expect(run.viewState.get()).toMatchObject({ observer: 2, hideTruth: true })
  })

  test('Next step stops at each of n2’s own acts, and at no other', async () => {
    const run = await viewedAt(80, [{ at: 80, kind: 'loss', percent: 30 }])
    const stops = []
    while (run.frame.tick < 120) {
      await nextStep(run)
      stops.push(run.frame.tick)
      expect(
        readCluster(run, en)
          .calls()
          .every(({ isLost }) => !isLost),
      ).toBe(true)
    }
    const acts = [8, 9, 10, 11].flatMap((round) => actsOf(run.trace, round)).filter(({ node }) => node === 2)
    expect(acts.some(({ kind }) => kind === 'drop')).toBe(true)
    const known = acts.filter(({ kind, sent }) => kind === 'deliver' || sent.length > 0)
    expect(stops.filter((tick) => tick <= 120)).toEqual(known.map(({ after }) => after))
  })

  test('only the graph is available, and Next event is refused', async () => {
    const run = await viewedAt(100, [KILL])
    run.viewState.set({ view: 'matrix', beside: 'space-time' })
    expect(viewsFor(capabilitiesOf(run)).map(({ name }) => name)).toEqual(['graph'])
    expect(supportedViews(run)).toMatchObject({ view: 'graph', beside: null })
    await run.player.skip(1, 'event')
    expect([run.store.get().error.code, run.frame.tick]).toEqual(['truth-hidden', 100])
    reveal(run)
    expect(supportedViews(run)).toMatchObject({ view: 'matrix', beside: 'space-time' })
  })
})

describe('with the truth revealed', () => {
  test.each([
    ['another view', { view: 'matrix' }],
    ['two views', { beside: 'table' }],
    ['a comparison', { view: 'compare', compared: 'matrix' }],
  ])('the graph stays, though the user came from %s', async (_, before) => {
    const run = await viewedAt(100, [KILL])
    for (const hide of [() => viewAs(run, 2), () => showTruth(run, false)]) {
      showTruth(run, true)
      run.viewState.set(before)
      hide()
      showTruth(run, true)
      expect(supportedViews(run)).toMatchObject({ view: 'graph', beside: null })
    }
  })

  test.each([
    ['nothing', 100, [], 'In truth, all the others are running.'],
    ['one cut link', 200, [{ at: 80, kind: 'cut', from: 2, to: 4 }], 'In truth, all the others are running.'],
    ['a fresh crash', 100, [KILL], 'n2 has not detected this: n3 has crashed.'],
    ['a restart', 171, [KILL, { at: 170, kind: 'restart', node: 3 }], 'n2 is wrong: n3 has restarted.'],
    [
      'the isolation of n2',
      200,
      [{ at: 80, kind: 'partition', members: '2' }],
      'n2 is wrong: n0, n1, and 2 others are running, but the network has cut them off from n2.',
    ],
  ])('it tells of %s', async (_, tick, actions, text) => {
    const run = await viewedAt(tick, actions)
    reveal(run)
    expect(captionOf(run)).toBe(text)
  })

  test('the latest fault comes first, and an earlier mistake is still named', async () => {
    const run = await viewedAt(300, [
      { at: 60, kind: 'freeze', node: 4 },
      { ...KILL, at: 160 },
    ])
    reveal(run)
    expect(captionOf(run)).toBe('n2 is right: n3 has crashed.')
    expect(readCluster(run, en).viewpoint.hint()).toBe('n2 is wrong about n4.')
  })
})

test.each(
  someOf(
    DECLARATIONS.filter((protocol) => !tableOf(protocol)),
    3,
  ),
)('$name has a sentence for each step, in both languages', async (protocol) => {
  const run = await viewedAt(5, [KILL], { protocol: protocol.name, nodes: 6 })
  const rules = new Set()
  for (let steps = 0; steps < 30; steps++) {
    await nextStep(run)
    for (const t of [en, zh]) expect(captionOf(run, t)).toMatch(/^(?!.*(undefined|NaN|“”)).+[.。]$/)
    rules.add(readCluster(run, en).caption().rule)
  }
  expect(rules).toContain('observer-step')
  await drawAt(run, 80 * run.trace.ticksPerRound)
  if (detectsFailures(protocol)) expect(captionOf(run)).toMatch(/^n2 presumes n3 dead/)
  reveal(run)
  expect(captionOf(run)).toMatch(/n3 has crashed\.$/)
})

test('a link keeps whether the truth is hidden, and one without that key opens revealed', async () => {
  const run = await viewedAt(100, [KILL])
  const linked = () => readFragment(run.fragment().value, WORKER_REGISTRY).value
  expect(linked()).toMatchObject({
    viewState: { observer: 2, hideTruth: true },
    scenario: { actions: [KILL] },
  })
  reveal(run)
  expect(linked().viewState).not.toHaveProperty('hideTruth')
  const { viewState } = linked()
  viewAs(run, 1)
  run.viewState.open(viewState)
  expect(run.viewState.get()).toMatchObject({ observer: 2, hideTruth: false })
})

describe('Break something in secret', () => {
  const draws =
    (...values) =>
    () =>
      values.shift()

  test.each([
    [[0, 0], { kind: 'kill', node: 0 }],
    [[0.5, 0.5], { kind: 'freeze', node: 3 }],
    [[0.99, 0.99], { kind: 'partition', members: '4' }],
  ])('draws %j', async (values, action) => {
    const run = await viewedAt(80)
    reveal(run)
    await breakInSecret(run, 2, draws(...values))
    run.player.draw(0, false)
    expect(run.store.get().scenario.actions).toMatchObject([{ at: 80, ...action }])
    expect(captionOf(run)).toBe('Something has just happened, and nobody has told n2.')
    await run.undo()
    expect(run.store.get().scenario.actions).toEqual([])
  })

  test('takes the place of the last secret, from the same moment', async () => {
    const run = await viewedAt(80)
    await breakInSecret(run, 2, draws(0, 0))
    await drawAt(run, 200)
    reveal(run)
    await breakInSecret(run, 2, draws(0, 0.5))
    expect(run.store.get().scenario.actions).toMatchObject([{ at: 80, kind: 'freeze', node: 0 }])
    expect(run.viewState.get().hideTruth).toBe(true)
    expect(run.player.store.get().cursorTick).toBeLessThanOrEqual(81)
  })

  test('also takes its place after a reload, unless a fault has been added since', async () => {
    const tab = new Map()
    vi.stubGlobal('sessionStorage', { getItem: (key) => tab.get(key), setItem: tab.set.bind(tab) })
    onTestFinished(vi.unstubAllGlobals)
    const reload = (run) => viewedAt(200, structuredClone(run.store.get().scenario.actions))
    const first = await viewedAt(80)
    await breakInSecret(first, 2, draws(0, 0))
    const second = await reload(first)
    await breakInSecret(second, 2, draws(0.5, 0.5))
    expect(second.store.get().scenario.actions).toMatchObject([{ at: 80, kind: 'freeze', node: 3 }])
    await breakInSecret(second, 2, draws(0, 0))
    expect(second.store.get().scenario.actions).toMatchObject([{ at: 80, kind: 'kill', node: 0 }])

    await second.inject({ kind: 'loss', percent: 5 })
    const third = await reload(second)
    await breakInSecret(third, 2, draws(0, 0))
    expect(third.store.get().scenario.actions.map(({ kind }) => kind)).toEqual(['kill', 'loss', 'kill'])
  })

  test('keeps other faults, and spares their members', async () => {
    const actions = [KILL, { at: 80, kind: 'freeze', node: 0 }, { at: 80, kind: 'partition', members: '1' }]
    const run = await viewedAt(90, actions)
    await breakInSecret(run, 2, draws(0, 0))
    expect(run.store.get().scenario.actions).toMatchObject([...actions, { at: 90, kind: 'kill', node: 4 }])
    await run.inject({ kind: 'loss', percent: 5 })
    await breakInSecret(run, 2, draws(0, 0))
    expect(run.store.get().error.code).toBe('nothing-to-break')
  })
})
