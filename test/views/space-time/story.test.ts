import { least } from 'd3'
import { describe, expect, test } from 'vitest'
import { zh } from '../../../src/locales/zh.ts'
import { lastToHear } from '../../../src/model/traced/story/notes.ts'
import type { Run } from '../../../src/session/session.ts'
import { DEAD } from '../../../src/sim/core/members/belief.ts'
import { quorumOf } from '../../../src/sim/protocols/redis/failure-detection.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { frameAt } from '../../../src/sim/trace/derived.ts'
import { entryChangesOf } from '../../../src/sim/trace/queries/entry-changes.ts'
import { encloses, overlaps } from '../../../src/ui/draw/geometry.ts'
import { boxOfLabel } from '../../../src/ui/draw/pen.ts'
import { notesUpTo } from '../../../src/views/space-time/annotations.ts'
import { eventsInView } from '../../../src/views/space-time/events.ts'
import { slowTest, someOf } from '../../support/cases.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'
import { some } from '../../support/some.ts'
import { drawSpaceTime, LAPTOP, openStory, PHONE } from '../../support/space-time.ts'

const KILL = { at: 49, kind: 'kill', node: 3 }
const QUICK = { exchange: 'push-pull', tFailMs: 2000 }

/** Steps to the first event of a kind after the kill's tick, or to a message if there is none. */
async function openAt(kind: string, raw: object, member = 3): Promise<Run> {
  const run = openLocalRun(scenarioOf({ nodes: 5, actions: [KILL], ...raw }))
  await drawAt(run, 450)
  const event = run.events.find(
    (one) => one.kind === kind && one.tick > KILL.at && 'node' in one && one.node === member,
  )
  await run.player.showStep(event ?? { tick: 10, position: 10 })
  return run
}

describe.each([LAPTOP, PHONE])('at a width of $width', (size) => {
  const textOf = (run: Run): string => drawSpaceTime(run, { size }).texts.join('\n')

  test('a detection shows the kill, the last news, the timeout and every verdict', async () => {
    const text = textOf(await openAt('all-noticed', { params: QUICK }))
    expect(text).toContain('killed')
    expect(text).toContain('1.00, heard last')
    expect(text).toMatch(/2\ss timeout.* from .*1\.00/)
    expect(text.match(/^n3 stale$/gm)).toHaveLength(4)
  })

  test('a false positive shows who was wrong, and what ended it', async () => {
    const text = textOf(await openAt('recovered', { params: { ...QUICK, tFailMs: 750 }, actions: [] }))
    expect(text).toContain('n3 wrongly stale')
    expect(text).toMatch(/\d\.\d\d: alive again/)
  })

  test('SWIM shows the probe, the suspicion and its timeout', async () => {
    const text = textOf(await openAt('declared', { protocol: 'swim' }))
    for (const word of [/killed/, /^ping$/m, /ping-req/, /suspect/, /n3 dead/, /no ack/, /not refuted/])
      expect(text).toMatch(word)
  })

  test('SWIM shows a refutation', async () => {
    const text = textOf(
      await openAt('recovered', { protocol: 'swim', actions: [{ ...KILL, kind: 'freeze', forTicks: 30 }] }),
    )
    for (const word of [/^paused/m, /wrongly suspect/, /refutes/, /alive again/]) expect(text).toMatch(word)
  })

  slowTest('the focus member and the verdict are in view among 64 nodes', async () => {
    const text = textOf(
      await openAt('first-noticed', { nodes: 64, actions: [{ ...KILL, at: 149, node: 43 }] }, 43),
    )
    for (const word of [/^n43$/m, /killed/, /n43 stale/, /heard last/, /timeout/]) expect(text).toMatch(word)
  })
})

test('each of two failures has someone who heard last', async () => {
  const actions = [KILL, { ...KILL, at: 160, kind: 'restart' }, { ...KILL, at: 249 }]
  const run = openLocalRun(scenarioOf({ nodes: 5, params: QUICK, actions }))
  await drawAt(run, 400)
  const heard = lastToHear(run, 3, entryChangesOf(run.trace, 3, { from: 0, to: 40 }))
  expect([...new Set(heard.map(({ stamp }) => stamp))]).toEqual([1000, 6000])
})

