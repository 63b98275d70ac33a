/** A race's experiment keeps its question, and answers as the race did. */
import { beforeAll, describe, expect, test, vi } from 'vitest'
import { initialScenarioOf } from '../../../../src/app/playground/controls/changes.ts'
import { measureIn } from '../../../../src/features/experiments/messages/measure.ts'
import { racedAnswerOf } from '../../../../src/features/experiments/page/raced-answer.ts'
import { racedPlanOf } from '../../../../src/features/experiments/page/raced-plan.ts'
import { rowsOf, summarizeResults } from '../../../../src/features/experiments/page/result-summary.ts'
import { SweepResults } from '../../../../src/features/experiments/page/sweep-results.tsx'
import { en } from '../../../../src/locales/en.ts'
import { zh } from '../../../../src/locales/zh.ts'
import { describePairing } from '../../../../src/model/race/pairing.ts'
import { describeQuestion } from '../../../../src/model/race/question.ts'
import { readRace } from '../../../../src/model/race/race.ts'
import { readAnswer } from '../../../../src/model/race/read-answer.ts'
import { askQuestion } from '../../../../src/model/race/start-race.ts'
import { suggestionsFor } from '../../../../src/model/race/suggestions.ts'
import { withSettings } from '../../../../src/session/commands/new-cluster.ts'
import { defaultScenario } from '../../../../src/session/default-scenario.ts'
import { WORKER_REGISTRY } from '../../../../src/sim/engine/browser-registry.ts'
import { LOCAL_REGISTRY as registry } from '../../../../src/sim/engine/registry.ts'
import { DECLARATIONS } from '../../../../src/sim/protocols/registry.ts'
import { IS_FULL, slowTest, someOf } from '../../../support/cases.ts'
import { openLocalRun } from '../../../support/open-run.ts'
import { markupOf, plain } from '../../../support/page-text/render.tsx'
import { scenarioOf } from '../../../support/play.ts'
import { barsIn, experimentOf, showComparison } from '../../../support/race.ts'
import { planOf, sweep } from '../../../support/sweep.ts'
import { stubWidth } from '../../../support/width.ts'

stubWidth(800)
beforeAll(() => {
  vi.stubGlobal('location', new URL('http://localhost/'))
  return () => vi.unstubAllGlobals()
})

/** The cluster that the page opens for a protocol and a size. */
function clusterOf(protocol, nodes) {
  const initial = initialScenarioOf(protocol, WORKER_REGISTRY)
  return withSettings({ ...initial, nodes }, initial, WORKER_REGISTRY)
}

const suggestionOf = (scenario, kind) =>
  suggestionsFor(scenario, WORKER_REGISTRY).find((one) => one.kind === kind)

function measure(scenario, kind, trials) {
  const { difference, rerun } = suggestionOf(scenario, kind)
  const results = sweep({ ...experimentOf(rerun ?? scenario, difference).plan, trials })
  const raced = racedPlanOf(results.plan, registry, en)
  return { results, raced, answer: racedAnswerOf(results, raced, registry, en) }
}

/** Plays a question's race until its first pause. */
async function race(scenario, kind, lastRound = 150) {
  const run = openLocalRun(scenario)
  const { playOut } = showComparison(run)
  const suggestion = suggestionOf(scenario, kind)
  await askQuestion(run, suggestion)
  const startRound = Math.ceil(run.wantedTick / run.trace.ticksPerRound)
  const shown = readRace(run, await playOut(startRound + lastRound))
  const pairing = describePairing(run, suggestion.difference, en)
  return { shown, pairing, answer: readAnswer(shown, pairing, en) }
}

const sentencesOf = ({ gain, price }) => plain(`${gain} ${price}`)

