/** The sentences and the path that explain one node's belief, checked against the trace's own acts. */
import { range } from 'd3'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { readMemberLists } from '../../src/model/lists/rows.ts'
import { readAges } from '../../src/model/simulated/ages.ts'
import { readTracedCluster } from '../../src/model/traced/cluster.ts'
import { chooseObserver, explainedObserverOf, observersOf } from '../../src/model/why/observer.ts'
import { causesOf } from '../../src/model/why/path.ts'
import { readWhy } from '../../src/model/why/sentences.ts'
import { topicOf } from '../../src/session/topic/topic.ts'
import { isFailed, LIVE, STALE } from '../../src/sim/core/members/belief.ts'
import { detectsFailures } from '../../src/sim/core/protocol.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createFrameReader } from '../../src/sim/trace/derived.ts'
import { expectGolden } from '../golden/golden-file.ts'
import { IS_FULL, share, slowTest, someOf, TIMEOUT_MS } from '../support/cases.ts'
import { invariant } from '../support/invariant.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'
import { pressStep } from '../support/steps.ts'
import { checkCauses } from '../support/why-causes.ts'
import { checkCountdown } from '../support/why-times.ts'

const frameAt = createFrameReader()

const PROTOCOLS = LOCAL_REGISTRY.protocols.filter(detectsFailures).map(({ name }) => name)

invariant(
  'every hop and every sentence about the past is in the trace, in that order',
  IS_FULL ? share(1000) : 5,
  { protocols: PROTOCOLS, nodes: { min: 3, max: 12 }, rounds: { min: 4, max: 40 } },
  async ({ scenario, rounds }, rng) => {
    const run = openLocalRun(scenario)
    const lastTick = rounds * scenario.params.ticksPerRound
    for (const tick of [lastTick - 1, rng(() => fc.nat(lastTick))]) {
      await drawAt(run, tick)
      const members = new Set([topicOf(run).member, rng(() => fc.nat(scenario.nodes - 1))])
      for (const member of members)
        for (const observer of observersOf(run, member).slice(0, 4)) checkCauses(run, observer, member)
    }
  },
)

/** What a class asks for: wrong clocks, several failures at one tick, and restarts. */
function drawFaults(rng, nodes, ticksPerRound, lastTick) {
  const tick = () => rng(() => fc.nat(lastTick))
  const someNodes = () => rng(() => fc.subarray(range(nodes), { maxLength: 3 }))
  const clocks = someNodes().map((node) => ({
    at: tick(),
    node,
    ...rng(() =>
      fc.oneof(
        fc.record({ kind: fc.constant('offset'), aheadMs: fc.integer({ min: -8000, max: 8000 }) }),
        fc.record({ kind: fc.constant('drift'), ppt: fc.constantFrom(-1000, -500, -100, 100, 500, 2000) }),
      ),
    ),
    forTicks: rng(() => fc.constantFrom(0, 0, 8 * ticksPerRound)),
  }))
  const at = tick()
  const failures = someNodes().flatMap((node) => {
    const kind = rng(() => fc.constantFrom('kill', 'kill', 'freeze', 'leave'))
    const next = rng(() =>
      fc.constantFrom(null, null, ...(kind === 'freeze' ? ['thaw', 'kill'] : ['restart'])),
    )
    const later = at + 1 + rng(() => fc.nat(20 * ticksPerRound))
    return [{ at, kind, node }, ...(next ? [{ at: later, kind: next, node }] : [])]
  })
  return [...clocks, ...failures]
}

