/** A large cluster's figures are those of the traced run, or true bounds that say so. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { en as t } from '../../../src/locales/en.ts'
import { readSampledCluster } from '../../../src/model/sampled/cluster.ts'
import { detectionIn } from '../../../src/model/sampled/status.ts'
import { tradeOffOf } from '../../../src/model/trade-off.ts'
import { LIVE } from '../../../src/sim/core/members/belief.ts'
import { detectsFailures } from '../../../src/sim/core/protocol.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { createLocalEngine } from '../../../src/sim/engine/traced/local-engine.ts'
import { runLargeCluster } from '../../../src/sim/engine/workers/large-cluster/cluster-thread.ts'
import { countGivenUp, detectionCountsOf, isDetectedByAll } from '../../../src/sim/trace/queries/detection.ts'
import { outagesAt } from '../../../src/sim/trace/queries/outages.ts'
import { falsePositivesAbout, verdictsAbout } from '../../../src/sim/trace/queries/verdicts.ts'
import { slowShare, slowTest, TIMEOUT_MS } from '../../support/cases.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { FIGURES } from '../../support/page-text/failures.tsx'
import { plain } from '../../support/page-text/render.tsx'
import { scenarioOf } from '../../support/play.ts'

const MEMBER = 3
const act = (kind, at, node = MEMBER) => ({ at, kind, node })

/** Runs the large cluster's worker on this thread. */
function startWorkers() {
  const thread = {}
  runLargeCluster(thread)
  const run = (data) =>
    new Promise((resolve) => {
      thread.postMessage = resolve
      thread.onmessage({ data })
    })
  return { run, dispose() {} }
}

const openSampled = (raw) =>
  openLocalRun(scenarioOf({ seed: 7, ...raw }), {
    registry: { ...WORKER_REGISTRY, maximumNodes: 4 },
    startWorkers,
    device: { cores: 1, isPhone: false, workers: 1 },
    viewState: { view: 'graph', focus: MEMBER },
  })

async function pageAt(run, tick) {
  await drawAt(run, tick)
  const cluster = readSampledCluster(run, t)
  return {
    figures: FIGURES.says(run, t).join(' | '),
    caption: plain(cluster.caption().text),
    status: cluster.overview.status().join(' '),
  }
}

test('the caption follows the same rules as that of a trace', async () => {
  const run = openSampled({ nodes: 12, actions: [act('kill', 100)] })
  const rules = []
  for (const tick of [90, 110]) {
    await drawAt(run, tick)
    rules.push(readSampledCluster(run, t).caption().rule)
  }
  expect(rules).toEqual(['member-listed', 'member-failed'])
})

slowTest('at 257 nodes, false positives still add up, also across a change of the focus', async () => {
  const run = openSampled({ nodes: 257, params: { exchange: 'push-pull', tFailMs: 1750 } })
  const { figures } = await pageAt(run, 190)
  const { givenUp } = tradeOffOf(run).falsePositives
  // The traced run has 230 about n3.
  expect(givenUp).toBeGreaterThan(20)
  expect(givenUp).toBeLessThanOrEqual(230)
  expect(figures).toContain(
    `False positives so far | at least ${givenUp} | times that any node presumed any live member dead | Counted once a round, and only about n3.`,
  )
  run.viewState.dispatch({ type: 'highlight', member: 9 })
  expect((await pageAt(run, 220)).figures).toContain('only about one member at a time')
  expect(tradeOffOf(run).falsePositives.givenUp).toBeGreaterThanOrEqual(givenUp)
})

slowTest('260 nodes first detect a crash in the round that the command reports', async () => {
  const run = openSampled({
    protocol: 'heartbeats',
    nodes: 260,
    seed: 3,
    params: { tFailMs: 4000 },
    actions: [act('kill', 255, 9)],
  })
  run.viewState.dispatch({ type: 'highlight', member: 9 })
  expect((await pageAt(run, 440)).status).toContain('first, in round 41.')
})