test.each(
  someOf(
    [
      [
        'timeout',
        'With Timeout 1 s, a crash is detected sooner. But running nodes are presumed dead more often.',
      ],
      [
        'protocol',
        'With Timestamps and these timeouts, a crash is detected sooner. But a node sends 6.4 times as many bytes.',
      ],
      [
        'exchange',
        'With Push-pull, an update reaches all nodes sooner. But a node sends twice as many messages.',
      ],
      [
        'fanout',
        'With Fanout 2, an update reaches all nodes sooner. But a node sends twice as many messages.',
      ],
    ],
    2,
  ),
)('about %s, the race and many runs give one answer', async (kind, sentences) => {
  const scenario = defaultScenario(WORKER_REGISTRY, 12)
  const one = await race(scenario, kind)
  const many = measure(scenario, kind, 10)
  expect(sentencesOf(one.answer)).toBe(sentences)
  expect(sentencesOf(many.answer).replace(/[\d.]+ (s|rounds?) sooner/, 'sooner')).toBe(sentences)
  const titlesOf = ({ charts }) => charts.map(({ title }) => title.replace(/ in \d+ rounds/, ''))
  expect(titlesOf(many.answer)).toEqual(titlesOf(one.answer))
  expect(many.raced.names).toEqual(one.pairing.names)
  expect(describeQuestion(many.raced, many.raced.goal, en)).toBe(describeQuestion(one.pairing, null, en))
})

const QUESTIONS = ['original', ...DECLARATIONS.map(({ name }) => name)].flatMap((protocol) =>
  [5, 12, 64].flatMap((nodes) => {
    // Relay does not run with 64 nodes.
    if (protocol === 'original' && nodes === 64) return []
    const scenario = clusterOf(protocol, nodes)
    return suggestionsFor(scenario, WORKER_REGISTRY)
      .filter(({ difference, rerun }) => experimentOf(rerun ?? scenario, difference) !== null)
      .map(({ kind }) => [protocol, nodes, kind, scenario])
  }),
)

test.each(someOf(QUESTIONS, 20))(
  '%s, %i nodes, %s: the experiment has the question’s title',
  (_, _nodes, kind, scenario) => {
    const { difference, rerun } = suggestionOf(scenario, kind)
    const plan = planOf(experimentOf(rerun ?? scenario, difference).plan)
    const pairing = describePairing(openLocalRun(rerun ?? scenario), difference, en)
    const raced = racedPlanOf(plan, registry, en)
    expect([describeQuestion(raced, raced.goal, en), raced.names]).toEqual([
      describeQuestion(pairing, null, en),
      kind === 'seed' ? ['Fastest run', 'Slowest run'] : pairing.names,
    ])
  },
)

const PAID_IN_RATES = QUESTIONS.filter(
  ([protocol, , kind]) => protocol !== 'rumour' && ['protocol', 'exchange', 'fanout', 'relay'].includes(kind),
)

test.each(
  someOf(
    PAID_IN_RATES.filter(([, nodes]) => IS_FULL || nodes === 5),
    5,
  ),
)('%s, %i nodes, %s: the race’s traffic is within a fifth of the mean', async (_, _nodes, kind, scenario) => {
  const { shown } = await race(scenario, kind, 0)
  const { results } = measure(scenario, kind, 2)
  const outcomes = {
    messages: 'messageRate',
    bytes: results.plan.measure.name === 'weighing' ? 'bytes' : 'byteRate',
  }
  for (const [price, outcome] of Object.entries(outcomes))
    rowsOf(results, outcome).forEach(({ mean }, side) => {
      expect(Math.abs(shown.results[side].costs[price] / mean - 1), `${price} of run ${side}`).toBeLessThan(
        0.2,
      )
    })
})

test.each(someOf([12, 64], 1))(
  'a rumour among %i nodes has its price once it has died out',
  async (nodes) => {
    const scenario = clusterOf('rumour', nodes)
    const run = openLocalRun(scenario)
    const { playOut, manager } = showComparison(run)
    const suggestion = suggestionOf(scenario, 'exchange')
    await askQuestion(run, suggestion)
    const answerNow = async () =>
      readAnswer(readRace(run, await playOut(100)), describePairing(run, suggestion.difference, en), en)
    expect((await answerNow()).price).toBe(en.race.answer.stillSent)
    manager.playUntilBothFinish()
    const answers = [await answerNow(), measure(scenario, 'exchange', 30).answer]
    for (const { price, charts } of answers) {
      expect(price).toMatch(/^(But|With Pull,) the rumour is sent [\d.]+ times as often\.$/)
      expect(charts[1].bars[1].value).toBeGreaterThan(charts[1].bars[0].value)
    }
  },
)