slowTest(
  'with wrong clocks, restarts and failures at one tick, every time and age is the trace’s',
  async () => {
    const property = fc.property(fc.gen(), async (rng) => {
      // Only timestamps carry a clock's reading, so they are drawn most often.
      const protocol = rng(() => fc.oneof(fc.constant('timestamps'), fc.constantFrom(...PROTOCOLS)))
      const nodes = rng(() => fc.constantFrom(5, 12))
      const params = { timestamps: PARAMS, redis: { nodeTimeoutMs: 1000 }, swim: SWIM.params }[protocol] ?? {}
      const { ticksPerRound } = scenarioOf({ protocol, nodes, params }).params
      const actions = drawFaults(rng, nodes, ticksPerRound, 24 * ticksPerRound)
      const raw = { protocol, nodes, params, actions, seed: rng(() => fc.nat(1000)) }
      const run = openLocalRun(scenarioOf(raw))
      for (const { at, node } of actions) {
        const tick = at + 1 + rng(() => fc.nat(30 * ticksPerRound))
        await drawAt(run, tick)
        const other = (node + 1) % nodes
        const pairs = [node, other].flatMap((member) =>
          observersOf(run, member)
            .filter((observer, index) => index < 2 || observer === node)
            .map((observer) => [observer, member]),
        )
        try {
          for (const [observer, member] of pairs) checkCauses(run, observer, member)
          if (pairs.length > 0) await checkCountdown(run, ...rng(() => fc.constantFrom(...pairs)))
        } catch (cause) {
          throw new Error(`At tick ${tick} of ${JSON.stringify(raw)}`, { cause })
        }
      }
    })
    await fc.assert(property, { numRuns: share(400), endOnFailure: true })
  },
  TIMEOUT_MS,
)

const PARAMS = { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 }
const kill = (at, node = 3) => ({ at, kind: 'kill', node })
const restart = (at, node = 3) => ({ at, kind: 'restart', node })
const loss = (percent) => ({ at: 0, kind: 'loss', percent })
const offset = (at, node, aheadMs) => ({ at, kind: 'offset', node, aheadMs })
const STRANDED = { nodes: 5, actions: [...[0, 1, 2, 3].map((node) => kill(80, node)), restart(200)] }
const SWIM = { protocol: 'swim', params: { roundMs: 250 } }

async function openAt(tick, raw) {
  const run = openLocalRun(scenarioOf({ nodes: 12, seed: 3, params: PARAMS, ...raw }))
  await drawAt(run, tick)
  return run
}

/** Returns the heading and the sentences, once the timers have been fetched. */
async function wordsOf(run, observer, member = topicOf(run).member) {
  const read = () => readWhy(run, readMemberLists(run, en), observer, member, en)
  read()
  await run.details.idle()
  checkCauses(run, observer, member)
  const { heading, sentences } = read()
  const lines = sentences.map(({ hop, time, text }) => `${hop?.number ?? '-'} ${time ?? 'now'}: ${text}`)
  return [heading, ...lines].map((line) => line.replaceAll('\u00a0', ' '))
}

test.each(someOf(PROTOCOLS, 3))(
  'with %s, every verdict after a crash under loss has its cause',
  async (protocol) => {
    const params = { redis: { nodeTimeoutMs: 2000 }, swim: { roundMs: 250 }, phi: {} }[protocol] ?? {
      tFailMs: 2000,
    }
    const run = await openAt(0, { protocol, nodes: 8, params, actions: [loss(10), kill(100)] })
    let verdicts = 0
    for (const tick of [103, 157, 253, 407]) {
      await drawAt(run, tick)
      for (const observer of observersOf(run, 3)) {
        const kinds = checkCauses(run, observer, 3)
        if (!isFailed(run.frame.beliefs[observer * 8 + 3])) continue
        verdicts++
        expect(kinds.some((kind) => ['timed-out', 'unrefuted', 'counted'].includes(kind))).toBe(true)
      }
    }
    expect(verdicts).toBeGreaterThan(0)
  },
)