slowTest('a verdict just before the kill, in the same round, is a false positive', async () => {
  const run = openSampled({
    nodes: 260,
    seed: 3,
    params: { exchange: 'push-pull', tFailMs: 1750 },
    actions: [act('kill', 155, 9)],
  })
  run.viewState.dispatch({ type: 'highlight', member: 9 })
  const { status } = await pageAt(run, 250)
  const engine = createLocalEngine({
    scenario: run.schedule.scenario,
    registry: WORKER_REGISTRY,
    records: false,
  })
  engine.run(155)
  const mistaken = engine.hosts.flatMap((host, node) => (host.members().beliefs[9] === LIVE ? [] : node))
  expect(mistaken).toContain(169)
  expect(status).toContain(`${mistaken.length} had presumed it dead before it failed: `)
  expect(status).toMatch(/false positives?\. .* detected the failure/)
  expect(status).not.toContain('n169')
})

slowTest.each([
  { params: { tFailMs: 750 } },
  { protocol: 'heartbeats', params: { tFailMs: 4000 } },
  { protocol: 'swim' },
])('the first detection and the earlier verdicts are those of the trace: %j', async (raw) => {
  for (const at of [150, 155, 159]) {
    const scenario = { ...raw, nodes: 12, seed: 7, actions: [act('kill', at)] }
    const [sampled, traced] = [openSampled(scenario), openLocalRun(scenarioOf(scenario))]
    await Promise.all([drawAt(sampled, 500), drawAt(traced, at)])
    const falsePositives = countGivenUp(detectionCountsOf(traced.frame, MEMBER))
    await drawAt(traced, 500)
    const { tick } = verdictsAbout(traced.trace, MEMBER, at, 500).find(({ endTick }) => endTick === null)
    expect(detectionIn(sampled.samples, sampled.samples.current)).toMatchObject({
      falsePositives,
      first: { round: Math.floor(tick / traced.trace.ticksPerRound) },
    })
  }
})

async function expectOnlySuspected(nodes) {
  const run = openSampled({
    protocol: 'swim',
    nodes,
    params: { acquainted: true },
    actions: [act('kill', 100)],
  })
  const { figures, status } = await pageAt(run, 200)
  expect(figures).toContain('Detection so far | 0 of')
  expect(status).toContain('suspected it')
  expect(status).not.toContain('detected')
}

slowTest('a suspicion is no detection', () => expectOnlySuspected(257))
slowTest('nor is it among 4,096 nodes', () => expectOnlySuspected(4096), TIMEOUT_MS)

const CALM = { nodes: 300, params: { exchange: 'push-pull', tFailMs: 4000 } }

slowTest('the detection time is a bound, and stays after a restart', async () => {
  const run = openSampled({ ...CALM, actions: [act('kill', 200), act('restart', 400)] })
  const { figures } = await pageAt(run, 360)
  expect(figures).toContain(
    'Detection time | at most 4.0 s | from the crash until all presumed n3 dead | False positives so far | 0 seen',
  )
  expect(await pageAt(run, 410)).toEqual({
    figures,
    caption: expect.stringMatching(/^n3 is back, but \d+ of 299 nodes do not know that/),
    status: 'n3 came back in round 40.',
  })
})

slowTest('a leave is no failure', async () => {
  const run = openSampled({ ...CALM, actions: [act('leave', 200)] })
  for (const tick of [220, 380]) {
    expect(await pageAt(run, tick)).toMatchObject({ caption: expect.stringContaining('left'), status: '' })
    expect(tradeOffOf(run).detection).toBeNull()
  }
})

const ROUNDS = 40
const DETECTORS = WORKER_REGISTRY.protocols.filter((one) => one.atScale && detectsFailures(one))

function scenariosOf(protocol) {
  const { ticksPerRound } = scenarioOf({ protocol }).params
  const at = fc.oneof(
    fc.nat(30 * ticksPerRound),
    fc.nat(30).map((round) => round * ticksPerRound),
  )
  const kind = fc.constantFrom('kill', 'restart', 'freeze', 'thaw', 'leave')
  const fault = fc.record({ at, kind, node: fc.constantFrom(MEMBER, MEMBER, 1, 2) })
  const loss = fc.record({ at, kind: fc.constant('loss'), percent: fc.nat(70) })
  const partition = fc.record({ at, kind: fc.constant('partition'), members: fc.constant('3,4') })
  return fc.record({
    protocol: fc.constant(protocol),
    nodes: fc.integer({ min: 5, max: 12 }),
    seed: fc.nat(9999),
    params:
      protocol === 'swim'
        ? fc.record({
            dialect: fc.constantFrom('paper', 'memberlist'),
            acquainted: fc.boolean(),
            suspicionMult: fc.constantFrom(1, 4),
          })
        : fc.record({ tFailMs: fc.integer({ min: 500, max: 3000 }), stagger: fc.boolean() }),
    actions: fc
      .tuple(at, loss, fc.array(fc.oneof(fault, fault, partition), { maxLength: 5 }))
      .map(([tick, lost, faults]) => [act('kill', tick), lost, ...faults].sort((a, b) => a.at - b.at)),
  })
}

