import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { inProject } from '../../../../scripts/project.mjs'
import { advise } from '../../../../src/features/experiments/advisor/advice.ts'
import {
  candidatesIn,
  DEFAULT_QUESTION,
  simulatedTimes,
  type TimeoutQuestion,
  timeoutPlanOf,
  timeoutQuestionOf,
} from '../../../../src/features/experiments/advisor/plan.ts'
import { defaultSettings, SYSTEMS } from '../../../../src/features/experiments/advisor/systems.ts'
import { describeAdvice } from '../../../../src/features/experiments/config/describe.ts'
import { readConfig } from '../../../../src/features/experiments/config/read.ts'
import { withTimeoutText } from '../../../../src/features/experiments/messages/timeout.ts'
import { compareFragment } from '../../../../src/features/experiments/page/timeout/compare-link.ts'
import { blocksOf, toBlockResult } from '../../../../src/features/experiments/sweep/block.ts'
import { readPlan } from '../../../../src/features/experiments/sweep/plan.ts'
import { runSweepBlock } from '../../../../src/features/experiments/sweep/task.ts'
import { en } from '../../../../src/locales/en.ts'
import { zh } from '../../../../src/locales/zh.ts'
import { comparisonScenario, readComparison } from '../../../../src/session/comparison/comparison.ts'
import { readFragment } from '../../../../src/session/share/link.ts'
import type { Result } from '../../../../src/sim/core/result.ts'
import { LOCAL_REGISTRY as registry } from '../../../../src/sim/engine/registry.ts'
import { slowTest } from '../../../support/cases.ts'
import { cli } from '../../../support/cli.ts'

function unwrap<T>(result: Result<T> | null): T {
  if (!result?.ok) throw new Error(JSON.stringify(result))
  return result.value
}

const planOf = (part: Partial<TimeoutQuestion>) =>
  unwrap(readPlan(timeoutPlanOf({ ...DEFAULT_QUESTION, ...part }, registry), registry))

/** Advises on invented runs: by cell, the detection time in seconds and how many pauses were fatal. */
function answerFor(
  part: Partial<TimeoutQuestion>,
  runs: number,
  cells: readonly (readonly [number, number])[],
) {
  const plan = planOf({ nodes: 200, ...part })
  const found = cells.map(([seconds, fatal], cell) => {
    const outcomes = Array.from({ length: runs }, (_, run) => ({
      noticed: seconds * 1000,
      falseDeaths: 0,
      pausedDeaths: run < fatal ? 1 : 0,
      bytes: 200 * 120 * 300,
    }))
    return toBlockResult(plan, { cell, block: 0 }, outcomes)
  })
  const advice = advise(plan, found, registry)
  if (advice === null) throw new Error('there is no advice')
  const answer = describeAdvice(advice, registry, withTimeoutText(en))
  return { ...advice, ...answer, sentence: answer.sentence.replaceAll('\u00a0', ' ') }
}

test.each(SYSTEMS)('$name has alternatives, and its plan gives back what was entered', (system) => {
  const question = { ...DEFAULT_QUESTION, system, regionMs: 33, pausesPerDay: 0.5 }
  const plan = planOf(question)
  expect(plan.cells.length).toBeGreaterThanOrEqual(3)
  expect(timeoutQuestionOf(plan, registry)).toEqual(question)
})

test.each([
  [
    'loki',
    { pushPullMs: 5000, gossipToDeadMs: 9000, deadReclaimMs: 30_000, rejoinMs: 90_000 },
    'gossipNodes',
  ],
  ['alertmanager', { pushPullMs: 5000, reconnectMs: 3000, reconnectTimeoutMs: 60_000 }, 'gossipIntervalMs'],
  ['pekko', { window: 500, monitors: 5 }, 'minSdMs'],
  ['akka', { window: 500, monitors: 5 }, 'minSdMs'],
])('every candidate for %s keeps %j, and one resets %s', (id, unmeasured, measured) => {
  const system = SYSTEMS.find((one) => one.id === id)
  const all = candidatesIn(planOf({ system, settings: { ...unmeasured, [measured]: 20 } }), registry)
  for (const { settings } of all) expect(settings).toMatchObject(unmeasured)
  expect(all.at(-1).settings[measured]).toBe(defaultSettings(system, registry)[measured])
})