const SCENES = [
  ['an undetected crash', 140, { seed: 21, actions: [kill(80, 9)] }, 7],
  ['a detected crash', 186, { seed: 31, actions: [kill(80, 2)] }, 11],
  ['a false positive', 200, { params: { ...PARAMS, tFailMs: 1000 }, actions: [loss(30)] }, 5, 0],
  [
    'a newer timestamp that was lost',
    200,
    { actions: [{ at: 80, kind: 'loss', percent: 100, to: '5' }] },
    5,
    0,
  ],
  ['a suspicion', 600, { ...SWIM, actions: [loss(25)] }, 3, 1],
  ['SWIM before any probe has failed', 245, { ...SWIM, actions: [kill(240)] }, 7],
  ['a verdict of SWIM', 600, { ...SWIM, actions: [kill(240)] }, 7],
  ['a refutation', 420, { ...SWIM, actions: [{ at: 240, kind: 'freeze', node: 3, forTicks: 100 }] }, 7],
  ['a goodbye', 320, { ...SWIM, actions: [{ at: 240, kind: 'leave', node: 3 }] }, 7],
  ['a restart that is not known yet', 203, { actions: [kill(80), restart(200)] }, 7],
  [
    'a paused observer',
    201,
    {
      actions: [
        { at: 80, kind: 'freeze', node: 7, forTicks: 120 },
        { at: 80, kind: 'loss', percent: 100, to: '7' },
      ],
    },
    7,
    3,
  ],
  ['a wrong clock', 200, { actions: [{ at: 80, kind: 'offset', node: 3, aheadMs: -6000 }] }, 7, 3],
  ['a crash with a clock that is ahead', 140, { actions: [offset(40, 3, 6000), kill(80)] }, 7],
  ['its detection', 400, { actions: [offset(40, 3, 6000), kill(80)] }, 7],
  ['a crash with a clock that is behind', 140, { actions: [offset(20, 3, -500), kill(80)] }, 7],
  ['a crash after the clock was set back', 140, { actions: [offset(60, 3, -3000), kill(80)] }, 7],
  ['clocks that are equally wrong', 100, { actions: [offset(0, 7, 500), offset(0, 3, 500), kill(80)] }, 7],
  ['an observer whose clock is ahead', 81, { actions: [offset(80, 7, 6000)] }, 7, 3],
  ['two wrong clocks', 100, { actions: [offset(0, 7, -300), offset(0, 3, 500), kill(80)] }, 7],
  [
    'timestamps from too far in the future',
    200,
    { params: { ...PARAMS, maxFutureMs: 1000 }, actions: [offset(80, 3, 6000)] },
    7,
    3,
  ],
  ['a restart while all seed nodes are down', 400, STRANDED, 4, 3],
  ['the restarted node itself', 400, STRANDED, 3, 4],
  ['a restart of SWIM', 1200, { ...SWIM, actions: [kill(240), restart(800)] }, 7, 3],
  [
    'Redis without a majority',
    200,
    {
      protocol: 'redis',
      nodes: 5,
      params: { nodeTimeoutMs: 2000 },
      actions: [0, 1, 2].map((node) => kill(100, node)),
    },
    4,
    2,
  ],
  ['a ring', 200, { protocol: 'ring', params: {}, actions: [kill(80)] }, 7],
  ['a ring before its watcher knows', 90, { protocol: 'ring', params: {}, actions: [kill(80)] }, 7],
  ['a ring’s next watcher', 250, { protocol: 'ring', params: {}, actions: [kill(80), kill(80, 4)] }, 5, 3],
  [
    'a monitor that missed the crash',
    300,
    { protocol: 'central', params: {}, actions: [kill(80, 0), kill(80), restart(200, 0)] },
    7,
    3,
  ],
  [
    'an observer that restarted with its memory',
    201,
    { actions: [kill(80, 7), { ...restart(200, 7), memory: true }] },
    7,
    3,
  ],
  [
    'a member that lived for one tick',
    170,
    { nodes: 5, actions: [kill(40, 4), restart(140, 4), kill(141, 4)] },
    2,
    4,
  ],
  ['a member that has just restarted', 140, { actions: [kill(80), restart(120)] }, 7],
  [
    'an observer whose clock runs fast',
    400,
    {
      protocol: 'heartbeats',
      params: { tFailMs: 4500 },
      actions: [{ at: 0, kind: 'drift', node: 7, ppt: 500 }, kill(140)],
    },
    7,
    3,
  ],
  ['a paused member', 100, { actions: [{ at: 80, kind: 'freeze', node: 3, forTicks: 100 }] }, 7],
  ['a central monitor', 200, { protocol: 'central', params: {}, actions: [kill(80)] }, 7],
  ['φ accrual', 400, { protocol: 'phi', params: {}, actions: [kill(100)] }, 7],
  ['Redis', 200, { protocol: 'redis', params: { nodeTimeoutMs: 2000 }, actions: [kill(100)] }, 7],
  [
    'a verdict that Redis has saved',
    300,
    { protocol: 'redis', params: { nodeTimeoutMs: 2000 }, actions: [kill(100), restart(290, 7)] },
    7,
    3,
  ],
  [
    'a monitor that is reminded of a late joiner',
    440,
    {
      protocol: 'central',
      params: {},
      actions: [
        { at: 100, kind: 'join', node: 11, through: 0 },
        kill(200, 0),
        kill(210, 11),
        restart(400, 0),
      ],
    },
    0,
    11,
  ],
]

