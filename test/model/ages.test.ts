import { expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { readAges } from '../../src/model/simulated/ages.ts'
import { describeCell } from '../../src/model/simulated/beliefs.ts'
import { withTimeoutRounds } from '../../src/session/samples/scale-up.ts'
import { isFailed } from '../../src/sim/core/members/belief.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'

const KILL = { at: 60, kind: 'kill', node: 3 }

async function agesAt(tick, scenario) {
  const run = openLocalRun(scenarioOf({ nodes: 5, ...scenario }))
  await drawAt(run, tick)
  return readAges({ run, frame: run.frame, t: en }, 3)
}

/** The ticks at which a straight line first lies above the limit, before an update ends its climb. */
function crossings(points, limit) {
  return points.slice(1).flatMap(([to, last], index) => {
    const [from, first] = points[index]
    if (first === null || last === null || first > limit || last <= limit) return []
    const tick = from + Math.floor(((limit - first) * (to - from)) / (last - first)) + 1
    return [{ tick, isAtPeak: tick === to }]
  })
}

test.each(['timestamps', 'heartbeats'])(
  '%s: a line crosses the timeout where there is a verdict',
  async (protocol) => {
    const actions = [{ ...KILL, at: 140 }]
    const ages = await agesAt(200, { protocol, nodes: 8, params: { tFailMs: 750 }, actions })
    expect(new Set(ages.verdicts.map(({ kind }) => kind))).toEqual(new Set(['false-positive', 'detection']))
    for (const [observer, points] of ages.lines) {
      const ticks = ages.verdicts.filter((one) => one.observer === observer).map(({ tick }) => tick)
      // An update that arrives in the very tick of the timeout may come first.
      const found = crossings(points, 750).filter(({ tick, isAtPeak }) => !isAtPeak || ticks.includes(tick))
      expect(found.map(({ tick }) => tick)).toEqual(ticks)
    }
  },
)

test.each([
  ['a healthy cluster', []],
  ['a crash', [KILL]],
  ['a partition', [{ at: 60, kind: 'partition', members: '0,3' }]],
])('in %s, another timeout keeps the bold observer, and the axes while they are held', async (_, actions) => {
  const run = openLocalRun(scenarioOf({ nodes: 8, params: { tFailMs: 2000 }, actions }))
  const read = (isHeld) => readAges({ run, frame: run.frame, t: en }, 3, undefined, isHeld)
  await drawAt(run, 300)
  const { emphasised, top, domain } = read(false)
  for (const rounds of [4, 1, 20]) {
    await run.rerun((base) => withTimeoutRounds(base, rounds))
    run.player.draw(0, false)
    expect(read(true)).toMatchObject({ limit: 250 * rounds, emphasised, top, domain })
  }
  expect(read(false).emphasised).toBe(emphasised)
  expect(read(false).top).toBeGreaterThan(Math.max(top, 5000))
})

test.each([
  [250, [{ ...KILL, at: 200 }]],
  [2000, []],
  [5000, [{ at: 60, kind: 'freeze', node: 3, forTicks: 220 }]],
])('with a timeout of %i ms, the axis fits the peaks and the line', async (tFailMs, actions) => {
  const { lines, top } = await agesAt(320, { params: { tFailMs, exchange: 'push-pull' }, actions })
  const highest = Math.max(tFailMs, ...[...lines.values()].flat().map(([, age]) => age))
  expect(highest / top).toBeGreaterThan(0.35)
  expect(highest / top).toBeLessThan(0.92)
})

test('the marks are the followed node’s verdicts, and do not pile up', async () => {
  const { marks, verdicts, emphasised } = await agesAt(200, { nodes: 12, params: { tFailMs: 750 } })
  expect(verdicts.length).toBeGreaterThan(30)
  expect(verdicts).toEqual(expect.arrayContaining(marks))
  expect(marks.length).toBeGreaterThan(1)
  expect(marks.filter(({ observer }) => observer !== emphasised)).toEqual([])
  for (const [index, { tick }] of marks.slice(1).entries())
    expect(marks[index].tick - tick).toBeGreaterThanOrEqual(200 / 14)
})

test('the chart follows a node that is wrong now, whenever there is one', async () => {
  const params = { exchange: 'push-pull', latencyMinTicks: 4, latencyMaxTicks: 4, tFailMs: 1000 }
  const actions = [{ at: 0, kind: 'loss', percent: 30 }]
  const run = openLocalRun(scenarioOf({ nodes: 12, seed: 3, params, actions }))
  const followedAt = async (tick) => {
    await drawAt(run, tick)
    return readAges({ run, frame: run.frame, t: en }, 0).emphasised
  }
  for (let tick = 100; tick < 200; tick += 7) {
    const followed = await followedAt(tick)
    const wrong = [...Array(12).keys()].filter((node) => isFailed(run.frame.beliefs[12 * node]))
    if (wrong.length > 0) expect(wrong).toContain(followed)
  }
  expect(await followedAt(200)).toBe(5)
})

test.each([
  [
    { at: 60, kind: 'partition', members: '0,3', forTicks: 40 },
    [{ kind: 'partition', tick: 60, endTick: 100 }],
  ],
  [{ at: 60, kind: 'loss', percent: 30 }, [{ kind: 'loss', tick: 60, endTick: 150 }]],
  [{ at: 0, kind: 'loss', percent: 30 }, []],
  [{ at: 160, kind: 'partition', members: '0,3' }, []],
])('the network fault %j is marked as %j', async (action, faults) => {
  expect((await agesAt(150, { actions: [action] })).networkFaults).toEqual(faults)
})

test('the window stays on the detection', async () => {
  const ages = await agesAt(900, { params: { tFailMs: 2000 }, actions: [KILL] })
  expect(ages.verdicts.map(({ kind }) => kind)).toEqual(Array(4).fill('detection'))
})

test('the window and the number of lines are bounded', async () => {
  const ages = await agesAt(300, { nodes: 40, params: { tFailMs: 2000 } })
  expect(ages.domain).toEqual([100, 300])
  expect(ages.lines.size).toBe(20)
  expect(ages.lines.has(ages.emphasised)).toBe(true)
})

test('a paused observer has a gap', async () => {
  const { lines } = await agesAt(150, { actions: [{ at: 60, kind: 'freeze', node: 1, forTicks: 40 }] })
  const points = lines.get(1)
  const gap = points.findLastIndex(([, value]) => value === null)
  expect([points[gap - 1][0], points[gap][0]]).toEqual([60, 100])
})

test('φ climbs past its threshold after a crash', async () => {
  const { kind, limit, lines } = await agesAt(900, { protocol: 'phi', actions: [{ ...KILL, at: 300 }] })
  expect([kind, lines.size]).toEqual(['phi', 4])
  for (const points of lines.values()) expect(points.at(-1)[1]).toBeGreaterThan(limit)
})

test.each(['swim', 'redis', 'rumour', 'push-sum'])('%s has no chart', async (protocol) => {
  expect(await agesAt(50, { protocol })).toBeNull()
})

test('a frame’s chart is computed once, until its past changes', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5 }))
  const read = () => readAges({ run, frame: run.frame, t: en }, 3)
  await drawAt(run, 100)
  expect(read().outages).toEqual([])
  expect(read()).toBe(read())
  await run.act(KILL)
  await drawAt(run, 100)
  expect(read().outages).toMatchObject([{ tick: KILL.at }])
})