test.each([
  ['akka', { pauseMs: 20_000, minSdMs: 8000 }, { pauseMs: 20_000 }],
  ['akka', { minSdMs: 8000 }, { pauseMs: 11_000 }],
  ['pekko', { pauseMs: 20_000, roundMs: 30_000 }, { pauseMs: 20_000 }],
  ['pekko', { pauseMs: 20_000, threshold: 40, minSdMs: 2000 }, { pauseMs: 20_000, minSdMs: 2000 }],
  ['pekko', { pauseMs: 20_000, threshold: 40, minSdMs: 2000 }, { pauseMs: 20_000 }],
  ['consul', { suspicionMult: 12, roundMs: 5000 }, { suspicionMult: 12 }],
  ['consul', { roundMs: 10_000, probeTimeoutMs: 5000 }, { suspicionMult: 10 }],
  ['alertmanager', { roundMs: 5000, probeTimeoutMs: 1 }, { roundMs: 5000 }],
])('%s with %j also tries the defaults with only %j', (id, settings, kept) => {
  const system = SYSTEMS.find((one) => one.id === id)
  const tried = candidatesIn(planOf({ system, settings }), registry).map((one) => one.settings)
  expect(tried).toContainEqual({ ...defaultSettings(system, registry), ...kept })
})

test('the defaults have nothing to reset', () => {
  expect(planOf({ system: SYSTEMS.find(({ id }) => id === 'akka') }).across.values.slice(1)).toEqual([
    'Akka, pauseMs 11000',
    'Akka, pauseMs 7000',
    'Akka, pauseMs 16500',
    'Akka, threshold 12',
  ])
})

test.each([
  [12.9, 12],
  [11, 8],
])('if the default threshold detects in %d s instead of 13 s, the advice has %i', (seconds, threshold) => {
  const question = { system: SYSTEMS.find(({ id }) => id === 'akka'), settings: { threshold: 12 } }
  const cells = candidatesIn(planOf(question), registry).map(({ settings }) =>
    settings.pauseMs === 11_000 ? [settings.threshold === 8 ? seconds : 13, 0] : [5, 10],
  )
  expect(answerFor(question, 10, cells).recommended.settings).toMatchObject({ pauseMs: 11_000, threshold })
})

test('the answer names the settings that have been varied, and the others', () => {
  const answer = answerFor({}, 10, Array(5).fill([11, 0]))
  expect(answer.notes).toContain(
    'The runs varied probe_interval, probe_timeout, and suspicion_mult. They did not try other values of retransmit_mult, gossip_interval, and gossip_nodes.',
  )
  expect(describeAdvice(answer, registry, withTimeoutText(zh)).notes.join()).toMatch(
    /尝试了 probe_interval.*未尝试调整 retransmit_mult/,
  )
  const redis = { system: SYSTEMS.find(({ id }) => id === 'redis') }
  expect(answerFor(redis, 10, Array(2).fill([11, 0])).notes).toContain(
    'The runs varied cluster-node-timeout.',
  )
  expect(answerFor(redis, 10, [[11, 0]]).notes.join()).not.toContain('varied')
})

slowTest('the command resets a wide deviation, and keeps the acceptable pause', async () => {
  const stdin = 'akka.cluster.failure-detector {\nacceptable-heartbeat-pause = 20s\nmin-std-deviation = 8s\n}'
  const { stdout } = await cli('advise - --nodes 3 --trials 10 --json', { stdin })
  expect(JSON.parse(stdout)).toMatchObject({
    verdict: 'faster',
    recommended: { settings: { 'acceptable-heartbeat-pause': 20_000, 'min-std-deviation': 100 } },
    varied: ['threshold', 'acceptable-heartbeat-pause', 'min-std-deviation'],
  })
})