slowTest.each(DETECTORS.map(({ name }) => name))(
  'the samples of a random run of %s give the traced figures or true bounds',
  async (protocol) => {
    const { ticksPerRound, roundMs } = scenarioOf({ protocol }).params
    const seen = { falsePositives: 0, detections: 0 }
    const agrees = async (raw) => {
      const [sampled, traced] = [openSampled(raw), openLocalRun(scenarioOf(raw))]
      let soFar = 0
      for (let round = 1; round <= ROUNDS; round++) {
        const tick = round * ticksPerRound
        await Promise.all([drawAt(sampled, tick), drawAt(traced, tick)])
        const { detection, falsePositives } = tradeOffOf(sampled)
        const exact = falsePositivesAbout(traced.trace, [MEMBER], tick)
        expect(falsePositives.givenUp).toBeGreaterThanOrEqual(soFar)
        expect(falsePositives.givenUp).toBeLessThanOrEqual(exact.givenUp)
        expect(falsePositives.suspected).toBeLessThanOrEqual(exact.suspected)
        soFar = falsePositives.givenUp

        const crash = outagesAt(traced.trace, tick).findLast(
          ({ node, kind }) => node === MEMBER && kind === 'crash',
        )
        expect(detection?.hasRestarted).toBe(crash && crash.endTick !== null)
        if (!crash) continue
        if (detection.ms !== null) {
          expect(crash.detectedTick).not.toBeNull()
          expect(detection.ms).toBeGreaterThanOrEqual(
            ((crash.detectedTick - crash.tick) * roundMs) / ticksPerRound,
          )
          seen.detections++
        } else if (crash.endTick === null) {
          const counts = detectionCountsOf(traced.frame, MEMBER)
          expect(detection.counts).toEqual(counts)
          expect(isDetectedByAll(counts)).toBe(false)
        }
      }
      seen.falsePositives += soFar
    }
    const pausedAndKilled = {
      protocol,
      nodes: 5,
      params: protocol === 'swim' ? {} : { tFailMs: 2000 },
      actions: [act('freeze', 10 * ticksPerRound), act('kill', 35 * ticksPerRound)],
    }
    await fc.assert(fc.property(scenariosOf(protocol), agrees), {
      numRuns: slowShare(300),
      examples: [[pausedAndKilled]],
    })
    expect(Math.min(seen.falsePositives, seen.detections)).toBeGreaterThan(0)
  },
  TIMEOUT_MS,
)

test('several failures are all named, and the counts are said to be about the sampled member', async () => {
  const run = openSampled({ nodes: 12, actions: [act('kill', 100, 1), act('kill', 100)] })
  expect(await pageAt(run, 110)).toMatchObject({
    caption: 'n1 and n3 are down, but 10 nodes still list n3 as alive.',
    figures: expect.stringContaining('0 of 10 | presume n3 dead | not timed: n1'),
  })
})

test.each([
  [
    [{ ...act('offset', 100), aheadMs: -6000 }],
    /^n3’s clock is 6 s behind, .* 11 of 11 running peers .*wrongly/,
  ],
  [
    [...[0, 1, 2, 3].map((node) => act('kill', 100, node)), act('restart', 400)],
    /^n3 knows only its seed nodes n0, n1, and n2, which are all down/,
  ],
  [[act('kill', 0)], /^n3 is down, but no node has heard of it/],
])('the caption names the cause after %j', async (actions, caption) => {
  expect((await pageAt(openSampled({ nodes: 12, actions }), 450)).caption).toMatch(caption)
})
