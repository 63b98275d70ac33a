/** A session of eight nodes on round samples, whose workers enforce the request protocol and respond on demand. */
import { expect, vi } from 'vitest'
import { spreadTheory } from '../../../src/sim/core/math/spread-theory.ts'
import type { RoundSample } from '../../../src/sim/core/records/round-sample.ts'
import type { Scenario } from '../../../src/sim/core/scenario.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import type { SampleRequest } from '../../../src/sim/engine/workers/large-cluster/cluster-thread.ts'
import type { ClusterWorkers } from '../../../src/sim/engine/workers/large-cluster/cluster-workers.ts'
import { openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

export const NODES = 8
/** Clusters of more than four nodes are sampled. */
export const SMALL_REGISTRY = { ...WORKER_REGISTRY, maximumNodes: 4 }

type Response = Awaited<ReturnType<ClusterWorkers['run']>>

/** Stands for the cluster's state after a round: the actions that led to it. */
export const pastOf = ({ actions }: Scenario, round: number): number[] =>
  actions.filter(({ at }) => at < round * 10).map(({ at, node = 0 }) => at * NODES + Number(node))

function sampleFor({ scenario, rounds, member, close, block }: SampleRequest): RoundSample {
  const none = new Uint8Array(0)
  return {
    round: rounds,
    member,
    up: new Uint8Array(NODES).fill(1),
    beliefs: new Uint8Array(NODES),
    has: new Uint16Array(NODES),
    stamps: pastOf(scenario, rounds),
    calls: new Uint16Array(0),
    lost: none,
    close,
    list: null,
    live: 1,
    ...(block && { blocks: { side: 3, across: 3, asked: 9, counts: none, place: block, pairs: none } }),
  } as RoundSample
}

/** Needs fake timers. */
export async function openStubCluster(raw: object = {}, workers = 1) {
  const requests: SampleRequest[] = []
  const waiting: ((response?: Response) => void)[] = []
  /** The shard count of each cluster that was started. */
  const started: number[] = []
  let alive = 0
  const startWorkers = (shards: number): ClusterWorkers => {
    started.push(shards)
    alive++
    let isBusy = false
    let isDisposed = false
    let last: SampleRequest | null = null
    return {
      run(request) {
        expect([isBusy, isDisposed], 'one request at a time, while it runs').toEqual([false, false])
        expect(request.rounds, 'never backward').toBeGreaterThanOrEqual(last?.rounds ?? 0)
        if (last) expect(pastOf(request.scenario, last.rounds)).toEqual(pastOf(last.scenario, last.rounds))
        last = request
        isBusy = true
        requests.push(request)
        return new Promise((resolve) => {
          waiting.push((response = sampleFor(request)) => {
            isBusy = false
            // A terminated worker sends nothing more.
            if (!isDisposed) resolve(response)
          })
        })
      },
      computeTheory: async (nodes, { exchange, fanout }) => spreadTheory(nodes, exchange, fanout),
      dispose() {
        alive -= Number(!isDisposed)
        isDisposed = true
      },
    }
  }
  const device = { cores: 1, isPhone: false, workers }
  const run = openLocalRun(scenarioOf({ nodes: NODES, ...raw }), {
    registry: SMALL_REGISTRY,
    startWorkers,
    device,
  })
  const flush = async (): Promise<void> => {
    for (let turn = 0; turn < 40; turn++) await Promise.resolve()
  }
  /** Lets the commands run until they wait for a worker. */
  const idle = async (): Promise<void> => {
    await flush()
    await vi.dynamicImportSettled()
    await flush()
  }
  const respond = async (response?: Response): Promise<void> => {
    waiting.shift()?.(response)
    await flush()
  }
  /** Responds to every request, and draws the cursor's position. */
  const finish = async (command?: unknown): Promise<void> => {
    do {
      while (waiting.length > 0) await respond()
      await idle()
    } while (waiting.length > 0)
    await command
    run.player.draw(0, false)
  }
  /** Like `finish`, and also waits for a replay. */
  const rest = async (command?: unknown): Promise<void> => {
    await finish(command)
    vi.advanceTimersByTime(300)
    await finish()
  }
  await finish()
  const samples = run.samples as NonNullable<typeof run.samples>
  return { run, samples, requests, waiting, started, countAlive: () => alive, idle, respond, finish, rest }
}
