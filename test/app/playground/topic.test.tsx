/** The latest action is the topic of the caption, the figures and the highlight, in any order of actions. */

import * as fc from 'fast-check'
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { killOrRestart, toggleFollow } from '../../../src/app/playground/commands.ts'
import { rerunWithBaseline } from '../../../src/app/playground/controls/baseline.ts'
import { withSetting } from '../../../src/app/playground/controls/changes.ts'
import { repeatFaults } from '../../../src/app/playground/controls/repeat-offer.tsx'
import { TradeOffFigures } from '../../../src/app/playground/controls/trade-off-figures.tsx'
import { targetOf, trySuggestion } from '../../../src/app/playground/guide/suggestions.ts'
import { RunPanel } from '../../../src/app/playground/run-panel.tsx'
import { en as t } from '../../../src/locales/en.ts'
import { faultsInForce } from '../../../src/model/faults-in-force.ts'
import { showOne } from '../../../src/model/figures/false-positives.ts'
import { readRace } from '../../../src/model/race/race.ts'
import { readCluster } from '../../../src/model/read.ts'
import { pendingCalls, possiblePartners } from '../../../src/model/traced/chosen-calls.ts'
import { tradeOffOf } from '../../../src/model/trade-off.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import type { Run } from '../../../src/session/session.ts'
import { topicOf } from '../../../src/session/topic/topic.ts'
import { checkCallable } from '../../../src/sim/core/actions/chosen-calls.ts'
import { perObject } from '../../../src/sim/core/per-object.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { ReturnButton } from '../../../src/views/caption/captioned.tsx'
import { FollowPanel } from '../../../src/views/follow/follow-panel.tsx'
import { SMALL_REGISTRY } from '../../session/samples/stub-cluster.ts'
import { share, slowTest, someOf, TIMEOUT_MS } from '../../support/cases.ts'
import { openLocalCluster } from '../../support/local-cluster.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { openPage } from '../../support/page.ts'
import { markupOf, plain } from '../../support/page-text/render.tsx'
import { pickProtocol } from '../../support/pick-protocol.ts'
import { scenarioOf } from '../../support/play.ts'

const NODES = 5
/** The line between the panel's two parts. */
const RULE = '---'
const SPLIT = { kind: 'partition', members: '0-1' }

// The panel links to lessons.
beforeAll(() => {
  vi.stubGlobal('location', new URL('http://localhost/'))
  return () => vi.unstubAllGlobals()
})

async function open(): Promise<Run> {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, NODES))
  await drawAt(run, 80)
  return run
}

const pageFor = perObject(openPage)

/** Waits for the commands that buttons do not wait for, and reads the page. */
async function pageOf(run: Run) {
  await run.revise([])
  run.player.draw(0, false)
  const cluster = readCluster(run, t)
  const textOf = (part) => plain(markupOf(part, t, pageFor(run)).replaceAll('<', ' <'))
  const panel = markupOf(<RunPanel run={run} />, t, pageFor(run))
  return {
    panel: plain(panel),
    caption: cluster.caption().text,
    highlighted: cluster.focus,
    figures: textOf(
      panel.includes('follow-panel') ? <FollowPanel run={run} /> : <TradeOffFigures run={run} />,
    ),
    // A lesson's figures also count the false positives that still stand.
    inLesson: textOf(<TradeOffFigures run={run} isInLesson />),
    // A rule separates the selected node's buttons from the topic.
    headings: [...panel.matchAll(/<h[23](?! aria-level).*?<\/h[23]>|class="topic"/g)].map(([tag]) =>
      tag.startsWith('<') ? plain(tag.replace(/<option(?![^>]*selected).*?<\/option>/g, '')) : RULE,
    ),
    wayBack: textOf(<ReturnButton run={run} />),
  }
}

/** `run` is the topic until the first action, and after following has stopped. */
interface Expected {
  readonly kind: 'update' | 'member' | 'network' | 'run'
  /** Null until a node has been singled out. */
  readonly node: number | null
  /** While an update is followed: the node to which the page turns when that stops. */
  readonly next?: number
  /** While an update is followed: the kind of topic after it. */
  readonly nextKind?: 'member' | 'run'
}