test('no candidate changes both how Consul detects and how it gossips', () => {
  const gossip = { retransmitMult: 8, gossipIntervalMs: 100, gossipNodes: 6 }
  const all = candidatesIn(planOf({ settings: { roundMs: 3000, ...gossip } }), registry)
  const [detection, dissemination] = all.slice(-2).map(({ settings }) => settings)
  for (const { settings } of all.slice(0, -1)) expect(settings).toMatchObject(gossip)
  expect(detection.roundMs).toBe(1000)
  expect(dissemination).toMatchObject({
    roundMs: 3000,
    retransmitMult: 4,
    gossipIntervalMs: 200,
    gossipNodes: 3,
  })
})

test.each([
  [90_000, true],
  [0, false],
])('a stored candidate that rejoins every %i ms is recommended: %s', (rejoinMs, isRecommended) => {
  const system = SYSTEMS.find(({ id }) => id === 'loki')
  const raw = timeoutPlanOf({ ...DEFAULT_QUESTION, system, settings: { rejoinMs: 90_000 } }, registry)
  Object.values(raw.clusters)[1].params.rejoinMs = rejoinMs
  const plan = unwrap(readPlan(raw, registry))
  const found = [1, 0].map((pausedDeaths, cell) =>
    toBlockResult(
      plan,
      { cell, block: 0 },
      Array(10).fill({ noticed: 8000, falseDeaths: 0, pausedDeaths, bytes: 1 }),
    ),
  )
  expect(advise(plan, found, registry).recommended.cell === 1).toBe(isRecommended)
})

test('a changed setting that is given twice is pointed out, with the string that holds it', () => {
  const file = '  extraConfig: |\n    { "gossip_lan": { "suspicion_mult": 4 } }\n'
  const advice = answerFor({ pauseMs: 15_000 }, 10, [
    [11, 10],
    [20, 0],
  ])
  expect(
    describeAdvice(advice, registry, withTimeoutText(en), readConfig(`server:\n${file}client:\n${file}`))
      .placement,
  ).toEqual([
    'Set suspicion_mult inside client.extraConfig, and keep the rest of its contents. Every node needs the change.',
    'suspicion_mult is set on lines 3 and 6. Change each one that applies to this cluster.',
  ])
})

test('the current settings come first, then a timeout that outlasts the pause', () => {
  expect(planOf({ nodes: 200, pauseMs: 15_000, settings: { suspicionMult: 3 } }).across.values).toEqual([
    'Consul LAN, current (latency 1 ms, regions 0 ms, pause 15000 ms, 1 a day)',
    'Consul LAN, suspicionMult 8',
    'Consul LAN, suspicionMult 6',
    'Consul LAN, suspicionMult 12',
    'Consul LAN, roundMs 2000, probeTimeoutMs 1000',
    'Consul LAN, suspicionMult 4',
  ])
})

test.each([
  { settings: { probeTimeoutMs: 1000, suspicionMult: 6 } },
  { system: SYSTEMS.find(({ id }) => id === 'alertmanager'), pauseMs: 0 },
])('no alternative has a probe timeout as long as its interval', (question) => {
  const [, ...others] = candidatesIn(planOf(question), registry)
  expect(others.length).toBeGreaterThan(1)
  for (const { settings } of others) expect(settings.probeTimeoutMs).toBeLessThan(settings.roundMs)
})

test("a longer probe interval leaves Consul's other defaults alone", () => {
  expect(planOf({ settings: { roundMs: 3000 } }).cells[0]?.scenario.params).toMatchObject({
    roundMs: 3000,
    probeTimeoutMs: 500,
    gossipIntervalMs: 200,
    deadReclaimMs: 30_000,
  })
})

slowTest('only a node that pauses for longer than the suspicion timeout is declared dead', () => {
  const valuesOf = (pauseMs: number) =>
    runSweepBlock(planOf({ nodes: 6, loss: 0, trials: 2, pauseMs }), { cell: 0, block: 0 }).values
  expect(valuesOf(30_000)).toMatchObject({ falseDeaths: [0, 0], pausedDeaths: [1, 1] })
  expect(valuesOf(500)).toMatchObject({ falseDeaths: [0, 0], pausedDeaths: [0, 0] })
})