describe.each(someOf(DECLARATIONS, 2).map(({ name }) => name))('under %s', (protocol) => {
  test.each(someOf([5, 12], 1))(
    '%i nodes have the step’s messages, and no label collides or is clipped',
    async (nodes) => {
      const run = await openAt('first-noticed', { protocol, nodes })
      const screens = [
        { size: LAPTOP },
        { size: PHONE },
        { size: PHONE, t: zh },
        { size: LAPTOP, textScale: 1.5 },
      ]
      for (let step = 0; step < 3; step++) {
        for (const screen of screens) {
          const { labels, cluster, spotlight } = drawSpaceTime(run, screen)
          const boxes = labels.map((label) => ({ ...boxOfLabel(label), text: label.text }))
          expect(boxes.filter((box) => !encloses({ x: 0, y: 0, ...screen.size }, box))).toEqual([])
          expect(boxes.filter((box) => boxes.some((other) => other !== box && overlaps(box, other)))).toEqual(
            [],
          )
          expect(spotlight?.step?.arrows.map(({ from, to }) => [from, to])).toEqual(
            cluster.step?.calls.map(({ from, to }) => [from, to]),
          )
        }
        await run.player.stepMessage(1)
      }
    },
  )

  test('every entry is what the frame holds at its position', async () => {
    const { trace } = await openAt('up', { protocol, actions: [KILL, { at: 300, kind: 'restart', node: 3 }] })
    for (const { node, position, stamp, belief } of some(entryChangesOf(trace, 3, { from: 2, to: 40 }))) {
      const { stamps, beliefs } = frameAt(trace, position)
      expect([stamp, belief]).toEqual([stamps[node * 5 + 3], beliefs[node * 5 + 3]])
    }
  })
})

describe('a bracket', () => {
  const bracketsOf = (run: Run) => drawSpaceTime(run).spotlight?.brackets ?? []
  const withClock = async (fault: object) =>
    bracketsOf(await openAt('first-noticed', { params: QUICK, actions: [KILL, { node: 1, ...fault }] }))

  test('starts at the timestamp, not at its arrival', async () => {
    expect(bracketsOf(await openAt('all-noticed', { params: QUICK }))).toMatchObject([
      { fromTick: 40, toTick: 120 },
    ])
  })

  test('starts earlier on a clock that is ahead, and says so', async () => {
    const brackets = await withClock({ at: 0, kind: 'offset', aheadMs: 500 })
    expect(brackets).toMatchObject([{ node: 1, fromTick: 20, toTick: 100 }])
    expect(brackets[0]?.texts[0]).toContain('n1’s wrong clock')
  })

  test('is absent if the clock jumped or drifted meanwhile', async () => {
    expect(await withClock({ at: 80, kind: 'offset', aheadMs: 500 })).toEqual([])
    expect(await withClock({ at: 0, kind: 'drift', ppt: 200 })).toEqual([])
  })

  test.each(['heartbeats', 'all-to-all', 'central', 'ring', 'phi'])(
    'starts at the last arrival under %s',
    async (protocol) => {
      const run = await openAt('first-noticed', { protocol })
      const { window, layout, position } = drawSpaceTime(run)
      for (const { node, fromTick, toTick } of some(bracketsOf(run))) {
        const last = window.arrows.findLast(
          ({ to, role, endTick }) => to === node && role === 'news' && endTick < toTick,
        )
        expect(fromTick).toBe(last?.endTick)
        expect(position - toTick).toBeLessThanOrEqual(2)
        expect(layout.fromTick).toBeLessThan(Math.min(fromTick, KILL.at))
      }
    },
  )

  test('is absent under Redis, whose timer the trace does not show', async () => {
    const run = await openAt('first-noticed', { protocol: 'redis' })
    expect(drawSpaceTime(run).texts).toContain('n3 PFAIL')
    expect(bracketsOf(run)).toEqual([])
  })
})

test.each(someOf([5, 7, 12], 1))(
  'among %i Redis masters, the first FAIL has an arrow for each report',
  async (nodes) => {
    const run = openLocalRun(
      scenarioOf({ protocol: 'redis', nodes, params: { nodeTimeoutMs: 4000 }, actions: [KILL] }),
    )
    await drawAt(run, 200)
    const fail = entryChangesOf(run.trace, 3, { from: 0, to: 20 }).find(({ belief }) => belief === DEAD)
    await run.player.showStep({ tick: fail.tick, position: fail.position })
    for (const story of [null, { observer: fail.node }]) {
      run.viewState.set({ story })
      const reporters = eventsInView(drawSpaceTime(run))
        .filter(({ node, arrow }) => node === fail.node && arrow?.role === 'news' && arrow.from !== 3)
        .map(({ from }) => from)
      // The node's own vote completes the majority.
      expect(reporters.length + 1).toBe(quorumOf(nodes))
      expect(new Set(reporters).size).toBe(reporters.length)
    }
  },
)