describe('the experiment', () => {
  const OPENING = defaultScenario(WORKER_REGISTRY, 12)

  slowTest('gives the cost of telling everyone at once', () => {
    const { answer } = measure(defaultScenario(WORKER_REGISTRY, 5), 'relay', 20)
    expect(sentencesOf(answer)).toMatch(
      /^With Relay, .* sooner\. But a node sends [\d.]+ times as many messages\.$/,
    )
  })

  slowTest('says why loss seems to help', () => {
    const { answer } = measure(OPENING, 'loss', 100)
    expect(answer.gain).toBe('Going from Loss 0% to Loss 20% barely changes how soon a crash is detected.')
    expect(answer.price).toBe('With Loss 20%, running nodes are presumed dead more often.')
    expect(answer.notes).toContain(en.race.notes.olderNews)
  })

  test('crowns no seed, and no side after too few runs', () => {
    expect(measure(OPENING, 'seed', 10).answer).toMatchObject({
      gain: expect.stringContaining('is chance'),
      price: null,
    })
    expect(measure(OPENING, 'exchange', 5).answer).toMatchObject({
      gain: expect.stringContaining('at least 6'),
      price: null,
    })
  })

  test('about chance shows its fastest and its slowest run', () => {
    const { results, answer } = measure(OPENING, 'seed', 30)
    const rounds = results.found.flatMap(({ values }) => values.allKnow)
    expect(answer.charts[0].bars.map(({ text }) => text)).toEqual(
      [Math.min(...rounds), Math.max(...rounds)].map(en.race.rounds),
    )
    expect(Math.min(...rounds)).toBeLessThan(Math.max(...rounds))
  })

  test('does not call a rumour fast that died out early', () => {
    const scenario = scenarioOf({ protocol: 'rumour', nodes: 64, params: { k: 1 } })
    const { answer } = measure(scenario, 'loss', 10)
    expect(answer.gain).toBe('No run has finished on either side.')
    expect(answer.charts.map(({ title }) => title)).toEqual([
      'Time until all have the update',
      'Rumours sent per node',
    ])
  })

  test('opens results that lack the traffic, and names no price', () => {
    const { results, raced } = measure(OPENING, 'exchange', 10)
    const found = results.found.map(({ values: { allKnow, halfKnow }, ...block }) => ({
      ...block,
      values: { allKnow, halfKnow },
    }))
    const progress = { text: '{}', plan: results.plan, found, state: 'done', done: 20, leftMs: null }
    for (const t of [en, zh]) {
      const markup = markupOf(<SweepResults progress={progress} registry={registry} raced={raced} />, t)
      expect(Object.keys(barsIn(markup))).toEqual([t.race.bars.titles.spread])
      expect(plain(markup)).toContain(measureIn(t).complete)
    }
  })

  test.each([
    ['three values', { measure: 'spreading', across: { name: 'nodes', values: [4, 8, 12] } }],
    ['another measure', { measure: 'calm', across: { name: 'nodes', values: [4, 8] } }],
    [
      'a setting along the axis',
      { measure: 'telling', scenario: { protocol: 'rumour' }, across: { name: 'k', values: [1, 2] } },
    ],
    [
      'a measure that does not apply',
      { measure: 'spreading', scenario: { protocol: 'swim' }, across: { name: 'nodes', values: [4, 8] } },
    ],
  ])('of %s is no race', (_, raw) => {
    expect(racedPlanOf(planOf(raw), registry, en)).toBeNull()
  })
})