slowTest('a Pekko node that resumes gives up the five others, so six pauses are 36 flaps', () => {
  const plan = planOf({ system: SYSTEMS.find(({ id }) => id === 'pekko'), nodes: 6, trials: 10 })
  const block = runSweepBlock(plan, { cell: 0, block: 0 })
  expect(block.values).toMatchObject({ pausedDeaths: Array(10).fill(1), pausedFlaps: Array(10).fill(6) })
  expect(advise(plan, [block], registry).current.falsePositives.mean).toBe(36)
})

test('every flap of a pause counts, but a burst of them is no stronger evidence than one', () => {
  const plan = planOf({ nodes: 6 })
  const found = [3, 0].map((fatal, cell) => {
    const outcomes = Array.from({ length: 10 }, (_, run) => ({
      noticed: 8000,
      falseDeaths: 0,
      pausedDeaths: Number(run < fatal),
      pausedFlaps: run < fatal ? 6 : 0,
      bytes: 1,
    }))
    return toBlockResult(plan, { cell, block: 0 }, outcomes)
  })
  const { current, conclusion } = advise(plan, found, registry)
  expect(current.paused.mean).toBeCloseTo(0.3 * 36)
  expect(conclusion).toBe('unclear')
})

test('the fastest setting with the fewest false positives is recommended', () => {
  const answer = answerFor({ pauseMs: 15_000 }, 10, [
    [11, 10],
    [20, 0],
    [16, 2],
    [30, 0],
  ])
  expect(answer.sentence).toBe(
    'Set suspicion_mult = 8: flaps fall from about 200 a day to none in 10 runs, and detecting a real failure takes 20.0 s instead of 11.0 s.',
  )
  expect(answer.configuration).toBe('gossip_lan {\n  suspicion_mult = 8\n}')
  // Wilson's bounds on 10 and 0 of 10 pauses, at 200 pauses a day. Runs without a flap bound no rate.
  expect(
    answer.columns.map(({ figures }) => figures.slice(1, -1).map((one) => one.join(' ').trim())),
  ).toEqual([
    ['200 (160 – 200)', 'none in 20\u00a0min', '10 of 10', '300 (300 – 300)'],
    ['0 (0 – 43)', 'none in 20\u00a0min', '0 of 10', '300 (300 – 300)'],
  ])
  // 4 and 8 times log10(200) seconds, and six times as long without confirmations.
  expect(answer.labels.at(-1)).toBe('Suspicion')
  expect(answer.columns.map(({ figures }) => figures.at(-1)[0].replace(/\s/g, ' '))).toEqual([
    '9.204 s–55.224 s',
    '18.408 s–110.448 s',
  ])
})

/** Only the current settings flap, and a shorter timeout detects sooner. The third cell is the halfway timeout. */
const LUCKY_RUNS = [
  [7, 10],
  [20, 0],
  [15, 0],
] as const

test.each([
  // 7 and 9 times log10(200) seconds are 16.1 s and 20.7 s.
  ['consul', 18_000, { suspicionMult: 9 }],
  ['consul', 16_000, { suspicionMult: 8 }],
  // The halfway timeout is 11.5 s, which is enough.
  ['consul', 11_000, { suspicionMult: 5 }],
  ['alertmanager', 24_000, { roundMs: 3000 }],
  ['redis', 20_000, { nodeTimeoutMs: 21_000 }],
  ['pekko', 6000, { pauseMs: 7000 }],
  ['cassandra', 20_000, { threshold: 11 }],
])('lucky runs do not give %s a timeout below a pause of %i ms', (id, pauseMs, settings) => {
  const answer = answerFor({ system: SYSTEMS.find((one) => one.id === id), pauseMs }, 10, LUCKY_RUNS)
  expect(answer).toMatchObject({ conclusion: 'fewer', recommended: { settings } })
  expect(answer.sentence).not.toContain('margin')
})