const AHEAD = { at: 20, kind: 'offset', node: 3, aheadMs: 6000 }

test('a timestamp from the future is plotted below zero, and its clock is named', async () => {
  const { lines, emphasised, bottom, wrongClocks } = await agesAt(100, { actions: [AHEAD, KILL] })
  // The last timestamp, from 1.25 s, reads 7.25 s.
  expect(lines.get(emphasised).at(-1)).toEqual([100, 2500 - 7250])
  expect([bottom, wrongClocks]).toEqual([-6000, [{ node: 3, tick: 20, endTick: 100 }]])
  const corrected = await agesAt(100, { actions: [AHEAD, { at: 50, kind: 'sync', node: 3 }, KILL] })
  expect(corrected.wrongClocks).toEqual([{ node: 3, tick: 20, endTick: 50 }])
})

test('a clock that is set changes no age of a heartbeat', async () => {
  const { bottom, wrongClocks } = await agesAt(100, { protocol: 'heartbeats', actions: [AHEAD, KILL] })
  expect([bottom, wrongClocks]).toEqual([0, []])
})

test('a cell says that its timestamp is in the future, and whose clock is wrong', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5, actions: [AHEAD, KILL] }))
  await drawAt(run, 100)
  expect(describeCell(run, { observer: 0, subject: 3 }, en).replaceAll('\u00a0', ' ')).toContain(
    '4.75 s in the future; n3’s clock is 6 s ahead',
  )
})
