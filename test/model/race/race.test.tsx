/** A question starts a race, whose panel says what the two runs say alone. */
import { describe, expect, test } from 'vitest'
import { ComparisonPanel } from '../../../src/app/playground/comparison/comparison-panel.tsx'
import { withSetting } from '../../../src/app/playground/controls/changes.ts'
import { RunPanel } from '../../../src/app/playground/run-panel.tsx'
import { hasBeliefChart, TopicSection } from '../../../src/app/playground/topic-section.tsx'
import { simulate } from '../../../src/index.ts'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { readCrashChart, readRecentBeliefs } from '../../../src/model/crash-chart.ts'
import { faultsInForce } from '../../../src/model/faults-in-force.ts'
import { describeDetectionTime } from '../../../src/model/figures/detection.ts'
import { standingsOf } from '../../../src/model/race/answer.ts'
import { describeWorkings } from '../../../src/model/race/describe-workings.ts'
import { describePairing } from '../../../src/model/race/pairing.ts'
import { describeCost } from '../../../src/model/race/price.ts'
import { readRace } from '../../../src/model/race/race.ts'
import { compareWithScenario } from '../../../src/model/race/start-comparison.ts'
import { startRace } from '../../../src/model/race/start-race.ts'
import { proposalFor, suggestionsFor } from '../../../src/model/race/suggestions.ts'
import { formedTickOf } from '../../../src/session/commands/new-cluster.ts'
import { comparisonOf, msPerTick, NO_DIFFERENCE } from '../../../src/session/comparison/comparison.ts'
import { openComparisonRun } from '../../../src/session/comparison/comparison-run.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { followedIn } from '../../../src/session/topic/followed.ts'
import { ABSENT, isFailed, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { detectsFailures } from '../../../src/sim/core/protocol.ts'
import { WORKER_REGISTRY as registry } from '../../../src/sim/engine/browser-registry.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { frameAt } from '../../../src/sim/trace/derived.ts'
import { RunBeliefChart } from '../../../src/views/panel/crash-chart.tsx'
import { someOf } from '../../support/cases.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { markupOf, plain, textsIn } from '../../support/page-text/render.tsx'
import { pickProtocol } from '../../support/pick-protocol.ts'
import { hear, play, scenarioOf, traceOf } from '../../support/play.ts'
import { barsIn, showComparison } from '../../support/race.ts'
import { stubWidth } from '../../support/width.ts'

stubWidth(320)

const OPENING = defaultScenario(registry, 12)
const LAST_ROUND = 90
const KILL = { at: 100, kind: 'kill', node: 5 }

function panelOf(run, t = en) {
  const markup = markupOf(<ComparisonPanel run={run} />, t)
  const rows = [...markup.matchAll(/<tr><th scope="row".*?>(.*?)<\/th><td.*?>(.*?)<\/td><td.*?>(.*?)<\/td>/g)]
  return {
    text: plain(markup),
    question: textsIn(markup, /<h2>(.*?)<\/h2>/g)[0],
    answer: textsIn(markup, /<p class="comparison-answer".*?>(.*?)<\/p>/g)[0],
    names: textsIn(markup, /<dt>(.*?)<\/dt>/g).slice(0, 2),
    bars: barsIn(markup),
    rows: Object.fromEntries(rows.map(([, label, ...cells]) => [plain(label), cells.map(plain)])),
    buttons: textsIn(markup, /<button type="button">(.*?)<\/button>/g),
  }
}

async function ask(scenario, change, tick = 0) {
  const run = openLocalRun(scenario)
  await drawAt(run, tick)
  const shown = showComparison(run)
  await startRace(run, change.difference ? change : proposalFor(change, scenario, registry))
  return { run, ...shown }
}

/** Runs a scenario alone, and reads its figures off the frames, tick by tick, without the page's queries. */
function alone(scenario, rounds, update) {
  const { ticksPerRound, roundMs } = scenario.params
  const chunks = play(scenario, rounds)
  const trace = traceOf(scenario, chunks)
  const kill = scenario.actions.find(({ kind }) => kind === 'kill')
  const member = update?.member ?? kill?.node
  const isDetector = detectsFailures(DECLARATIONS.find(({ name }) => name === scenario.protocol))
  let [begun, finished, count, total] = [update ? null : kill?.at, null, 0, 0]
  for (let tick = update ? 0 : kill?.at; tick < rounds * ticksPerRound; tick++) {
    const { nodes, up, beliefs, stamps } = frameAt(trace, tick + 1)
    const beliefOf = (node) => beliefs[node * nodes + member]
    const holds = (node) =>
      stamps[node * nodes + member] !== ABSENT && stamps[node * nodes + member] >= update.stamp
    const running = [...up.keys()].filter(
      (node) => up[node] && (update || !isDetector || beliefOf(node) !== UNKNOWN),
    )
    const isDone = update
      ? holds
      : (node) => (isDetector ? isFailed(beliefOf(node)) : beliefOf(node) === UNKNOWN)
    ;[count, total] = [running.filter(isDone).length, running.length]
    if (count > 0) begun ??= tick
    if (count === total) finished ??= tick
    else if (!update && !isDetector) finished = null
  }
  const roundOf = (tick) => Math.floor(tick / ticksPerRound)
  // Traffic is that of the last 12 rounds before the race, without those in which the cluster was forming.
  const lastRound = roundOf(begun ?? rounds * ticksPerRound)
  const firstRound = Math.min(
    lastRound - 1,
    Math.max(lastRound - 12, roundOf(formedTickOf(scenario, registry))),
  )
  const sent = { messages: 0, bytes: 0, rumours: 0 }
  const kinds = DECLARATIONS.find(({ name }) => name === scenario.protocol).messageKinds
  hear(chunks, {
    send(tick, _from, _seq, _to, _due, kind, bytes) {
      if (kinds[kind].name === 'rumour') sent.rumours++
      if (roundOf(tick) < firstRound || roundOf(tick) >= lastRound) return
      sent.messages++
      sent.bytes += bytes
    },
  })
  const nodeSeconds = (scenario.nodes * (lastRound - firstRound) * roundMs) / 1000
  const took = update
    ? roundOf(finished) - roundOf(begun) + 1
    : Math.floor((finished - begun) * msPerTick(scenario))
  const time = plain(update ? en.race.rounds(took) : en.format.roughly(took))
  return {
    messages: lastRound > 0 ? sent.messages / nodeSeconds : null,
    bytes: lastRound > 0 ? sent.bytes / nodeSeconds : null,
    rumours: sent.rumours / scenario.nodes,
    falsePositives: isDetector ? simulate(scenario, { rounds }).falsePositives : null,
    finishedRound: finished === null ? null : roundOf(finished) + 1,
    took: finished === null ? Number.POSITIVE_INFINITY : took,
    time: finished === null ? null : time,
  }
}

const PRICES = {
  'False positives': 'falsePositives',
  'Messages per node and second': 'messages',
  'Bytes per node and second': 'bytes',
  'Rumours sent per node': 'rumours',
}

/** Checks the bars, the table and the answer at the cursor, and returns both runs' own figures. */
function expectAgreement(run, otherRun) {
  const round = run.frame.tick / run.trace.ticksPerRound
  const scenarios = [run, otherRun].map(({ store }) => store.get().scenario)
  const both = scenarios.map((scenario) => alone(scenario, round, followedIn(run)))
  const { answer, names, bars, rows } = panelOf(run)
  expect(panelOf(run, zh).text).not.toMatch(/undefined|NaN|null/)

  const titles = Object.keys(bars)
  const priceTitle = titles.at(-1).replace(` in ${round} rounds`, '')
  expect(rows[priceTitle], 'the price is given once').toBeUndefined()
  const figures = { ...rows, [priceTitle]: bars[titles.at(-1)] }
  for (const [title, key] of Object.entries(PRICES)) {
    const isKnown =
      both.some((own) => own[key] !== null) && (key !== 'rumours' || run.protocol.name === 'rumour')
    expect(figures[title], title).toEqual(isKnown ? both.map((own) => describeCost(own[key], en)) : undefined)
  }
  if (titles.length === 1) return null
  expect(titles).toHaveLength(2)
  both.forEach(({ time }, side) => {
    expect(time === null ? ['not yet', 'never'] : [time]).toContain(bars[titles[0]][side])
  })
  if (followedIn(run)) expect(answer + titles).not.toMatch(/false positive|presumed/i)

  const first = both[0].took <= both[1].took ? 0 : 1
  if (both[first].time === null) expect(answer).toMatch(/Neither run has|^No winner/)
  else if (both[0].time === both[1].time) expect(answer).toMatch(/^It is a tie\./)
  else expect(answer).toMatch(new RegExp(`^With ${names[first]}( and these timeouts)?, [^.]* sooner\\.`))
  if (both[first].time === null) return both

  if (answer.endsWith('died out.')) {
    expect(run.protocol.name).toBe('rumour')
    return both
  }
  const price = PRICES[priceTitle]
  const costlierSide = both[0][price] > both[1][price] ? 0 : 1
  const differs =
    both[costlierSide][price] > (price === 'falsePositives' ? 1 : 1.25) * both[1 - costlierSide][price]
  const payer =
    costlierSide === first && both[0].time !== both[1].time ? 'But' : `With ${names[costlierSide]},`
  if (differs) expect(answer).toMatch(new RegExp(`\\. ${payer} (running nodes|a node sends|the rumour)`))
  else expect(answer).toMatch(/\. (Neither has|The risk is|Their traffic is similar)/)
  return both
}

const CASES = [OPENING, ...DECLARATIONS.map(({ name }) => scenarioOf({ protocol: name, nodes: 12 }))].flatMap(
  (scenario) =>
    suggestionsFor(scenario, registry).map((suggestion) => [
      scenario.protocol,
      suggestion.kind,
      scenario,
      suggestion,
    ]),
)

test.each(someOf(CASES, 3))(
  '%s, %s: the panel agrees with the two runs alone',
  async (_protocol, _kind, scenario, suggestion) => {
    const start = 5 * scenario.params.ticksPerRound
    const { run, manager, playOut } = await ask(scenario, suggestion, start)
    const otherRun = await playOut(LAST_ROUND)
    const roundNow = () => run.frame.tick / run.trace.ticksPerRound
    const atPause = expectAgreement(run, otherRun)
    expect(atPause === null, 'only node tables have nothing to race for').toBe(
      run.protocol.holds.kind === 'table',
    )

    if (atPause === null) expect([run.frame.tick, run.store.get().scenario]).toEqual([start, scenario])
    else {
      const finishedRounds = (both) => both.flatMap(({ finishedRound }) => finishedRound ?? [])
      // A rumour may die out instead.
      if (scenario.protocol !== 'rumour')
        expect(roundNow()).toBe(Math.min(...finishedRounds(atPause), LAST_ROUND))
      if (panelOf(run).buttons[0] === 'Run until both finish') manager.playUntilBothFinish()
      await playOut(LAST_ROUND)
      const rounds = finishedRounds(expectAgreement(run, otherRun))
      if (scenario.protocol === 'rumour') expect(panelOf(run).answer).not.toContain('Its price is known')
      else if (rounds.length === 2) expect(roundNow()).toBe(Math.max(...rounds))
    }

    await run.undo()
    await playOut()
    expect(run.store.get()).toMatchObject({ scenario, history: [] })
    expect(run.viewState.get()).toMatchObject({ twin: null, followed: null, view: 'graph' })
    expect(run.frame.tick).toBe(start)
  },
)

describe('the answer', () => {
  test('gives the price beside the gain, and says why a timeout fires early', async () => {
    const { run, playOut } = await ask(OPENING, { name: 'tFailMs', value: 1000 })
    const otherRun = await playOut()
    const [, { falsePositives }] = expectAgreement(run, otherRun)
    const { question, answer, names, bars, text } = panelOf(run)
    expect([question, names]).toEqual(['What does a shorter timeout change?', ['Timeout 2 s', 'Timeout 1 s']])
    expect(answer).toBe(
      'With Timeout 1 s, a crash is detected sooner. But running nodes are presumed dead more often.',
    )
    expect(bars).toEqual({
      'Time until all detect the crash': ['not yet', '0.8 s'],
      'False positives in 10 rounds': ['0', String(falsePositives)],
    })
    expect(text).toContain('A timeout counts from the last timestamp')
    expect(text, 'nobody suspects first').not.toContain('What the others believe')
  })

  test('says in one sentence that more bytes come in fewer messages', async () => {
    const push = scenarioOf({ ...OPENING, params: { ...OPENING.params, exchange: 'push', tFailMs: 4000 } })
    const { run, playOut } = await ask(push, { name: 'protocol', value: 'swim' })
    expectAgreement(run, await playOut())
    const { answer, text } = panelOf(run)
    expect(answer).toMatch(/a node sends 3\.2 times as many bytes, although in fewer messages\.$/)
    expect(text).toContain('SWIM starts with all members known')
    expect(text).toContain('What the others believe')
  })

  test('admits joins in the traffic before a crash that came too early', async () => {
    const early = scenarioOf({ ...OPENING, actions: [{ ...KILL, at: 50 }] })
    const { run, playOut } = await ask(early, { name: 'protocol', value: 'heartbeats' }, 60)
    expectAgreement(run, await playOut())
    expect(panelOf(run).text).toContain('may include the joins')
  })

  test('says so when the slider has made the two runs equal', async () => {
    const { run, playOut } = await ask(OPENING, { name: 'tFailMs', value: 1000 })
    await playOut()
    await run.rerun((base) => withSetting(base, 'tFailMs', 1000, registry))
    await playOut()
    expect(panelOf(run).answer).toBe('The two runs now have the same settings.')
  })

  test('does not let a small cluster’s short run make a shorter timeout look free', async () => {
    const { run, playOut } = await ask(defaultScenario(registry, 5), { name: 'tFailMs', value: 1000 })
    await playOut()
    expect(panelOf(run).answer).toMatch(
      /sooner\. The risk is false positives, which can be too rare for one run to show\.$/,
    )
  })

  test('names a tie', async () => {
    const { run, playOut } = await ask(OPENING, { name: 'tCleanupMs', value: 9000 })
    expectAgreement(run, await playOut())
    expect(panelOf(run).answer).toMatch(/^It is a tie\. Neither has presumed a running node dead\.$/)
    expect(panelOf(run).buttons[0]).toBe('Watch it again')
  })

  test('gives no time for a run that never finishes', async () => {
    const run = openLocalRun(scenarioOf({ nodes: 6 }))
    await drawAt(run, 200)
    run.viewState.dispatch({ type: 'follow', update: { member: 0, stamp: 5001, next: true } })
    const { manager, playOut } = showComparison(run)
    await run.compare(
      comparisonOf({ ...NO_DIFFERENCE, also: [{ at: 200, kind: 'partition', members: '0-2' }] }),
    )
    run.player.play()
    const otherRun = await playOut()
    manager.playUntilBothFinish()
    await playOut(38)
    expect(run.frame.tick).toBe(380)
    expectAgreement(run, otherRun)
    expect(panelOf(run).bars['Time until all have the update'][1]).toBe('not yet')
    expect(panelOf(run).buttons).toEqual(['Run until both finish', 'Another question'])
  })

  test('has no winner once a rumour has died out in both runs, and playback stops', async () => {
    const scenario = scenarioOf({ protocol: 'rumour', nodes: 64, params: { k: 1 } })
    const { run, manager, playOut } = await ask(scenario, { name: 'loss', value: 20 })
    manager.playUntilBothFinish()
    const both = expectAgreement(run, await playOut())
    expect(both.map(({ time }) => time)).toEqual([null, null])
    expect(panelOf(run).answer).toMatch(/^No winner: in both runs, the rumour died out/)
  })

  test('has no winner if the node restarts first', async () => {
    const { run, playOut } = await ask(OPENING, { name: 'tFailMs', value: 3000 })
    run.player.pause()
    await run.act({ kind: 'restart', node: 3, at: run.wantedTick + 20 })
    run.player.play()
    await playOut()
    expect(panelOf(run).answer).toMatch(/^No winner: n3 restarted before either run had finished\./)
  })

  test('does not call a run fast that had given the node up before it crashed', async () => {
    const actions = [
      { at: 60, kind: 'freeze', node: 5 },
      { ...KILL, at: 110 },
    ]
    const { run, playOut } = await ask(scenarioOf({ ...OPENING, actions }), { name: 'tFailMs', value: 1000 })
    await playOut()
    expect(panelOf(run).answer).toMatch(
      /^No winner: with Timeout 1 s, all had presumed n5 dead before it crashed\./,
    )
  })
})

describe('a node that is presumed dead before it crashes', () => {
  const cluster = (actions) =>
    scenarioOf({ ...OPENING, params: { ...OPENING.params, tFailMs: 2000 }, actions })
  const withTimeout = (tFailMs, actions) =>
    scenarioOf(withSetting(cluster(actions), 'tFailMs', tFailMs, registry))
  const SHORTER = { name: 'tFailMs', value: 1000 }

  async function raceToTheEnd(scenario, change, tick = 0) {
    const { run, manager, playOut } = await ask(scenario, change, tick)
    await playOut(LAST_ROUND)
    if (panelOf(run).buttons[0] === 'Run until both finish') manager.playUntilBothFinish()
    const otherRun = await playOut(LAST_ROUND)
    const race = readRace(run, otherRun)
    return { run, race, headStarts: race.results.map(({ detection }) => detection.headStart) }
  }

  describe.each([
    [2000, 1000],
    [1000, 2000],
  ])('with a timeout of %i ms against %i', (own, other) => {
    const shorter = own < other ? 0 : 1
    const raceWith = (actions) => raceToTheEnd(withTimeout(own, actions), { name: 'tFailMs', value: other })

    test('gives no winner if the other timeouts had nearly run out', async () => {
      const { run, race, headStarts } = await raceWith([
        { at: 380, kind: 'loss', percent: 100, from: '', to: '1' },
        { at: 400, kind: 'partition', members: '5' },
        { ...KILL, at: 425 },
      ])
      expect(headStarts[shorter]).toBe('partlyStale')
      expect(panelOf(run).answer).toMatch(
        /^No winner: with Timeout 1 s, some nodes had presumed n5 dead before it crashed\./,
      )
      expect(panelOf(run, zh).answer).toMatch(/^没有胜负.*n5 宕机之前就已被部分节点判定失效/)
      expect(standingsOf(race, en).map(({ text }) => text)).toEqual(
        race.results.map(({ detection }) =>
          en.race.standing.finished(describeDetectionTime(detection.ms, en)),
        ),
      )
    })

    test('keeps its winner if the other nodes still had to wait', async () => {
      const { run, race } = await raceWith([
        { at: 400, kind: 'loss', percent: 100, from: '', to: '1' },
        { ...KILL, at: 460 },
      ])
      expect(race.results[shorter].detection.firstMs, 'a verdict from before the crash').toBe(0)
      expect(panelOf(run).answer).toMatch(/^With Timeout 1 s, a crash is detected sooner\./)
    })

    test('is a fair race once all have taken that back', async () => {
      const { run } = await raceWith([
        { at: 200, kind: 'partition', members: '5', forTicks: 60 },
        { ...KILL, at: 400 },
      ])
      expect(panelOf(run).answer).toMatch(/^With Timeout 1 s, a crash is detected sooner\./)
    })
  })

  test.each([
    ['swim', 'timestamps'],
    ['timestamps', 'swim'],
  ])('gives no winner if some of SWIM’s nodes had the verdict, asked from %s', async (own, other) => {
    const run = openLocalRun(OPENING)
    await pickProtocol(run, own)
    const { difference, rerun } = proposalFor(
      { name: 'protocol', value: other },
      run.store.get().scenario,
      registry,
    )
    const actions = [
      { at: 400, kind: 'partition', members: '0-5' },
      { ...KILL, at: 1000 },
    ]
    const raced = await raceToTheEnd(scenarioOf({ ...rerun, actions }), { difference, rerun: null })
    expect(raced.headStarts[own === 'swim' ? 0 : 1]).toBe('partlyGivenUp')
    expect(panelOf(raced.run).answer).toMatch(/^No winner: with SWIM, some nodes had presumed n5 dead/)
  })

  test('is passed over if the page has another to kill', async () => {
    const muted = cluster([{ at: 200, kind: 'loss', percent: 100, from: '3', to: '' }])
    const { run } = await ask(muted, SHORTER, 400)
    expect(run.store.get().wantedScenario.actions.at(-1)).toMatchObject({ kind: 'kill', node: 4 })
  })

  test('is killed if the page has no other', async () => {
    const { run } = await ask(cluster([{ at: 200, kind: 'partition', members: '0-5' }]), SHORTER, 400)
    expect(run.store.get().wantedScenario.actions.at(-1)).toMatchObject({ kind: 'kill', node: 3 })
  })
})

describe('a question', () => {
  test.each([50, 300])('asked at tick %i replays the run’s own crash', async (tick) => {
    const scenario = scenarioOf({ ...OPENING, actions: [KILL] })
    const { run } = await ask(scenario, { name: 'tFailMs', value: 1000 }, tick)
    expect(run.store.get().scenario).toBe(scenario)
    expect(run.player.store.get()).toMatchObject({ cursorTick: KILL.at + 1, playing: true })
  })

  test.each([300, 20])('asked at tick %i replays the update that is followed', async (tick) => {
    const run = openLocalRun(OPENING)
    const update = { member: 4, stamp: 2500 }
    await drawAt(run, 300)
    run.viewState.dispatch({ type: 'follow', update })
    await drawAt(run, tick)
    showComparison(run)
    await startRace(run, proposalFor({ name: 'fanout', value: 2 }, OPENING, registry))
    expect([run.wantedTick, followedIn(run)]).toEqual([100, update])
  })

  test('about a fault starts nothing, and cannot be measured', async () => {
    const scenario = scenarioOf({ ...OPENING, actions: [KILL] })
    const fault = suggestionsFor(scenario, registry).find(({ kind }) => kind === 'fault')
    const { run, playOut } = await ask(scenario, fault, 200)
    await playOut()
    expect([run.frame.tick, run.store.get().scenario]).toEqual([200, scenario])
    const { names, rows, buttons } = panelOf(run)
    expect([names, rows['Detected n5']]).toEqual([
      ['With “Kill n5”', 'Without “Kill n5”'],
      ['all, in 1.8 s', '–'],
    ])
    expect(buttons).toEqual(['Another question'])
  })

  test('gives both runs the network that SWIM needs, and says so', async () => {
    const { run, playOut } = await ask(OPENING, { name: 'protocol', value: 'swim' })
    const latencies = [run, await playOut()].map(({ store }) => store.get().scenario.params.latencyMaxTicks)
    expect(latencies).toEqual([2, 2])
    expect(panelOf(run).text).toContain(
      'SWIM needs a faster network, so both runs get a latency of 13 ms to 25 ms.',
    )
  })

  test('about another protocol starts over, unless that would put its crash before the user’s fault', async () => {
    const killedMsWith = async (actions) => {
      const { run } = await ask(scenarioOf({ ...OPENING, actions }), { name: 'protocol', value: 'swim' }, 400)
      const scenario = run.store.get().wantedScenario
      return scenario.actions.find(({ kind }) => kind === 'kill').at * msPerTick(scenario)
    }
    // The question is asked at 10 s.
    expect(await killedMsWith([{ at: 380, kind: 'loss', percent: 5 }])).toBe(10_000)
    expect(await killedMsWith([])).toBeLessThan(9500)
  })

  test('is watched again without another undo step, and Redo repeats its setup', async () => {
    const proposal = proposalFor({ name: 'fanout', value: 2 }, OPENING, registry)
    const { run, playOut } = await ask(OPENING, proposal)
    await playOut()
    const [tick, { answer }] = [run.frame.tick, panelOf(run)]
    await startRace(run, proposal)
    await playOut()
    expect([run.frame.tick, panelOf(run).answer, run.store.get().history.length]).toEqual([tick, answer, 1])
    await run.undo()
    await run.redo()
    await playOut()
    expect(panelOf(run).answer).toBe(answer)
  })
})

test('as many messages, but far more bytes, are a price', async () => {
  const pull = scenarioOf({ ...OPENING, params: { ...OPENING.params, exchange: 'pull' } })
  const { run, playOut } = await ask(pull, { name: 'exchange', value: 'push-pull' })
  expectAgreement(run, await playOut())
  expect(panelOf(run).answer).toMatch(/But a node sends 1\.9 times as many bytes\.$/)
})

test('runs are not named after a loss that the slider has added to', async () => {
  const scenario = scenarioOf({ ...OPENING, actions: [{ at: 30, kind: 'loss', percent: 50 }] })
  const { run, playOut } = await ask(scenario, { name: 'loss', value: 20 }, 60)
  await playOut()
  expect(panelOf(run).names).toEqual(['Base loss 0%', 'Base loss 20%'])
  const pairing = describePairing(run, run.viewState.get().twin, en)
  expect(describeWorkings(pairing, 'detect', registry, en)).toEqual([
    '0% loss, and the loss that you added',
    '20% loss, and the loss that you added',
  ])
})

test('a race that waits for a paused node says so', async () => {
  const scenario = scenarioOf({ ...OPENING, actions: [{ at: 50, kind: 'freeze', node: 5 }] })
  const { run, playOut } = await ask(scenario, { name: 'fanout', value: 2 }, 60)
  await playOut(32)
  expect(panelOf(run).bars['Time until all have the update']).toEqual(['not yet', 'not yet'])
  expect(panelOf(run).text).toContain('A paused node cannot get the update')
})

test('a later restart changes an update’s time neither in the race nor in a single run’s panel', async () => {
  const actions = [KILL, { at: 300, kind: 'restart', node: 5 }]
  const { run, playOut } = await ask(scenarioOf({ ...OPENING, actions }), { name: 'seed', value: 8 }, 120)
  await playOut()
  await run.player.seek(400)
  await playOut()
  const [counts] = textsIn(markupOf(<TopicSection run={run} />, en), /<p class="counts">(.*?)<\/p>/g)
  expect(counts).toMatch(/→ 11$/)
  expect(panelOf(run).bars['Time until all have the update'][0]).toBe(
    `${counts.split('→').length - 1} rounds`,
  )
})

test('after a rewind, playback pauses for each crash again, even at the top speed', async () => {
  const actions = [KILL, { at: 300, kind: 'restart', node: 5 }, { ...KILL, at: 500 }]
  const { run, playOut } = await ask(scenarioOf({ ...OPENING, actions }), { name: 'tFailMs', value: 1000 })
  for (const tick of [700, 0]) {
    await run.player.seek(tick)
    await playOut()
  }
  const pauses = []
  while (pauses.length < 4) {
    run.player.play()
    await playOut(100)
    pauses.push(run.frame.tick)
  }
  expect(pauses).toEqual([140, 180, 540, 580])
})

test.each([
  ['restarts after it is detected', [KILL, { at: 400, kind: 'restart', node: 5 }], [5]],
  ['restarts at once', [KILL, { at: 105, kind: 'restart', node: 5 }], [5, 3]],
  ['nobody knew', [{ ...KILL, at: 0 }], [5, 3]],
])('beside a node that %s, the nodes killed are %j', async (_, actions, killed) => {
  const { run } = await ask(scenarioOf({ ...OPENING, actions }), { name: 'tFailMs', value: 1000 }, 120)
  const kills = run.store.get().scenario.actions.filter(({ kind }) => kind === 'kill')
  expect(kills.map(({ node }) => node)).toEqual(killed)
})

test('Watch it again adds no fault, even if the race had no winner', async () => {
  const proposal = proposalFor({ name: 'tFailMs', value: 3000 }, OPENING, registry)
  const { run, playOut } = await ask(OPENING, proposal)
  await run.act({ kind: 'restart', node: 3, at: run.wantedTick + 20 })
  await playOut()
  const { scenario } = run.store.get()
  await startRace(run, proposal, 'detect')
  expect([run.store.get().scenario, run.wantedTick]).toEqual([scenario, scenario.actions[0].at + 1])
})

test.each(['break', 'playback'])('a page that hides %s gets no fault from a question', async (part) => {
  const run = openLocalRun(OPENING, { viewState: { view: 'graph', hide: [part] } })
  const { playOut } = showComparison(run)
  await startRace(run, proposalFor({ name: 'tFailMs', value: 1000 }, OPENING, registry))
  await playOut()
  expect([run.store.get().scenario, run.frame.tick]).toEqual([OPENING, 0])
  expect(panelOf(run).buttons).not.toContain('Race to detect a crash')
})

test('the chooser stays open if it is asked for while the race is still being set up', async () => {
  const proposal = proposalFor({ name: 'tFailMs', value: 1000 }, OPENING, registry)
  const run = openLocalRun(OPENING)
  const { manager, poll } = showComparison(run)
  const { setUpRace } = run
  run.setUpRace = async (setup) => {
    const result = await setUpRace(setup)
    poll()
    expect(manager.store.get().otherRun).not.toBeNull()
    manager.showChooser()
    return result
  }
  await startRace(run, proposal)
  expect([manager.store.get().isChoosing, run.player.store.get().playing]).toEqual([true, false])
  await startRace(run, proposal)
  expect([manager.store.get().isChoosing, run.player.store.get().playing]).toEqual([false, true])
})

test('an invalid comparison leaves the single run’s panel', async () => {
  const { run } = await ask(OPENING, { name: 'latencyMinTicks', value: 9 })
  expect(run.viewState.get().twin).not.toBeNull()
  expect(plain(markupOf(<RunPanel run={run} />, en))).toContain(en.clusterStatus.heading)
})

test('a program’s comparison starts nothing, and its playback does not pause', async () => {
  const run = openLocalRun(scenarioOf({ ...OPENING, actions: [KILL] }))
  const { scenario } = run.store.get()
  const { playOut } = showComparison(run)
  await compareWithScenario(run, { ...scenario, params: { ...scenario.params, tFailMs: 1000 } })
  await playOut()
  expect([run.frame.tick, run.store.get().scenario]).toEqual([0, scenario])
  run.player.playThrough()
  await playOut(40)
  expect(run.frame.tick).toBe(400)
})

test('playback goes on after the view is left while the comparison run is being recomputed', async () => {
  const { run, manager, playOut, poll, remount } = await ask(OPENING, { name: 'tFailMs', value: 1000 })
  await playOut()
  // A run whose workers are terminated never answers.
  openComparisonRun.mock.results.at(-1).value.switchScenario = () => new Promise(() => {})
  await run.act({ kind: 'kill', node: 7 })
  poll()
  expect(manager.isUpdating).toBe(true)
  remount()
  run.player.playThrough()
  await playOut(40)
  expect(run.frame.tick).toBe(400)
})

test.each([0, 1])('a fault that only run %i has is ended there alone, even with Break both', async (side) => {
  const cut = { at: 20, kind: 'partition', members: '0-2' }
  const run = openLocalRun(scenarioOf({ nodes: 6, actions: side === 0 ? [KILL, cut] : [] }))
  await drawAt(run, 120)
  const { playOut } = showComparison(run)
  const { actions } = run.store.get().scenario
  await run.compare(comparisonOf({ changes: [], without: actions, also: side === 1 ? [cut, KILL] : [] }))
  for (let left = 2; left > 0; left--) {
    const runs = [run, await playOut()]
    const faults = faultsInForce(runs[side], en, runs[side].alone)
    expect(faults).toHaveLength(left)
    await faults[0].end()
  }
  const runs = [run, await playOut()]
  expect(faultsInForce(runs[side], en)).toEqual([])
  expect(runs[1 - side].store.get().scenario.actions).toEqual([])
  expect(run.viewState.get().twin.both).toBe(true)
})

test.each([0, 5])(
  'a fault leaves the compared loss as it is, beside a loss of %i percent',
  async (percent) => {
    const scenario = scenarioOf({ nodes: 6, actions: percent ? [{ at: 0, kind: 'loss', percent }] : [] })
    const { run, playOut } = await ask(scenario, { name: 'loss', value: 20 })
    await run.inject({ kind: 'freeze', node: 1 })
    const otherRun = await playOut(20)
    expect(panelOf(run).question).toBe('What changes if messages are lost?')
    await otherRun.alone.inject({ kind: 'thaw', node: 1 })
    const { actions } = (await playOut()).store.get().scenario
    expect(actions.map(({ kind, percent }) => percent ?? kind)).toEqual([20, 'kill', 'freeze', 'thaw'])
  },
)

test.each([
  ['swim', true],
  ['timestamps', false],
])('a single run of %s has the chart of beliefs: %s', async (protocol, hasChart) => {
  const run = openLocalRun(scenarioOf({ protocol, nodes: 6, actions: [{ ...KILL, at: 200 }] }))
  await drawAt(run, 500)
  const summary =
    'What the others believe about n5. 0 believe it is alive, 0 suspect it, and 5 presume it dead'
  expect(hasBeliefChart(run, en)).toBe(hasChart)
  expect(markupOf(<TopicSection run={run} />, en).includes('age-chart')).toBe(!hasChart)
  expect(markupOf(<RunBeliefChart run={run} node={5} />, en)).toContain(summary)
})

test('after a restart, the chart of beliefs ends in the present', async () => {
  const actions = [
    { ...KILL, at: 200 },
    { at: 900, kind: 'restart', node: 5 },
  ]
  const run = openLocalRun(scenarioOf({ protocol: 'swim', nodes: 6, actions }))
  await drawAt(run, 1200)
  expect(markupOf(<RunBeliefChart run={run} node={5} />, en)).toContain('5 believe it is alive, 0 suspect it')
})

test('a suspected member has the chart of beliefs, with a scale and no count of false positives', async () => {
  const actions = [{ at: 0, kind: 'loss', percent: 25 }]
  const run = openLocalRun(
    scenarioOf({ protocol: 'swim', nodes: 12, seed: 3, params: { roundMs: 250 }, actions }),
  )
  await drawAt(run, 600)
  expect(hasBeliefChart(run, en)).toBe(true)
  const markup = markupOf(<RunBeliefChart run={run} node={1} />, en)
  expect(markup).toContain('1 believe it is alive, 10 suspect it, and 0 presume it dead')
  expect(markup).toMatch(/>11<.*>0</)
  expect(markup).not.toContain('mistakes')
})

test('a belief is named inside its area, or above the chart until it fits', async () => {
  const run = openLocalRun(scenarioOf({ protocol: 'swim', nodes: 12, actions: [{ ...KILL, at: 200 }] }))
  const places = new Set()
  for (let tick = 200; tick <= 600; tick += 10) {
    await drawAt(run, tick)
    const markup = markupOf(<RunBeliefChart run={run} node={5} />, en)
    const {
      endMs,
      spanMs,
      bands: [{ beliefs }],
    } = readCrashChart([run], 'detect', 5) ?? readRecentBeliefs(run, 5)
    const [left, width] = markup
      .match(/class="frame" x="([\d.]+)" width="([\d.]+)"/)
      .slice(1)
      .map(Number)
    const names = [...markup.matchAll(/class="belief (\w+)" x="([\d.]+)"[^>]*>(\w+)</g)]
    for (const belief of ['alive', 'suspect', 'dead'])
      if (beliefs.at(-1)[belief] > 0) expect(names.map(([, , , name]) => name)).toContain(belief)
    for (const [, place, x, name] of names) {
      places.add(`${name} ${place === 'above' ? 'above' : 'inside'}`)
      if (place !== 'above')
        expect(Number(x), 'not in the future').toBeLessThan(left + (width * endMs) / spanMs)
    }
  }
  expect([...places]).toEqual(
    expect.arrayContaining(['suspect above', 'suspect inside', 'dead above', 'dead inside']),
  )
})

test.each(
  someOf(
    CASES.filter(([, kind]) => kind !== 'seed'),
    10,
  ),
)(
  '%s, %s: the lines under the names say how the runs differ',
  (_protocol, _kind, scenario, { difference, rerun }) => {
    for (const t of [en, zh]) {
      const pairing = describePairing(openLocalRun(rerun ?? scenario), difference, t)
      const lines = describeWorkings(pairing, pairing.question.goal, registry, t)
      expect(lines[0]).not.toBe(lines[1])
      expect(lines.join()).not.toMatch(/undefined|NaN/)
    }
  },
)