test.each([
  ['akka', 2500, {}],
  ['akka', 3000, { threshold: 12, minSdMs: 2000 }],
  ['cassandra', 14_000, {}],
  ['redis', 15_000, {}],
])('%s is not said to lack a margin for a pause of %i ms', (id, pauseMs, settings) => {
  const question = { system: SYSTEMS.find((one) => one.id === id), pauseMs, settings }
  expect(answerFor(question, 10, [[20, 0]]).sentence).not.toContain('margin')
})

test.each([55_000, 60_000, 130_000])(
  'a pause of %i ms gets a candidate beyond the largest multiplier',
  (pauseMs) => {
    const settings = { roundMs: 500, probeTimeoutMs: 200, suspicionMult: 2 }
    const suspicions = planOf({ nodes: 5, pauseMs, settings }).cells.map(
      ({ scenario: { params } }) => params.roundMs * params.suspicionMult,
    )
    expect(Math.max(...suspicions)).toBeGreaterThanOrEqual(pauseMs)
  },
)

test('advice for Loki without its text says where a chart takes the change', () => {
  const loki = { system: SYSTEMS.find(({ id }) => id === 'loki'), nodes: 6 }
  expect(answerFor(loki, 10, LUCKY_RUNS).placement).toEqual([withTimeoutText(en).timeout.inLokiChart])
  expect(answerFor(loki, 10, [[29, 0]]).placement).toEqual([])
})

test('faster detection is no reason for a timeout below the pause', () => {
  const cells = [30, 45, 60, 22].map((seconds) => [seconds, 0] as const)
  // A multiplier of 9 gives 20.7 s.
  const answerAt = (pauseMs: number) => answerFor({ pauseMs, settings: { suspicionMult: 12 } }, 10, cells)
  expect(answerAt(20_000).recommended.settings.suspicionMult).toBe(9)
  expect(answerAt(21_000)).toMatchObject({ conclusion: 'no-false-positives', recommended: { cell: 0 } })
  expect(answerAt(21_000).notes.join()).not.toContain('below the default')
})

test('a timeout below the pause is kept or recommended only with a warning', () => {
  // Loki's suspicion lasts at least 20 s among six nodes.
  const loki = { system: SYSTEMS.find(({ id }) => id === 'loki'), nodes: 6, pauseMs: 25_000 }
  expect(answerFor(loki, 10, [[29, 0]]).sentence).toBe(
    'Keep your current settings: they had no false positive in 10 runs. However, the timeout leaves no margin for a pause of 25 s, so such a pause may still cause a flap.',
  )
  for (const safe of [{ pauseMs: 20_000 }, { pausesPerDay: 0 }])
    expect(answerFor({ ...loki, ...safe }, 10, [[29, 0]]).sentence).not.toContain('margin')
  expect(answerFor(loki, 10, LUCKY_RUNS).sentence).toMatch(/^Set gossip_nodes = 6: .* no margin/)
})

test.each([
  [10, 0, 'no-false-positives', 'Keep your current settings: they had no false positive in 10 runs.'],
  [10, 10, 'no-better', 'but no alternative did better.'],
  [5, 0, 'unclear', 'Keep your current settings for now: no alternative has done better so far.'],
])('an alternative that also has, in %i runs, %i flaps is not named', (runs, fatal, conclusion, sentence) => {
  const answerAt = (seconds: number) =>
    answerFor({ system: SYSTEMS.find(({ id }) => id === 'loki') }, runs, [
      [50, fatal],
      [seconds, fatal],
    ])
  for (const seconds of [50, 49.8, 51]) {
    const answer = answerAt(seconds)
    expect(answer).toMatchObject({ conclusion, alternative: null, columns: [{ heading: 'Current' }] })
    expect(answer.sentence).toContain(sentence)
    expect(answer.results).toHaveLength(2)
  }
  expect(answerAt(60).columns.map(({ heading }) => heading)).toEqual(['Current', 'Best alternative'])
})

