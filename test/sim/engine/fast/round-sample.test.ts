import { describe, expect, test } from 'vitest'
import { generateFuzzCase } from '../../../../src/analysis/fuzz/fuzz-case.ts'
import { scheduleOf } from '../../../../src/sim/core/actions/schedule.ts'
import type { Scenario } from '../../../../src/sim/core/scenario.ts'
import { createLargeClusterEngine } from '../../../../src/sim/engine/fast/large-cluster.ts'
import { readRoundSample } from '../../../../src/sim/engine/fast/round-sample.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { createTrace } from '../../../../src/sim/trace/trace.ts'
import { share, slowTest, TIMEOUT_MS } from '../../../support/cases.ts'
import { columnFrom, openLocalCluster } from '../../../support/local-cluster.ts'
import { play, scenarioOf } from '../../../support/play.ts'

const FUZZ_RUNS = share(500)

describe('a large cluster', () => {
  slowTest(
    `agrees with the trace about every member, in ${FUZZ_RUNS} fuzzed runs of any protocol`,
    () => {
      for (let number = 0; number < FUZZ_RUNS; number++) {
        const { scenario, rounds } = generateFuzzCase(23, number, LOCAL_REGISTRY)
        const { nodes, params } = scenario
        const { absent } = scheduleOf(scenario, LOCAL_REGISTRY.faults)
        const trace = createTrace({ nodes, absent, ticksPerRound: params.ticksPerRound })
        const frame = trace.firstFrame()
        const engine = createLargeClusterEngine(scenario, LOCAL_REGISTRY)
        for (const chunk of play(scenario, rounds)) {
          trace.append(chunk)
          trace.seek(frame, trace.rounds * params.ticksPerRound)
          engine.run(trace.rounds * params.ticksPerRound)
          for (let member = 0; member < nodes; member++) {
            const { up, beliefs, has, stamps } = readRoundSample(engine, member, trace.rounds)
            const inTrace = Array.from(up, (_, observer) => observer * nodes + member)
            const known = Array.from(has, (place) => stamps[place])
            expect([up, [...beliefs], known], JSON.stringify({ number, member, scenario })).toEqual([
              frame.up,
              inTrace.map((pair) => frame.beliefs[pair]),
              inTrace.map((pair) => frame.stamps[pair]),
            ])
          }
        }
      }
    },
    TIMEOUT_MS,
  )

  test.each([1, 3])('keeps the beliefs at a kill within a round, on %i shards', async (shards) => {
    const actions = [{ at: 155, kind: 'kill', node: 3 }]
    const scenario = scenarioOf({ nodes: 12, seed: 7, params: { tFailMs: 750 }, actions })
    const workers = openLocalCluster(shards)
    const sampleAt = (rounds: number) => columnFrom(workers, { scenario, rounds, member: 3 })
    const samples = [await sampleAt(16), await sampleAt(16), await sampleAt(17)]
    workers.dispose()
    const engine = createLargeClusterEngine(scenario, LOCAL_REGISTRY)
    engine.run(155)
    const { beliefs } = readRoundSample(engine, 3, 16)
    expect(samples.map(({ beliefsAtKill }) => beliefsAtKill)).toEqual([beliefs, beliefs, undefined])
  })

  test('handles an injected fault as if it had been scheduled from the start', async () => {
    const calm = scenarioOf({ nodes: 8, seed: 3 })
    const crowd = openLocalCluster(1)
    const order = (scenario: Scenario, rounds: number) => columnFrom(crowd, { scenario, rounds, member: 2 })
    const killed = scenarioOf({ nodes: 8, seed: 3, actions: [{ at: 100, kind: 'kill', node: 2 }] })
    const told = [await order(calm, 10), await order(killed, 35)]
    const engine = createLargeClusterEngine(killed, LOCAL_REGISTRY)
    engine.run(350)
    expect(told.map(({ live }) => live)).toEqual([1, (7 / 8) ** 2])
    const { calls = [], lost = [], ...column } = told[1] ?? {}
    const { calls: _, lost: __, ...wanted } = readRoundSample(engine, 2, 35)
    expect(column).toEqual(wanted)
    // Seven nodes are left, and each sends to one peer per round.
    expect([calls.length, lost.length]).toEqual([14, 7])
  })
})