test('the sentences of typical scenes', async () => {
  const texts = []
  for (const [name, tick, raw, observer, member] of SCENES)
    texts.push([`# ${name}`, ...(await wordsOf(await openAt(tick, raw), observer, member))].join('\n'))
  await expectGolden('why-sentences', texts.join('\n\n'))
})

test('a node presumes the member dead when its last sentence said that it would', async () => {
  const run = await openAt(140, { seed: 21, actions: [kill(80, 9)] })
  const seconds = Number((await wordsOf(run, 7)).at(-1).match(/in ([\d.]+) s/)[1])
  const dueTick = 140 + (1000 * seconds) / 25
  const beliefs = []
  for (const tick of [dueTick, dueTick + 2]) {
    await drawAt(run, tick)
    beliefs.push(run.frame.beliefs[7 * 12 + 9])
  }
  expect(beliefs).toEqual([LIVE, STALE])
})

test('once the time has run out, the list says zero and the last sentence gives no time', async () => {
  const run = await openAt(150, { seed: 21, actions: [kill(80, 9)] })
  const { belief, leftMs } = readMemberLists(run, en).row(7, 9)
  expect([belief, leftMs]).toEqual([LIVE, 0])
  expect(en.format.countdown(leftMs)).toBe('0.0\u00a0s')
  expect((await wordsOf(run, 7)).at(-1)).toBe(
    '- now: Unless a newer timestamp arrives, n7 will presume n9 dead.',
  )
})

test('a suspicion becomes a verdict no later than its last sentence said', async () => {
  const run = await openAt(0, { ...SWIM, actions: [kill(240)] })
  let suspicions = 0
  for (const observer of observersOf(run, 3)) {
    await drawAt(run, 363)
    const [, seconds] = (await wordsOf(run, observer, 3)).at(-1).match(/within ([\d.]+) s/) ?? []
    if (!seconds) continue
    suspicions++
    await drawAt(run, 363 + Math.ceil((1000 * seconds) / 12.5) + 2)
    expect(isFailed(run.frame.beliefs[observer * 12 + 3])).toBe(true)
  }
  expect(suspicions).toBeGreaterThan(5)
})

test('each hop of a path has the number of its sentence', async () => {
  const run = await openAt(186, { seed: 31, actions: [kill(80, 2)] })
  const path = readTracedCluster(run, en).pathTo(11)
  expect(path.map(({ from, to, number }) => `${number}: n${from} → n${to}`)).toEqual([
    '1: n2 → n5',
    '2: n5 → n7',
    '2: n7 → n11',
  ])
})

test('the seed nodes are blamed only while they are all down', async () => {
  const isBlamed = async (tick, raw) =>
    /seed nodes/.test((await wordsOf(await openAt(tick, { ...STRANDED, ...raw }), 4, 3)).at(-1))
  const oneSeedBack = { actions: [...STRANDED.actions, restart(399, 0)] }
  expect(await isBlamed(400, {})).toBe(true)
  expect(await isBlamed(400, { protocol: 'heartbeats', params: { tFailMs: 2000 } })).toBe(true)
  expect(await isBlamed(400, oneSeedBack)).toBe(false)
  expect(await isBlamed(199, {})).toBe(false)
  expect(await isBlamed(201, { protocol: 'all-to-all', params: {} })).toBe(false)
})