test('a verdict across a partition is marked wrong, as in the other views', async () => {
  const run = await openAt('false-alarm', {
    params: QUICK,
    actions: [{ at: 50, kind: 'partition', members: '0-1' }],
  })
  expect(drawSpaceTime(run).texts).toContain('n3 wrongly stale')
})

test('other messages are hidden until all are asked for', async () => {
  const run = await openAt('all-noticed', { params: QUICK })
  const [few, all] = [drawSpaceTime(run), drawSpaceTime(run, { scope: 'all' })]
  expect(few.layout.key).toContain('Other messages are hidden')
  expect(all.layout.key).not.toContain('hidden')
  expect(all.window.arrows.length).toBeGreaterThan(2 * few.window.arrows.length)
})

test('a followed update reaches each other node once, and each arrow leads to its step', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 6, params: QUICK }))
  await drawAt(run, 180)
  run.viewState.dispatch({ type: 'follow', update: { member: 0, stamp: 3000 } })
  const diagram = drawSpaceTime(run)
  const deliveries = eventsInView(diagram).filter(({ arrow }) => arrow && diagram.window.informs?.(arrow))
  expect(deliveries.map(({ node }) => node).sort()).toEqual([1, 2, 3, 4, 5])
  for (const delivery of deliveries) {
    await diagram.story?.stepTo(delivery)
    const { cluster, spotlight, cone } = drawSpaceTime(run, { scope: 'cone' })
    expect(spotlight?.step?.nodes).toEqual([delivery.from, delivery.node])
    expect(cluster.step?.isDelivery).toBe(true)
    expect(delivery.arrow && cone?.sideOf(delivery.arrow)).toBe('past')
  }
})

describe.each([LAPTOP, PHONE])('a demonstration at a width of $width', (size) => {
  const kill = { ...KILL, at: 100 }
  const draw = async (seed: number, tFailMs: number, actions: object[], nodes = 5) =>
    drawSpaceTime(await openStory({ nodes, seed, params: { ...QUICK, tFailMs }, actions }, 190, 3, null), {
      size,
    })

  test.each([5, 12])('has no number at the dot of another value among %i nodes', async (nodes) => {
    const { labels, window, layout, position } = await draw(11, 2000, [kill], nodes)
    const dots = notesUpTo(window.notes, position).filter(({ isChange, value }) => isChange && value)
    for (const label of some(labels.filter(({ text }) => /^\d\.\d\d($|[,:])/.test(text)))) {
      const text = label.text.slice(0, 4)
      const { x, y, width, height } = boxOfLabel({ ...label, text })
      const lane = least(layout.shown, (node) => Math.abs(layout.yOf(node) - y - height))
      const under = dots.filter(
        ({ node, tick }) => node === lane && layout.xOf(tick) > x && layout.xOf(tick) < x + width,
      )
      expect(under.filter(({ value }) => value !== text)).toEqual([])
    }
  })

  test('draws a partition between its sides, from when it began', async () => {
    const { scene, texts, layout } = await draw(9, 1500, [{ at: 100, kind: 'partition', members: '0,1' }])
    const [x, y] = scene.flatMap((shape) =>
      shape.shape === 'strokes' && shape.ink === 'alarm' ? shape.points : [],
    )
    expect(texts.join()).toContain('Partition')
    expect(x).toBe(layout.xOf(100))
    expect(y).toBeGreaterThan(layout.yOf(1))
    expect(y).toBeLessThan(layout.yOf(2))
  })

  test('draws a wrong clock, and says whose timeout the bracket is', async () => {
    const { texts, faults } = await draw(11, 2000, [{ at: 50, kind: 'offset', node: 1, aheadMs: 1000 }, kill])
    expect(faults).toMatchObject([{ fromTick: 50, nodes: [1] }])
    expect(texts.join()).toMatch(/n1’s clock 1\ss ahead.*n4’s 2\ss timeout/)
  })

  test('says why a paused node’s verdict came after its bracket', async () => {
    const { texts, spotlight } = await draw(4, 1500, [
      kill,
      { at: 95, kind: 'freeze', node: 1, forTicks: 90 },
    ])
    expect(spotlight?.brackets).toMatchObject([{ node: 1, toTick: 140, lateTick: 185 }])
    expect(texts.join('\n')).toMatch(/^n1.*timeout.*paused$/m)
  })
})
