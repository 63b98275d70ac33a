import { describe, expect, test, vi } from 'vitest'
import { type OtherRun, runOthers, withOtherSeeds } from '../../src/session/other-runs.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { turn, withDummyWorkers } from '../support/dummy-worker.ts'
import { play, scenarioOf, traceOf } from '../support/play.ts'

test('other seeds are the following ones, wrapping around', () => {
  const scenario = scenarioOf({ nodes: 3, seed: 4_294_967_293 })
  const others = withOtherSeeds(scenario, 4)
  expect(others.map(({ seed }) => seed)).toEqual([4_294_967_294, 4_294_967_295, 0, 1])
  expect(others[0]).toEqual({ ...scenario, seed: 4_294_967_294 })
})

describe('other runs', () => {
  const worker = withDummyWorkers()
  const open = () => {
    const scenarios = ['timestamps', 'swim'].map((protocol) =>
      scenarioOf({ protocol, nodes: 3, actions: [{ at: 5, kind: 'join', node: 2, through: 0 }] }),
    )
    const told: OtherRun[] = []
    const lost = vi.fn()
    return {
      scenarios,
      told,
      lost,
      end: runOthers(scenarios, LOCAL_REGISTRY, 2, (run) => told.push(run), lost),
    }
  }

  test('run one after another, each into its own trace, and then the worker ends', async () => {
    const { scenarios, told, lost } = open()
    for (const scenario of scenarios) {
      expect([worker().requests.slice(-1), worker().isEnded]).toEqual([[{ scenario, rounds: 2 }], false])
      const chunks = play(scenario, 2)
      await worker().responds(chunks)
      const [theirs, ours] = [told.pop()?.trace, traceOf(scenario, chunks)].map((trace) => [
        trace?.firstFrame(),
        trace?.digestAt(20),
      ])
      expect(theirs).toEqual(ours)
    }
    expect([lost.mock.calls, worker().isEnded]).toEqual([[], true])
  })

  test('stop when the worker is lost, which is reported once', async () => {
    const { told, lost } = open()
    worker().throws('lost')
    await turn()
    expect([told, lost.mock.calls, worker().told.length, worker().isEnded]).toEqual([[], [[]], 1, true])
  })

  test('stop at once when cancelled, and later results are ignored', async () => {
    const { told, lost, end } = open()
    end()
    expect(worker().isEnded).toBe(true)
    await worker().responds(play(scenarioOf({ nodes: 3 }), 2))
    expect([told, lost.mock.calls, worker().told.length]).toEqual([[], [], 1])
  })

  test('can be cancelled from the first callback', async () => {
    const scenario = scenarioOf({ nodes: 3 })
    const end = runOthers([scenario, scenario], LOCAL_REGISTRY, 1, () => end())
    await worker().responds(play(scenario, 1))
    expect(worker().told).toHaveLength(1)
  })
})