test('a lost timestamp that a wrong clock would have rejected is not blamed', async () => {
  const run = await openAt(121, { actions: [deafFrom(80), offset(120, 7, 6000)] })
  expect(checkCauses(run, 7, 3)).toEqual(['wrote', 'reached', 'timed-out'])
})

test('an operator’s removal is not put down to a timeout', async () => {
  const actions = [{ at: 100, kind: 'remove', node: 3, by: 7 }]
  const run = await openAt(110, { protocol: 'redis', params: {}, actions })
  expect((await wordsOf(run, 7, 3)).slice(1)).toEqual(['- 10.00 s: An operator told n7 to remove n3.'])
})

test('a pause that a kill has ended is not called a resumption', async () => {
  const run = await openAt(220, { actions: [{ at: 80, kind: 'freeze', node: 3 }, kill(200)] })
  expect(await wordsOf(run, 7, 3)).toContain('- 2.00 s: n3 was paused, and was killed at 5.00 s.')
})

test('a message that could not have brought the heartbeat is not blamed', async () => {
  const cuts = [3, 5].map((from) => ({ at: 80, kind: 'one-way', from, to: 7 }))
  const run = await openAt(200, { protocol: 'all-to-all', params: {}, actions: cuts })
  expect(causesOf(run, 7, 3).flatMap(({ kind, node }) => (kind === 'lost' ? node : []))).toEqual([3])
})

/** From this tick on, no message reaches n7. */
const deafFrom = (at) => ({ at, kind: 'loss', percent: 100, to: '7' })

describe('a lost message is blamed for a timeout', () => {
  /** Counts the lost messages among the reasons why n7 has timed n3 out. */
  function countBlamed(run) {
    const kinds = checkCauses(run, 7, 3)
    expect(kinds.at(-1)).toBe('timed-out')
    return kinds.filter((kind) => kind === 'lost').length
  }

  test.each([
    ['if it had a newer timestamp', 60, 1],
    ['but not if it had the same timestamp', 130, 0],
  ])('%s', async (_, deafTick, count) => {
    const run = await openAt(200, { actions: [{ at: 80, kind: 'freeze', node: 3 }, deafFrom(deafTick)] })
    const { stamps } = frameAt(run.trace, 130)
    expect(stamps[7 * 12 + 3] < stamps[3 * 12 + 3], 'n7 has missed the last timestamp').toBe(count > 0)
    expect(countBlamed(run)).toBe(count)
  })

  test.each([
    ['if it carried a list', 'push-pull', 1],
    ['but not if it only asked for a list', 'pull', 0],
  ])('%s', async (_, exchange, count) => {
    // The requests of n7 are lost too, so nobody replies to it.
    const actions = [{ at: 80, kind: 'partition', members: '7' }]
    const run = await openAt(300, { params: { ...PARAMS, exchange, tFailMs: 4000 }, actions })
    expect(countBlamed(run)).toBe(count)
  })
})

describe('a false positive', () => {
  async function causesAt(tick, actions) {
    const kinds = checkCauses(await openAt(tick, { actions }), 7, 3)
    expect(kinds.at(-1)).toBe('timed-out')
    return kinds
  }

  test('names the member’s pause only if the observer has heard nothing from after it', async () => {
    const pause = { at: 80, kind: 'freeze', node: 3, forTicks: 20 }
    expect(await causesAt(200, [pause, deafFrom(100)])).toContain('stopped')
    expect(await causesAt(300, [pause, deafFrom(200)])).not.toContain('stopped')
  })

  test('names the observer’s restart only if it has heard nothing of the member since', async () => {
    const restarted = [kill(80, 7), { ...restart(100, 7), memory: true }]
    expect(await causesAt(200, [...restarted, deafFrom(100)])).toContain('restarted')
    expect(await causesAt(300, [...restarted, deafFrom(200)])).not.toContain('restarted')
  })
})