/** What the lecturer expects, from their own actions alone. */
interface Model {
  readonly topic: Expected
  readonly selected: number | null
  readonly left: ({ readonly tick: number } & Pick<Model, 'topic' | 'selected'>) | null
  /** The kinds of the actions taken. */
  readonly actions: readonly string[]
}

const unfollowed = (topic: Expected): Expected =>
  topic.kind === 'update' ? { kind: topic.nextKind, node: topic.next } : topic

/** Each command does nothing where the page would not offer it. */
function createLecturer(run: Run) {
  let model: Model = { topic: { kind: 'run', node: null }, selected: null, left: null, actions: [] }
  const past: Model[] = []
  const future: Model[] = []
  const record = (topic: Expected, actions: readonly string[]): void => {
    past.push(model)
    future.length = 0
    model = { ...model, topic, left: null, actions }
  }
  const travel = async (from: Model[], to: Model[], command: () => Promise<void>) => {
    if (from.length === 0) return
    const { name } = run.protocol
    await command()
    to.push(model)
    // Undo does not take a selection back, and another cluster opens without one.
    const selected = run.protocol.name === name ? model.selected : null
    const { topic, ...earlier } = from.pop()
    model = { ...earlier, selected, topic: { ...topic, node: topic.node ?? selected } }
  }
  const select = (selected: number | null): void => {
    run.viewState.dispatch({ type: 'select', node: selected })
    if (selected === model.selected) return
    const { kind, node } = model.topic
    const topic =
      kind === 'update' ? { ...model.topic, next: selected ?? node } : { kind, node: selected ?? node }
    model = { ...model, selected, topic }
  }
  const running = () => [...run.frame.up.keys()].filter((node) => run.frame.up[node] === 1)
  const commands = {
    select,
    deselect: () => select(null),
    async play(amount: number) {
      await run.player.step(1 + 4 * amount)
      if (run.player.store.get().cursorTick >= model.left?.tick) model = { ...model, left: null }
    },
    follow(node: number) {
      if (!running().includes(node)) return
      toggleFollow(run, node)
      const stops = model.topic.kind === 'update' && model.topic.node === node
      const nextKind = unfollowed(model.topic).kind === 'run' ? 'run' : 'member'
      model = {
        ...model,
        topic: stops ? unfollowed(model.topic) : { kind: 'update', node, next: node, nextKind },
      }
    },
    call(node: number) {
      const to = possiblePartners(run, node).find((other) => running().includes(other))
      if (to === undefined || !checkCallable(run.protocol, run.schedule.scenario).ok) return
      select(node)
      run.player.setCaller(node)
      readCluster(run, t).click(to)
      const { topic, actions } = model
      record(topic.kind === 'run' ? { ...topic, kind: 'member' } : topic, [...actions, 'call'])
    },
    killOrRestart(node: number) {
      // n0 and n4 stay up, so that a split always has two sides.
      if (node === 0 || node === NODES - 1) return
      record({ kind: 'member', node }, [...model.actions, running().includes(node) ? 'kill' : 'restart'])
      killOrRestart(run, node)
    },
    async splitOrHeal() {
      const partitions = faultsInForce(run, t).filter(({ isPartition }) => isPartition)
      if (partitions.length > 1) return
      const ifRunning = (node: number | null) => (running().includes(node) ? node : null)
      record({ kind: 'network', node: ifRunning(model.topic.node) ?? 0 }, [
        ...model.actions,
        partitions[0] ? 'heal' : 'partition',
      ])
      model = { ...model, selected: ifRunning(model.selected) }
      await (partitions[0]?.end() ?? run.inject(SPLIT))
    },
    async showOne() {
      if (!(await pageOf(run)).figures.includes('Show one')) return
      const { latest } = tradeOffOf(run).falsePositives
      const left = model.left ?? { tick: run.frame.tick, topic: model.topic, selected: model.selected }
      await showOne(run, latest)
      const hasLeft = run.player.store.get().cursorTick < left.tick
      const selected = [latest.member, latest.observer].includes(model.selected) ? model.selected : null
      model = {
        ...model,
        selected,
        topic: { kind: 'member', node: latest.member },
        left: hasLeft ? left : null,
      }
    },
    async back() {
      if (!model.left) return
      await run.player.returnToPlace()
      expect(run.player.store.get().cursorTick).toBe(model.left.tick)
      model = { ...model, topic: model.left.topic, selected: model.left.selected, left: null }
    },
    undo: () => travel(past, future, run.undo),
    redo: () => travel(future, past, run.redo),
    async protocol(index: number) {
      const protocol = ['timestamps', 'swim', 'heartbeats', 'phi', 'all-to-all'][index]
      if (protocol === run.protocol.name) return
      await pickProtocol(run, protocol)
      record({ kind: 'run', node: null }, [])
      model = { ...model, selected: null }
    },
  }
  return { commands, model: () => model }
}