describe('given each pair’s detection times', () => {
  const plan = planOf({
    measure: 'weighing',
    scenario: { protocol: 'timestamps', params: { roundMs: 250, ticksPerRound: 10, tFailMs: 2000 } },
    across: { name: 'nodes', values: [5] },
    lines: { name: 'loss', values: [0, 20] },
    trials: 30,
  })

  /** Each kind of pair is its count, and the two times in ticks of 25 ms. */
  function answersTo(kinds, t = en) {
    const pairs = kinds.flatMap(([count, ...times]) => Array(count).fill(times))
    const found = [0, 1].flatMap((cell) =>
      [0, 1, 2].map((block) => {
        const allDetected = pairs.slice(10 * block, 10 * block + 10).map((times) => times[cell])
        return { cell, block, values: { allDetected, falsePositives: allDetected.map(() => 0) } }
      }),
    )
    const results = { plan, found }
    const { gain, charts } = racedAnswerOf(results, racedPlanOf(plan, registry, t), registry, t)
    const [summary] = summarizeResults({ ...results, outcome: 'allDetected', centre: 'mean' }, t)
    return { gain: plain(gain), tally: plain(charts[0].tally), summary: plain(summary) }
  }

  test('a small difference in a few pairs is barely a change', () => {
    const pairs = [
      [22, 80, 80],
      [8, 80, 70],
    ]
    const { gain, tally, summary } = answersTo(pairs)
    expect(gain).toBe('Going from Loss 0% to Loss 20% barely changes how soon a crash is detected.')
    expect(tally).toBe('Sooner with Loss 20% in 8 of 30 pairs of runs (0 the other way, 22 equal).')
    expect(summary).toMatch(/^There is barely any difference\. With/)
    expect(answersTo(pairs, zh).gain).toMatch(/检测到宕机的耗时几乎不变。$/)
  })

  test.each([
    [
      'a large difference in a few pairs',
      [
        [22, 80, 80],
        [8, 80, 20],
      ],
      '0.4 s sooner',
    ],
    [
      'a small difference in most pairs',
      [
        [12, 80, 80],
        [18, 80, 78],
      ],
      '0.03 s sooner',
    ],
    [
      'a few runs that only one side finishes',
      [
        [22, 80, 80],
        [8, null, 80],
      ],
      'sooner',
    ],
  ])('%s is a win', (_, pairs, by) => {
    const { gain, summary } = answersTo(pairs)
    expect(gain).toBe(`With Loss 20%, a crash is detected ${by}.`)
    expect(summary).not.toContain('barely')
  })

  test.each([
    [
      [
        [15, 80, 70],
        [15, 80, 90],
      ],
      'Each side is ahead in 15 of 30 pairs of runs.',
    ],
    [
      [
        [4, 80, 70],
        [4, 80, 90],
        [22, 80, 80],
      ],
      'Each side is ahead in 4 of 30 pairs of runs (22 equal).',
    ],
  ])('a tie names no side', (pairs, sentence) => {
    const { gain, tally, summary } = answersTo(pairs)
    expect([gain, tally]).toEqual(['Neither is clearly faster.', sentence])
    expect(summary).toContain(`Detected by all: ${sentence} The mean`)
    expect(answersTo(pairs, zh).tally).toMatch(/^30 对运行中，两边各领先 \d+ 对/)
  })

  // Five pairs on one side have a probability of 1/16, and six have one of 1/32.
  test.each([
    [5, 'Neither has clearly more false positives.'],
    [6, 'With Loss 20%, running nodes are presumed dead more often.'],
  ])('false positives are a price only beyond chance: bursts in %i runs', (bursts, sentence) => {
    const found = [0, 1].map((cell) => {
      const falsePositives = Array.from({ length: 10 }, (_, run) => (cell === 1 && run < bursts ? 40 : 0))
      return { cell, block: 0, values: { allDetected: Array(10).fill(80), falsePositives } }
    })
    const { price } = racedAnswerOf({ plan, found }, racedPlanOf(plan, registry, en), registry, en)
    expect(plain(price)).toBe(sentence)
  })

  test('a lead of one pair is no tie', () => {
    expect(
      answersTo([
        [15, 80, 70],
        [14, 80, 90],
        [1, 80, 80],
      ]).tally,
    ).toMatch(/^Sooner with Loss 20% in 15 of 30/)
  })
})
