import { describe, expect, test } from 'vitest'
import { runScenario } from '../../src/analysis/run.ts'
import { CASES } from '../support/cases.ts'
import { invariant } from '../support/invariant.ts'
import { digestOf, hear, play, scenarioOf } from '../support/play.ts'

const killed = scenarioOf({ actions: [{ at: 200, kind: 'kill', node: 3 }] })

describe('a run from the command line', () => {
  test('has the digest of the page’s run and counts each message once', () => {
    const report = runScenario(killed, 100)
    expect(report).toMatchObject({ protocol: 'timestamps', nodes: 12, seed: 7, rounds: 100 })
    expect(report.digest).toBe(digestOf(play(killed, 100)))
    // n3 is a seed node of n0 to n2, whose retries come on top of one message per node and round.
    let retries = 0
    hear(play(killed, 100).slice(60), { send: (_tick, _from, _seq, to) => (retries += Number(to === 3)) })
    expect(retries).toBeGreaterThan(0)
    expect(report.messages).toBe(12 * 20 + 11 * 80 + retries)
  })

  invariant('accounts for every message it sent', CASES.costly, {}, ({ scenario, rounds }) => {
    const { messages, delivered, dropped, inFlight } = runScenario(scenario, rounds)
    expect(delivered + dropped + inFlight).toBe(messages)
  })

  test('reports the rounds in which the first and the last node detected a failure', () => {
    const { killed: deaths, falseAlarms } = runScenario(killed, 100)
    expect(falseAlarms).toBe(0)
    expect(deaths).toEqual([
      // Its last timestamp is that of round 19, and the 5 s of T_fail are 20 rounds.
      {
        node: 3,
        reason: 'killed',
        killedRound: 20,
        // T_cleanup is twice as long.
        allDetectedRound: 39,
        detectionMs: 4775,
        firstSuspicionRound: 39,
        allSuspicionRound: 39,
        firstDeadRound: 59,
        allDeadRound: 59,
        restartedRound: null,
        firstStaleRound: 39,
        lastStaleRound: 39,
      },
    ])
    expect(runScenario(killed, 39).killed).toMatchObject([
      { firstSuspicionRound: null, allSuspicionRound: null },
    ])
  })

  test('reports a failure that only some nodes detected', () => {
    // A message takes up to two rounds, so the dead node's last update reaches some nodes later than others.
    const params = { tFailMs: 1500, latencyMinTicks: 1, latencyMaxTicks: 20 }
    const slow = scenarioOf({ params, actions: [{ at: 100, kind: 'kill', node: 3 }] })
    const ticks = Array.from({ length: 12 }, (_, i) => runScenario(slow, 8 + i).killed[0])
    expect(
      ticks.some((death) => death?.firstSuspicionRound !== null && death?.allSuspicionRound === null),
    ).toBe(true)
    expect(ticks.at(-1)?.allSuspicionRound).not.toBe(null)
  })

  test('counts false positives, but not real failures', () => {
    const nervous = scenarioOf({ params: { tFailMs: 1000 } })
    expect(runScenario(nervous, 100).falseAlarms).toBeGreaterThan(50)
  })

  test('stops tracking a failure when the node restarts', () => {
    const actions = [
      { at: 50, kind: 'kill', node: 3 },
      { at: 90, kind: 'restart', node: 3 },
      { at: 200, kind: 'restart', node: 5 },
      { at: 300, kind: 'crash', node: 3 },
    ]
    const report = runScenario(scenarioOf({ actions }), 100)
    expect(
      report.killed.map(({ node, reason, killedRound, allSuspicionRound, restartedRound }) => [
        node,
        reason,
        killedRound,
        allSuspicionRound,
        restartedRound,
      ]),
    ).toEqual([
      [3, 'killed', 5, null, 9],
      [3, 'crashed', 30, 49, null],
    ])
    expect(report.falseAlarms).toBe(0)
  })
})

test('a graceful leave has no detection time', () => {
  const { killed } = runScenario(scenarioOf({ actions: [{ at: 200, kind: 'leave', node: 3 }] }), 100)
  expect(killed).toMatchObject([
    { detectionMs: null, allDetectedRound: null, allDeadRound: expect.any(Number) },
  ])
})

test('a verdict on a member that was never believed live is a false alarm too', () => {
  const report = runScenario(scenarioOf({ protocol: 'central', nodes: 8, params: { tFailMs: 50 } }), 20)
  expect(report.falsePositives).toBeGreaterThan(0)
  expect(report.falseAlarms).toBe(report.falsePositives)
})