async function expectPage(run: Run, { topic, selected, left, actions }: Model): Promise<void> {
  const { caption, figures, highlighted, wayBack, headings } = await pageOf(run)
  expect(run.schedule.scenario.actions.map(({ kind }) => kind).sort()).toEqual(actions.toSorted())
  expect(wayBack).toBe(left ? `Back to round ${Math.floor(left.tick / run.trace.ticksPerRound)}` : '')
  const node = topic.node ?? 0
  const name = `n${node}`
  // Selecting a dead node shows its detection, also after a network fault.
  const kind = topic.kind === 'network' && run.frame.up[node] !== 1 ? 'member' : topic.kind
  expect(topicOf(run)).toEqual({ kind, member: node })
  expect(run.viewState.get().selected).toBe(selected)
  expect(highlighted).toBe(node)
  expect(figures.startsWith('Nodes that have'), figures).toBe(kind === 'update')
  // A wrong verdict is explained even if it is the network's doing.
  const isExplained = headings.some((heading) => heading.startsWith('Why'))
  expect(headings.includes('About the network'), figures).toBe(kind === 'network' && !isExplained)
  if (kind !== 'network') expect(figures.match(/\bn\d/)?.[0] ?? name).toBe(name)

  // The headings of the sentences and the chart also name the node that they follow.
  const [first, second] = headings
    .join(' ')
    .split(RULE)
    .map((part) => [...new Set(part.replace(/ at n\d|Why n\d/g, '').match(/\bn\d/g))])
  expect([first, second]).toEqual([selected === null ? [] : [`n${selected}`], [name]])

  // In the middle of a round or a step, a pending call has the caption to itself.
  const isPlan = pendingCalls(run).length > 0 && caption.startsWith('Chosen for round')
  // Without an action, the caption may report on the whole cluster.
  if (isPlan || kind === 'run') return
  expect(caption).toContain({ update: `${name}’s`, member: name, network: 'network' }[kind])
}

type Command = keyof ReturnType<typeof createLecturer>['commands']

async function giveLecture(steps: readonly (readonly [Command, number?])[]): Promise<void> {
  const run = await open()
  const { commands, model } = createLecturer(run)
  for (const [command, value] of steps) {
    await commands[command](value)
    await expectPage(run, model())
  }
}

slowTest('each action of a lecture takes over, and Undo and Redo retrace them', () =>
  giveLecture([
    ['follow', 0],
    ['call', 1],
    ['play', 1],
    ['killOrRestart', 3],
    ['play', 3],
    ['splitOrHeal'],
    ['play', 3],
    ['showOne'],
    ['back'],
    ['splitOrHeal'],
    ['follow', 1],
    ['protocol', 1],
    ...Array(5).fill(['undo']),
    ...Array(5).fill(['redo']),
  ]),
)

slowTest(
  'random lectures keep to one topic, and lose no action unannounced',
  async () => {
    const commands = Object.keys(createLecturer(await open()).commands) as Command[]
    const step = fc.tuple(fc.constantFrom(...commands, 'play', 'showOne'), fc.nat(NODES - 1))
    await fc.assert(fc.property(fc.array(step, { maxLength: 30, size: 'max' }), giveLecture), {
      numRuns: share(200, 10),
    })
  },
  3 * TIMEOUT_MS,
)

test('Split ends the following', () => giveLecture([['follow', 2], ['play', 0], ['splitOrHeal'], ['undo']]))