test('a run that misses the failure is counted, and the others give the detection time', () => {
  const plan = planOf({ nodes: 200 })
  const found = [1, 2].map((missed, cell) => {
    const outcomes = Array.from({ length: 20 }, (_, run) => ({
      noticed: run < missed ? null : 8000,
      falseDeaths: 0,
      pausedDeaths: 1 - cell,
      bytes: 1,
    }))
    return toBlockResult(plan, { cell, block: 0 }, outcomes)
  })
  const advice = advise(plan, found, registry)
  const { labels, columns } = describeAdvice(advice, registry, withTimeoutText(en))
  expect(labels[1]).toBe('Runs in which a node missed it')
  expect(columns.map(({ figures }) => [figures[0][0], figures[1][0]])).toEqual([
    ['8.0\u00a0s', '1 of 20'],
    ['8.0\u00a0s', '2 of 20'],
  ])
  expect(advice.recommended).toBe(advice.current)
})

slowTest('Consul with a probe timeout of 1 s detects a failure among six nodes in about 8 s', () => {
  const settings = { probeTimeoutMs: 1000, suspicionMult: 6, gossipIntervalMs: 500, gossipNodes: 4 }
  const plan = planOf({ nodes: 6, settings })
  const found = blocksOf(plan).flatMap((block) => (block.cell === 0 ? runSweepBlock(plan, block) : []))
  const { detectionMs, missedRuns } = advise(plan, found, registry).current
  expect([Math.round(detectionMs.mean / 1000), missedRuns]).toEqual([8, 1])
})

test('a change is recommended exactly if enough pairs of runs favour it', () => {
  const runs = 8
  const plan = planOf({ nodes: 200 })
  const conclusions = new Set<string>()
  for (const cause of ['pausedDeaths', 'falseDeaths'])
    for (let before = 0; before <= runs; before++)
      for (let after = 0; after <= runs; after++) {
        const found = [before, after].map((bad, cell) => {
          const quiet = { noticed: 10_000 * (cell + 1), falseDeaths: 0, pausedDeaths: 0, bytes: 1 }
          const outcomes = Array.from({ length: runs }, (_, run) => ({
            ...quiet,
            [cause]: Number(run < bad),
          }))
          return toBlockResult(plan, { cell, block: 0 }, outcomes)
        })
        const advice = advise(plan, found, registry)
        if (advice === null) throw new Error('there is no advice')
        // The other pairs are equal, and it takes six on one side.
        expect(advice.conclusion === 'fewer').toBe(before - after >= 6)
        expect(advice.conclusion === 'unclear').toBe(Math.abs(before - after) < 6)
        conclusions.add(advice.conclusion)
      }
  expect([...conclusions].sort()).toEqual(['fewer', 'no-better', 'no-false-positives', 'unclear'])
})

test('no rate is bounded by runs in which no setting had a flap', () => {
  const [{ figures }] = answerFor({ pauseMs: 15_000 }, 10, [[20, 0]]).columns
  expect(figures.slice(1, 4)).toEqual([
    ['0', ''],
    ['none in 20\u00a0min', ''],
    ['0 of 10', ''],
  ])
})

test('a difference that may be chance keeps the current settings and offers more runs', () => {
  const answer = answerFor({ pauseMs: 15_000 }, 10, [
    [11, 5],
    [20, 0],
  ])
  expect(answer).toMatchObject({ conclusion: 'unclear', recommended: { cell: 0 }, moreTrials: 60 })
  expect(answer.sentence).toContain('10 runs cannot tell their flap rate from that of suspicion_mult = 8')
  expect(
    answerFor({}, 10, [
      [11, 6],
      [20, 0],
    ]).conclusion,
  ).toBe('fewer')
  expect(
    answerFor({}, 10, [
      [11, 10],
      [20, 10],
    ]).conclusion,
  ).toBe('no-better')
})