describe('the explained node', () => {
  const beliefOf = (run, node) => run.frame.beliefs[node * 12 + topicOf(run).member]
  const chartedOf = (run) => readAges({ run, frame: run.frame, t: en }, topicOf(run).member).emphasised

  test('is one that is wrong, and stays for the whole failure', async () => {
    const run = await openAt(208, { protocol: 'heartbeats', params: { tFailMs: 3000 }, actions: [kill(80)] })
    const first = explainedObserverOf(run)
    expect(new Set(observersOf(run, 3).map((node) => beliefOf(run, node)))).toEqual(new Set([LIVE, STALE]))
    expect(beliefOf(run, first)).toBe(LIVE)
    for (const tick of [300, 100, 235]) {
      await drawAt(run, tick)
      expect([explainedObserverOf(run), chartedOf(run)]).toEqual([first, first])
    }
  })

  test('is an accuser whenever the focus member has one', async () => {
    const run = await openAt(100, { params: { ...PARAMS, tFailMs: 1000 }, actions: [loss(30)] })
    let accusations = 0
    for (const tick of range(100, 300, 7)) {
      await drawAt(run, tick)
      if (!observersOf(run, topicOf(run).member).some((node) => isFailed(beliefOf(run, node)))) continue
      accusations++
      expect(isFailed(beliefOf(run, explainedObserverOf(run)))).toBe(true)
    }
    expect(accusations).toBeGreaterThan(10)
  })

  test('is the one chosen in the menu, for the chart and the graph too', async () => {
    const run = await openAt(140, { seed: 21, actions: [kill(80, 9)] })
    const observer = observersOf(run, 9).find((node) => node !== explainedObserverOf(run))
    chooseObserver(run, observer, 9)
    await drawAt(run, 200)
    expect([readTracedCluster(run, en).explained(), chartedOf(run)]).toEqual([observer, observer])
  })

  test.each([
    ['that was chosen', (run) => chooseObserver(run, 2, 3)],
    ['that the page has picked', () => {}],
  ])('stays the one %s at the step in which all reach their verdict', async (_, choose) => {
    const run = await openAt(171, { params: { ...PARAMS, tFailMs: 2500 }, actions: [kill(80)] })
    choose(run)
    const before = explainedObserverOf(run)
    expect([before, beliefOf(run, before)]).toEqual([expect.toSatisfy((node) => node !== 11), LIVE])
    await pressStep(run)
    expect([before, 11].map((node) => beliefOf(run, node))).toEqual([STALE, STALE])
    expect(explainedObserverOf(run)).toBe(before)
  })

  test('follows the steps of other nodes only until one is chosen', async () => {
    const run = await openAt(240, { ...SWIM, actions: [kill(240)] })
    async function explainedInSteps() {
      const nodes = new Set()
      for (const _ of range(6)) {
        await pressStep(run)
        nodes.add(explainedObserverOf(run))
      }
      return [...nodes]
    }
    await drawAt(run, 300)
    expect((await explainedInSteps()).length).toBeGreaterThan(1)
    await drawAt(run, 300)
    chooseObserver(run, 2, 3)
    expect(await explainedInSteps()).toEqual([2])
  })

  test('is none in a healthy cluster, in a partition, or for a member that the failure is not about', async () => {
    const split = await openAt(240, { actions: [{ at: 80, kind: 'partition', members: '0-5' }] })
    const selected = await openAt(140, { actions: [kill(80)] })
    selected.viewState.dispatch({ type: 'select', node: 7 })
    expect([await openAt(140, {}), split, selected].map(explainedObserverOf)).toEqual([null, null, null])
  })
})

test('in a partition, a node is explained only on the dial, which is about one member', async () => {
  const run = await openAt(240, { actions: [{ at: 80, kind: 'partition', members: '0-5' }] })
  expect(explainedObserverOf(run)).toBeNull()
  run.viewState.set({ arrange: 'age' })
  await drawAt(run, 241)
  const isOnFirstSide = (node) => node <= 5
  const observer = explainedObserverOf(run)
  expect(observer).not.toBeNull()
  expect(isOnFirstSide(observer)).toBe(!isOnFirstSide(topicOf(run).member))
})