async function presentTwoKills(): Promise<Run> {
  const run = await open()
  run.viewState.set({ present: true })
  for (const node of [0, 3]) await run.inject({ kind: 'kill', node })
  await run.player.step(6)
  return run
}

test('the chart’s bold observer is a node that is up', async () => {
  const run = await presentTwoKills()
  expect((await pageOf(run)).panel).toContain('timestamp at n2')
  await run.player.step(6)
  const boldOf = async () => Number(/timestamp at n(\d)/.exec((await pageOf(run)).panel)[1])
  await run.inject({ kind: 'kill', node: await boldOf() })
  run.viewState.dispatch({ type: 'select', node: 3 })
  const bold = await boldOf()
  expect(run.frame.up[bold]).toBe(1)
})

test('after a kill, another selection and Undo, the buttons and the topic each have a heading', async () => {
  const run = await presentTwoKills()
  run.viewState.dispatch({ type: 'select', node: 2 })
  await run.inject({ kind: 'kill', node: 2 })
  run.viewState.dispatch({ type: 'select', node: 1 })
  await run.undo()
  const { headings, figures, panel } = await pageOf(run)
  expect(headings).toEqual(['n1', RULE, 'About the whole run', 'Age of n2’s timestamp at n1'])
  expect(figures).toBe('False positives so far 0 times that any node presumed any live member dead')
  // Only n1's own list has a row for it.
  expect(panel.replace(/n1’s member list.*?(?=About the whole run)/, '')).not.toContain('n3')
})

test.each(someOf(DECLARATIONS, 3))(
  'under $name, the selected node’s part has no heading about another',
  async ({ name }) => {
    const run = openLocalRun(scenarioOf({ protocol: name, nodes: NODES }))
    await run.player.step(4)
    run.viewState.dispatch({ type: 'select', node: 2 })
    const expectParts = async () => {
      const parts = (await pageOf(run)).headings.join(' ').split(RULE)
      const own = parts.find((part) => part.trim().startsWith('n2'))
      expect(own.match(/\bn[^2\D]/g), parts.join(RULE)).toBeNull()
    }
    await expectParts()
    await run.inject({ kind: 'kill', node: 3 })
    await run.player.step(1)
    expect(run.viewState.get().selected).toBe(2)
    await expectParts()
    toggleFollow(run, 1)
    await run.player.step(2)
    await expectParts()
  },
)

test('a node that was selected and deselected while following leaves no heading behind', async () => {
  const run = await open()
  run.viewState.dispatch({ type: 'select', node: 2 })
  toggleFollow(run, 2)
  await run.player.step(1)
  for (const node of [4, null]) run.viewState.dispatch({ type: 'select', node })
  run.viewState.set({ present: true })
  expect((await pageOf(run)).headings).toEqual(['n2', RULE, expect.stringContaining('Nodes that have n2’s')])
})

test('Undo does not overtake a Kill that was pressed before the picture arrived', async () => {
  const run = await open()
  void run.resize(64)
  expect(run.isOpening).toBe(true)
  const killing = trySuggestion(run, 'kill', targetOf(run))
  await Promise.all([killing, run.undo()])
  expect(run.schedule.scenario).toMatchObject({ nodes: 64, actions: [] })
  expect(run.player.store.get()).toMatchObject({ playing: false, cursorTick: 80 })
  await run.redo()
  expect(run.schedule.scenario.actions).toMatchObject([{ kind: 'kill', node: 63, at: 80 }])
})

test('Follow does not overtake a later Kill either', async () => {
  const run = await open()
  void run.resize(12)
  toggleFollow(run, 1)
  killOrRestart(run, 3)
  await pageOf(run)
  expect((await pageOf(run)).figures).toMatch(/^Detection so far .* presume n3 dead/)
})

test('every panel keeps the detection time when a link highlights a healthy member', async () => {
  const run = await presentTwoKills()
  run.viewState.open({ focus: 4 })
  await run.player.step(6)
  await pageOf(run)
  expect((await pageOf(run)).figures).toContain('until all presumed n3 dead')
  expect(readRace(run, run).subject).toEqual({ goal: 'detect', node: 3 })
  expect(plain(markupOf(<TradeOffFigures run={run} isInLesson />, t))).toContain('n3 detected by all')
})