test('a faster timeout is recommended down to the default, but not below it', () => {
  const cells = [
    [30, 0],
    [45, 0],
    [60, 0],
    [22, 0],
  ] as const
  expect(answerFor({ pauseMs: 0, settings: { suspicionMult: 12 } }, 10, cells)).toMatchObject({
    conclusion: 'faster',
    recommended: { settings: { suspicionMult: 9 } },
  })
  // More runs would not change this answer, so it does not ask for them.
  const kept = answerFor({ pauseMs: 0 }, 10, cells)
  expect(kept).toMatchObject({ conclusion: 'no-false-positives', recommended: { cell: 0 } })
  expect(kept.notes).toContain(withTimeoutText(en).timeout.notes.belowDefault('suspicion_mult = 3'))
  expect(kept.labels).not.toContain(withTimeoutText(en).timeout.figures.paused)
  expect(answerFor({ pauseMs: 0 }, 10, cells.slice(0, 3)).conclusion).toBe('no-false-positives')
})

/** Advises on ten invented runs of each cell. Unless `outcomeOf` says otherwise, a run is quiet and detects in 30 s. */
function adviceOn(part: Partial<TimeoutQuestion>, cells: number[], outcomeOf) {
  const plan = planOf({ nodes: 200, ...part })
  const quiet = { noticed: 30_000, falseDeaths: 0, pausedDeaths: 0, pausedFlaps: 0, bytes: 1 }
  const found = cells.map((cell) => {
    const outcomes = Array.from({ length: 10 }, (_, run) => ({ ...quiet, ...outcomeOf(cell, run) }))
    return toBlockResult(plan, { cell, block: 0 }, outcomes)
  })
  return advise(plan, found, registry)
}

// Five pairs on one side have a probability of 1/16, and six have one of 1/32.
test.each([
  [5, 'no-false-positives', 12],
  [6, 'faster', 9],
])(
  'if a shorter timeout detects far sooner in %i of 10 runs, the advice is %s',
  (sooner, conclusion, suspicionMult) => {
    const advice = adviceOn({ pauseMs: 0, settings: { suspicionMult: 12 } }, [0, 3], (cell, run) =>
      cell === 3 && run < sooner ? { noticed: 10_000 } : {},
    )
    expect(advice).toMatchObject({ conclusion, recommended: { settings: { suspicionMult } } })
  },
)

test.each([
  [5, 'fewer', 1],
  [6, 'no-better', 0],
])(
  'if a change survives every pause but flaps without one in %i of 10 runs, the advice is %s',
  (flapping, conclusion, cell) => {
    const advice = adviceOn({}, [0, 1], (cell, run) =>
      cell === 0 ? { pausedDeaths: 1, pausedFlaps: 6 } : { falseDeaths: Number(run < flapping) },
    )
    // In a day, 200 pauses cause six flaps each. One flap in a run of two minutes is 720 a day.
    expect(advice.results.map(({ falsePositives }) => falsePositives.mean)).toEqual([1200, 72 * flapping])
    expect(advice).toMatchObject({ conclusion, recommended: { cell } })
  },
)

test('a latency that ticks cannot express is stated', () => {
  expect(answerFor({ settings: { roundMs: 5000 } }, 1, [[50, 0]]).notes.at(-1)).toContain(
    '1 ms is simulated as 5 ms',
  )
  const { notes } = answerFor({ settings: { roundMs: 5000 } }, 1, [
    [50, 0],
    [70, 0],
  ])
  expect(notes.filter((note) => note.includes('simulated as'))).toHaveLength(1)
  expect(answerFor({}, 1, [[11, 0]]).notes.join()).not.toContain('simulated as')
})

test('the comparison has the values that were entered', () => {
  const [current, other] = candidatesIn(planOf({ nodes: 200, settings: { suspicionMult: 3 } }), registry)
  if (!current || !other) throw new Error('there are no candidates')
  const { scenario, viewState } = unwrap(readFragment(compareFragment(current, other, registry), registry))
  const comparison = readComparison(viewState.twin ?? null, registry)
  const twin = unwrap(comparison && comparisonScenario(scenario, comparison, registry))
  expect([scenario.params, twin.params]).toEqual([current.scenario.params, other.scenario.params])
  expect(simulatedTimes(twin)).toEqual({ latencyMs: 1, regionMs: 0, pauseMs: 10_000 })
  expect([viewState.view, twin.nodes, twin.actions]).toEqual(['compare', 200, scenario.actions])
})

