import { describe, expect, test } from 'vitest'
import { zh } from '../../../src/locales/zh.ts'
import { readViewState, type StoryOptions } from '../../../src/session/view-state.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { encloses, overlaps } from '../../../src/ui/draw/geometry.ts'
import { boxOfLabel } from '../../../src/ui/draw/pen.ts'
import { remarksOf } from '../../../src/views/space-time/events.ts'
import { slowTest, someOf } from '../../support/cases.ts'
import { drawAt } from '../../support/open-run.ts'
import { some } from '../../support/some.ts'
import { drawSpaceTime, LAPTOP, openStory } from '../../support/space-time.ts'

const SMALL = { width: 366, height: 200 }
const SCREENS = [{ size: LAPTOP }, { size: SMALL }, { size: SMALL, t: zh }, { size: LAPTOP, textScale: 1.5 }]

describe('a race', () => {
  const openSlow = (params: object) => {
    const actions = [{ at: 401, kind: 'latency', to: '0-2', minTicks: 120, maxTicks: 120, forTicks: 400 }]
    const scenario = {
      protocol: 'swim',
      nodes: 12,
      seed: 7,
      actions,
      params: { dialect: 'memberlist', ...params },
    }
    return openStory(scenario, 700, 10, { observer: 1, rangeMs: [19_500, 29_000] })
  }

  test('is lost without Lifeguard, and shows how the member heard of the suspicion', async () => {
    const run = await openSlow({ awareness: false, dynamicSuspicion: false, buddy: false })
    for (const size of [LAPTOP, SMALL]) {
      const { texts, window, layout } = drawSpaceTime(run, { size })
      expect(layout.order).toEqual([1, 8, 10])
      expect(window.arrows.map(({ from, to }) => `${from}>${to}`).join(' ')).toBe('1>10 10>1 1>8 8>10 10>1')
      for (const word of [
        size === SMALL ? /late ack/ : /ack, too late/,
        /suspect”/,
        /refutes/,
        /dead/,
        /2\.2\ss too late/,
        /to n1 take 6\ss/,
      ])
        expect(texts.join('\n')).toMatch(word)
    }
    await drawAt(run, 520)
    expect(remarksOf(drawSpaceTime(run)).join()).not.toMatch(/alive|too late/)
  })

  test('is won with Lifeguard, whose timer would have run on', async () => {
    const diagram = drawSpaceTime(await openSlow({}))
    expect(diagram.spotlight?.brackets[0]).toMatchObject({
      node: 1,
      fromTick: 420,
      toTick: 666,
      isPending: true,
    })
    expect(remarksOf(diagram).join()).toMatch(/1 other node confirms.*arrives in time/)
  })

  test('shows the helpers of a probe, and does not call a restart too late', async () => {
    const actions = [
      { at: 200, kind: 'kill', node: 5 },
      { at: 400, kind: 'restart', node: 5 },
    ]
    const { texts } = drawSpaceTime(
      await openStory({ protocol: 'swim', nodes: 6, seed: 11, actions }, 600, 5, { observer: 3 }),
    )
    expect(texts).toEqual(
      expect.arrayContaining(['killed', 'ping-req: asks 3 others to try', 'n5 dead', '“I am alive”']),
    )
  })
})

