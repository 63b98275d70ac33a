/** The sentences and the path that explain one node's belief, checked against the trace's own acts. */
import { range } from 'd3'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { zh } from '../../src/locales/zh.ts'
import { readMemberLists } from '../../src/model/lists/rows.ts'
import { readAges } from '../../src/model/simulated/ages.ts'
import { readTracedCluster } from '../../src/model/traced/cluster.ts'
import { chooseObserver, explainedObserverOf, observersOf } from '../../src/model/why/observer.ts'
import { causesOf } from '../../src/model/why/path.ts'
import { numberedHops, readWhy } from '../../src/model/why/sentences.ts'
import { topicOf } from '../../src/session/topic/topic.ts'
import { isFailed, isSuspectedOrFailed, LIVE, STALE, SUSPECT } from '../../src/sim/core/members/belief.ts'
import { detectsFailures } from '../../src/sim/core/protocol.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createFrameReader } from '../../src/sim/trace/derived.ts'
import { isRunning } from '../../src/sim/trace/frame.ts'
import { actsOf } from '../../src/sim/trace/queries/acts.ts'
import { messagesSentBetween } from '../../src/sim/trace/queries/sent-messages.ts'
import { expectGolden } from '../golden/golden-file.ts'
import { share } from '../support/cases.ts'
import { invariant } from '../support/invariant.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'

const frameAt = createFrameReader()

/** Finds every hop and every cause of a belief in the trace, in order. Returns the kinds of the causes. */
function checkCauses(run, observer, member) {
  const { trace, frame } = run
  const acts = range(trace.rounds)
    .flatMap((round) => actsOf(trace, round))
    .filter(({ after }) => after <= frame.tick)
  const flights = messagesSentBetween(trace, 0, trace.rounds - 1)
  const entryAt = (position, node) => {
    const { stamps, beliefs, nodes } = frameAt(trace, position)
    return { stamp: stamps[node * nodes + member], belief: beliefs[node * nodes + member] }
  }
  const actOf = ({ from, to, seq, isLost }) =>
    acts.find(
      (act) => act.from === from && act.seq === seq && act.node === to && (!isLost || act.kind === 'drop'),
    )
  const flightOf = ({ from, seq }) => flights.find((flight) => flight.from === from && flight.seq === seq)

  const causes = causesOf(run, observer, member)
  const ticks = causes.map(({ tick }) => tick)
  expect(ticks).toEqual(ticks.toSorted((a, b) => a - b))
  expect(ticks.filter((tick) => tick >= frame.tick)).toEqual([])

  const hops = causes.flatMap((cause) => cause.hops)
  const isProbe = ({ content }) => content === 'probe' || content === 'helper'
  for (const hop of hops) {
    // A ping to a paused node waits unread.
    if (isProbe(hop) && !hop.isLost) expect(flightOf(hop)?.to).toBe(hop.to)
    else expect(actOf(hop)?.kind).toBe(hop.isLost ? 'drop' : 'deliver')
  }
  const relayed = hops.filter((hop) => !isProbe(hop) && !hop.isLost)
  const received = relayed.map((hop) => entryAt(actOf(hop).after, hop.to))
  relayed.forEach((hop, index) => {
    const next = relayed[index + 1]
    expect(next?.from ?? observer, 'the hops are one chain').toBe(hop.to)
    if (next) expect(actOf(hop).after).toBeLessThan(actOf(next).after)
    expect(received[index], 'it changed the entry').not.toEqual(entryAt(actOf(hop).before, hop.to))
    const { stamp, belief } = received[index]
    const carriesIt = {
      stamp: stamp === received[0].stamp,
      alive: belief === LIVE,
      suspect: belief === SUSPECT && stamp === received[0].stamp,
      failed: isFailed(belief),
      gone: isFailed(belief),
    }
    expect([hop.content, carriesIt[hop.content]]).toEqual([relayed[0].content, true])
  })

  for (const cause of causes) {
    const { kind, tick, node } = cause
    const own = acts.filter((act) => act.tick === tick && act.node === node)
    const decides = (actKind) =>
      own.some(
        (act) =>
          (actKind ?? act.kind) === act.kind &&
          act.changes.some((change) => change.member === member && change.to === cause.belief),
      )
    const isRunningAt = (position) => isRunning(frameAt(trace, position), node)
    const isInTrace = {
      wrote: () => own.some((act) => entryAt(act.after, member).stamp === received[0].stamp),
      refuted: () => own.some((act) => entryAt(act.after, member).stamp > entryAt(act.before, member).stamp),
      'said-goodbye': () =>
        own.some((act) => act.kind === 'down') && flightOf(cause.hops[0]).sentTick === tick,
      stopped: () => !isRunningAt(tick + 1) && (tick === 0 || isRunningAt(tick) || own.length > 0),
      restarted: () => own.some((act) => act.kind === 'up'),
      remembered() {
        const stop = acts.findLast((act) => act.kind === 'down' && act.node === node && act.tick <= tick)
        return own.some((act) => act.kind === 'up') && isSuspectedOrFailed(entryAt(stop.before, node).belief)
      },
      resumed: () => !isRunningAt(tick) && own.length > 0,
      reached: () => actOf(relayed.at(-1)).tick === tick && node === observer,
      lost: () => flightOf(cause.hops[0]).sentTick === tick && actOf(cause.hops[0]).tick <= ticks.at(-1),
      pinged: () =>
        flights.some(({ from, to, sentTick }) => from === node && to === member && sentTick === tick),
      'probe-failed': () => decides('wake'),
      'timed-out': () => decides('wake'),
      unrefuted: () => decides('wake'),
      counted: () => decides('deliver'),
      'ran-script': () => decides(),
    }
    expect(isInTrace[kind](), `${kind} at tick ${tick}`).toBe(true)
    if (kind === 'reached') {
      const senders = relayed.map(({ from }) => from)
      const named = [...(cause.from === null ? [] : [cause.from]), ...cause.through]
      expect(named, 'it names the last senders').toEqual(senders.slice(senders.length - named.length))
      expect(cause.through, 'the member is no relay').not.toContain(member)
      expect(cause.through, 'nor is the observer').not.toContain(observer)
    }
  }

  for (const t of [en, zh]) {
    const { heading, sentences } = readWhy(run, readMemberLists(run, t), observer, member, t)
    expect(sentences.length).toBeGreaterThan(0)
    expect(sentences.length).toBeLessThanOrEqual(5)
    expect(`${heading} ${sentences.map(({ text }) => text)}`).not.toMatch(/undefined|NaN|null/)
    const numbers = sentences.flatMap(({ hop }) => hop?.number ?? [])
    expect(numbers).toEqual(range(1, numbers.length + 1))
    expect(numberedHops(causes).flatMap((some) => some.flatMap(({ number }) => number ?? []))).toEqual(
      numbers,
    )
  }
  if (isFailed(entryAt(frame.tick, observer).belief) && causes.length > 0)
    expect(causes.at(-1).node, 'the last sentence is what decided').toBe(observer)
  return causes.map(({ kind }) => kind)
}

const PROTOCOLS = LOCAL_REGISTRY.protocols.filter(detectsFailures).map(({ name }) => name)

invariant(
  'every hop and every sentence about the past is in the trace, in that order',
  share(1000),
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

const PARAMS = { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 }
const kill = (at, node = 3) => ({ at, kind: 'kill', node })
const restart = (at, node = 3) => ({ at, kind: 'restart', node })
const loss = (percent) => ({ at: 0, kind: 'loss', percent })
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

test.each(PROTOCOLS)('with %s, every verdict after a crash under loss has its cause', async (protocol) => {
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
})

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