test('a slider leaves the topic on a node that the user has selected', async () => {
  const run = await presentTwoKills()
  run.viewState.dispatch({ type: 'select', node: 1 })
  await pageOf(run)
  await rerunWithBaseline(pageFor(run), (base) => withSetting(base, 'tFailMs', 3000, run.registry), {})
  expect((await pageOf(run)).headings).toEqual([
    'n1',
    RULE,
    'About the whole run',
    'Age of n1’s timestamp at n2',
  ])
})

test('a slider keeps the topic that Show one has chosen, and Rewind forgets the way back', async () => {
  const run = await open()
  const slideTo = (ms: number) =>
    rerunWithBaseline(pageFor(run), (base) => withSetting(base, 'tFailMs', ms, run.registry), {})
  killOrRestart(run, 3)
  await slideTo(500)
  await drawAt(run, 300)
  await showOne(run, tradeOffOf(run).falsePositives.latest)
  const { highlighted } = await pageOf(run)
  expect(highlighted).not.toBe(3)
  await slideTo(2000)
  expect(await pageOf(run)).toMatchObject({ highlighted, wayBack: expect.stringContaining('Back to round') })
  await run.reset()
  expect((await pageOf(run)).wayBack).toBe('')
})

test('Show one closes the panel of a node that it does not concern, until the way back is taken', async () => {
  const run = await open()
  killOrRestart(run, 3)
  await run.inject(SPLIT)
  await run.player.step(16)
  await pageOf(run)
  run.viewState.dispatch({ type: 'select', node: 3 })
  const { latest } = tradeOffOf(run).falsePositives
  await showOne(run, latest)
  expect(run.viewState.get()).toMatchObject({ selected: null, focus: latest.member })
  await run.player.returnToPlace()
  expect(run.viewState.get().selected).toBe(3)
})

test('a repeated split is the topic at another size', async () => {
  const run = await open()
  await run.inject(SPLIT)
  await run.resize(12)
  await repeatFaults(run)
  await run.player.step(12)
  expect((await pageOf(run)).inLesson).toMatch(/^False positives now [1-9]/)
})

test('a partition that a link opens is the panel’s topic', async () => {
  const run = openLocalRun(scenarioOf({ nodes: NODES, actions: [{ at: 60, ...SPLIT }] }))
  await drawAt(run, 160)
  expect((await pageOf(run)).headings).toContain('About the network')
})

test.each([
  ['timestamps', false],
  ['swim', false],
  ['peer-sampling', true],
])('under %s, with nothing selected, a list is in view: %s', async (protocol, isShown) => {
  const run = openLocalRun(scenarioOf({ protocol, nodes: 12 }))
  await drawAt(run, 80)
  expect(markupOf(<RunPanel run={run} />, t)).toContain(`class="node-list${isShown ? '' : ' repeated'}"`)
})

test('at another size, the figures still follow the selection', async () => {
  const run = await presentTwoKills()
  await run.resize(12)
  await repeatFaults(run)
  expect((await pageOf(run)).figures).toMatch(/n[03]/)
  expect((await pageOf(run)).headings).toContainEqual(expect.stringMatching(/^Why n\d+ .* n[03] /))
  run.viewState.dispatch({ type: 'select', node: 9 })
  expect((await pageOf(run)).figures).toMatch(/^False positives so far/)
  expect((await pageOf(run)).headings).toContainEqual(expect.stringMatching(/^Age of n9’s timestamp/))
})

test('a detection time is not compared with a count of nodes', async () => {
  const run = await open()
  await run.inject({ kind: 'kill', node: 3 })
  await run.player.step(5)
  await pageOf(run)
  await rerunWithBaseline(pageFor(run), (base) => withSetting(base, 'tFailMs', 1000, run.registry), {})
  expect((await pageOf(run)).figures).toMatch(/^Detection time .* n3 dead before: not yet/)
})

test('a fault that is scheduled for later leaves the followed update alone', async () => {
  const run = await open()
  toggleFollow(run, 0)
  await run.act({ kind: 'kill', node: 3, at: 100 })
  await run.player.step(12)
  expect((await pageOf(run)).caption).toContain('All 4 have n0’s timestamp')
})