describe('a silence', () => {
  slowTest.each([
    ['all-to-all', { tFailMs: 900 }, [0, 145, 136, 137], 5],
    ['phi', { carrier: 'direct', monitors: 0, pauseMs: 0, estimateMs: 250 }, [0, 120, 33, 4], 3],
  ])(
    'under %s meets its timeout at each verdict, and the cluster is counted apart',
    async (protocol, own, counts, ofPair) => {
      const params = { ...own, latencyMinTicks: 1, latencyMaxTicks: 2 }
      const actions = [{ at: 300, kind: 'latency', minTicks: 1, maxTicks: 60 }]
      const run = await openStory({ protocol, nodes: 10, seed: 7, params, actions }, 1200, 0, {
        observer: 6,
        rangeMs: [0, 30_000],
        countMs: 7500,
      })
      const { silence } = drawSpaceTime(run)
      expect(silence?.counts.map(({ count }) => count)).toEqual(counts)
      expect(silence?.verdicts).toHaveLength(ofPair)
      for (const { tick } of some(silence?.verdicts ?? [])) {
        await drawAt(run, tick)
        const { points, limits } = drawSpaceTime(run).silence ?? {}
        const excessMs = Number(points?.at(-1)?.[1]) - Number(limits?.at(-1)?.[1])
        expect(excessMs).toBeGreaterThanOrEqual(0)
        // φ is checked once a round.
        expect(excessMs).toBeLessThanOrEqual(protocol === 'phi' ? 250 : 25)
      }
    },
  )

  test('is negative while the timestamp lies in the future', async () => {
    const actions = [{ at: 50, kind: 'offset', node: 3, aheadMs: 6000 }]
    const { silence, texts } = drawSpaceTime(await openStory({ nodes: 4, actions }, 150, 3, { observer: 0 }))
    expect(silence?.minMs).toBeLessThan(-5000)
    expect(texts.join()).toMatch(/clock 6\ss ahead.*in the future/)
  })

  test('goes on while the observer is paused', async () => {
    const actions = [{ at: 100, kind: 'freeze', node: 0, forTicks: 300 }]
    const { silence, texts } = drawSpaceTime(
      await openStory({ nodes: 4, actions }, 380, 3, { observer: 0, rangeMs: [5000, 10_000] }),
    )
    expect(silence?.points.at(-1)?.[1]).toBeGreaterThan(7000)
    expect(texts).toContain('n0 paused')
  })
})

test('a story keeps to its lanes and range, and leaves out what it omits', async () => {
  const story: StoryOptions = { lanes: [3, 1], rangeMs: [1100, 9100], omit: ['news', 'losses', 'values'] }
  const actions = [{ at: 100, kind: 'kill', node: 3 }]
  const { layout, window, spotlight, texts } = drawSpaceTime(
    await openStory({ nodes: 5, actions }, 500, 3, story),
  )
  expect(layout).toMatchObject({ order: [3, 1], fromTick: 44, spanTicks: 320 })
  expect([...window.arrows, ...window.notes.filter(({ kind, value }) => kind === 'value' && value)]).toEqual(
    [],
  )
  expect(spotlight?.brackets).toMatchObject([{ node: 1 }])
  expect(texts).toContain('n3 alive')
  expect(texts.join()).toMatch(/all have detected it after 4\.8\ss/)
})

test('chosen lanes show the heartbeats that the member sent in vain', async () => {
  const actions = [{ at: 20, kind: 'one-way', from: 2, to: 3 }]
  const { window } = drawSpaceTime(
    await openStory({ protocol: 'ring', nodes: 5, actions }, 50, 2, { lanes: [2, 3] }),
  )
  expect(window.arrows).toContainEqual(expect.objectContaining({ from: 2, to: 3, end: 'lost' }))
})

test('a story from a link is checked', () => {
  const read = (story: unknown) => readViewState({ story }, 5).story
  for (const wrong of [[], 'x', {}, { observer: 5 }, { lanes: [1, -1] }, { lanes: 1 }])
    expect(read(wrong)).toBeUndefined()
  expect(read({ observer: 0, rangeMs: [9, 1], countMs: 0, omit: ['x', 'news'] })).toEqual({
    observer: 0,
    omit: ['news'],
  })
})

test.each(someOf(DECLARATIONS, 2).map(({ name }) => name))(
  'under %s, no label of a pair collides or is clipped',
  async (protocol) => {
    const actions = [
      { at: 20, kind: 'loss', percent: 20 },
      { at: 49, kind: 'freeze', node: 3, forTicks: 230 },
    ]
    const run = await openStory({ protocol, nodes: 6, actions }, 0, 3, null)
    const stories: StoryOptions[] = [
      { observer: 0 },
      { observer: 3 },
      { observer: 0, lanes: [1] },
      { observer: 0, rangeMs: [1e9, 1e15], countMs: 1 },
    ]
    for (const tick of [0, 150, 400]) {
      await drawAt(run, tick)
      for (const story of stories) {
        run.viewState.set({ story })
        for (const screen of SCREENS) {
          const boxes = drawSpaceTime(run, screen).labels.map((label) => ({
            ...boxOfLabel(label),
            text: label.text,
          }))
          expect(boxes.filter((box) => !encloses({ x: 0, y: 0, ...screen.size }, box))).toEqual([])
          expect(boxes.filter((box) => boxes.some((other) => other !== box && overlaps(box, other)))).toEqual(
            [],
          )
        }
      }
    }
  },
)