test('a plan of the former advisor names its systems, and takes the default as current', () => {
  const raw = JSON.parse(readFileSync(inProject('docs/plans/timeouts.json'), 'utf8'))
  const lan = raw.clusters['Consul LAN, suspicionMult 4']
  raw.clusters['Consul LAN, suspicionMult 2'] = { ...lan, params: { ...lan.params, suspicionMult: 2 } }
  raw.across.values.unshift('Consul LAN, suspicionMult 2')
  const plan = unwrap(readPlan(raw, registry))
  expect(candidatesIn(plan, registry).map(({ cell, system }) => `${cell} ${system.id}`)).toEqual([
    '1 consul',
    '0 consul',
    '2 consul-wan',
    '3 cassandra',
    '4 redis',
  ])
  expect(timeoutQuestionOf(plan, registry)).toMatchObject({
    nodes: 32,
    loss: 2,
    latencyMs: 10,
    pauseMs: 5000,
  })
})

slowTest('the command prints the same answer as text and as JSON', async () => {
  const stdin = 'encrypt = "hunter2"\ngossip_lan {\n  suspicion_mult = 2\n}'
  const line = 'advise - --nodes 5 --trials 6 --pause-ms 8s'
  const [text, json] = [await cli(line, { stdin }), await cli(`${line} --json`, { stdin })]
  const report = JSON.parse(json.stdout)
  expect(report).toMatchObject({
    verdict: 'fewer',
    recognised: [{ key: 'suspicion_mult', value: 2, line: 3 }],
    current: { falsePositivesPerDay: { mean: 5 } },
    recommended: { settings: { suspicion_mult: 8 }, falsePositivesPerDay: { mean: 0 } },
  })
  expect(text.stdout).toContain(report.sentence.replaceAll('\u00a0', ' '))
  expect(text.stdout).toContain('Configuration:\ngossip_lan {\n  suspicion_mult = 8\n}')
  expect(text.stdout + json.stdout).not.toContain('hunter2')
})

slowTest('the command says which value is overridden', async () => {
  const stdin = 'include common.conf\ncluster-node-timeout 2000\ncluster-node-timeout 1000'
  const { code, stderr } = await cli('advise - --nodes 3 --trials 1 --pause-ms 0', { stdin })
  expect([code, ...stderr.split('\n')]).toEqual([
    0,
    expect.stringMatching(/^note: Line 2: this cluster-node-timeout has no effect/),
  ])
})

test('the command names the line of a bad value', async () => {
  expect(await cli('advise -', { stdin: '\ncluster-node-timeout 5s' })).toMatchObject({
    code: 2,
    stderr: 'error: standard input: Line 2: cluster-node-timeout must be a whole number.',
  })
  expect((await cli('advise -', { stdin: 'probe_interval = "300ms"' })).stderr).toContain('probe timeout')
})

test("the command answers Consul's JSON with JSON", async () => {
  const stdin = '{ "gossip_lan": { "suspicion_mult": 2 } }'
  const { stdout } = await cli('advise - --nodes 3 --trials 1 --pause-ms 0 --json', { stdin })
  expect(JSON.parse(JSON.parse(stdout).configuration)).toHaveProperty('gossip_lan.suspicion_mult')
})

slowTest('the command reads values without a known key as those of --system', async () => {
  const [line, stdin] = ['advise - --nodes 3 --trials 1 --json', 'server:\n  replicas: 3']
  expect(await cli(line, { stdin })).toMatchObject({ code: 2, stderr: expect.stringContaining('--system') })
  const { stdout, stderr } = await cli(`${line} --system consul`, { stdin })
  const { sentence, configuration } = JSON.parse(stdout)
  expect(stderr).toMatch(/^note: The text has no known key/)
  expect(sentence).toContain('the defaults are assumed')
  expect(JSON.parse(configuration)).toEqual({ gossip_lan: { suspicion_mult: 4 } })
})