test('the false positives of a split stand until it has healed', async () => {
  const run = await open()
  await run.inject(SPLIT)
  await run.player.step(12)
  expect((await pageOf(run)).inLesson).toContain('False positives now 12 False positives so far 12')
  run.viewState.set({ present: true })
  await showOne(run, tradeOffOf(run).falsePositives.latest)
  const { inLesson, highlighted } = await pageOf(run)
  expect(inLesson).toContain(`Wrong about n${highlighted} now ${highlighted < 2 ? 3 : 2}`)
  await run.player.returnToPlace()
  expect(run.viewState.get().selected).toBeNull()
  await run.inject({ kind: 'heal' })
  await run.player.step(60)
  expect((await pageOf(run)).inLesson).toContain('False positives now 0 False positives so far 12')
})

slowTest(
  'in a large cluster too, each fault takes over and Undo brings the followed update back',
  async () => {
    const startWorkers = (shards: number) => {
      const workers = openLocalCluster(shards)
      onTestFinished(() => workers.dispose())
      return workers
    }
    const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 8), { registry: SMALL_REGISTRY, startWorkers })
    const expectTexts = (caption: string, figures: string) =>
      expect
        .poll(() => pageOf(run), { timeout: 20_000 })
        .toMatchObject({
          caption: expect.stringContaining(caption),
          figures: expect.stringContaining(figures),
        })
    await drawAt(run, 80)
    toggleFollow(run, 1)
    await run.player.step(2)
    killOrRestart(run, 3)
    await expectTexts('n3 is down', 'presume n3 dead')
    await run.inject(SPLIT)
    await run.player.step(12)
    await expectTexts('The network is split: 2 + 5', 'False positives so far')
    expect((await pageOf(run)).inLesson).toContain('Wrong about n0 now 5')
    await run.inject({ kind: 'heal' })
    await expectTexts('The network is no longer split', 'False positives so far')
    for (let left = 3; left > 0; left--) await run.undo()
    await expectTexts('n1’s timestamp', 'Nodes that have n1’s')
    // The sentences about the topic stay in its part, below the selected node's.
    run.viewState.dispatch({ type: 'select', node: 4 })
    expect(markupOf(<RunPanel run={run} />, t)).toMatch(/node-data.*follow-panel.*sample-status/)
    // A click on a running node leaves a failure as the topic, and the next one turns to the node.
    await run.inject({ kind: 'kill', node: 3 })
    await run.player.step(2)
    for (const member of [3, 5]) {
      await pageOf(run)
      readCluster(run, t).click(5)
      await vi.waitFor(async () => expect((await pageOf(run)).highlighted).toBe(member))
      expect(run.viewState.get().selected).toBe(5)
    }
  },
)

test('the link of a large cluster opens on the member that its author saw', async () => {
  const startWorkers = (shards: number) => {
    const workers = openLocalCluster(shards)
    onTestFinished(() => workers.dispose())
    return workers
  }
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 8), { registry: SMALL_REGISTRY, startWorkers })
  await drawAt(run, 80)
  toggleFollow(run, 1)
  run.viewState.dispatch({ type: 'select', node: 4 })
  const link = run.saved()
  // Up to 1.4.0, the selection took the samples from the followed update.
  await run.openLink({ ...link, viewState: { ...link.viewState, focus: null } })
  await expect.poll(async () => (await pageOf(run)).highlighted, { timeout: 20_000 }).toBe(4)
  await run.openLink(link)
  expect(topicOf(run)).toEqual({ kind: 'update', member: 1 })
})

test('a member’s heading never stands over another member’s detection time', async () => {
  const run = openLocalRun(
    scenarioOf({ nodes: 5, params: { tFailMs: 2000 }, actions: [{ at: 50, kind: 'kill', node: 3 }] }),
  )
  await drawAt(run, 200)
  expect((await pageOf(run)).headings).toContainEqual(expect.stringMatching(/^Why n\d presumes n3 dead$/))
  run.viewState.dispatch({ type: 'select', node: 2 })
  const { headings, figures } = await pageOf(run)
  expect(figures).toMatch(/^Detection time.*n3/)
  expect(headings).toContain('About the whole run')
})
