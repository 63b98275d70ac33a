/**
 * Computes the samples that the cursor and the views need. The main cluster runs at the newest round, and
 * starts again only when its past changes. Anything else about an earlier round, such as another member or a
 * node's list, comes from a second cluster that replays the scenario and is then discarded.
 */

import { scheduleOf } from '../../sim/core/actions/schedule.ts'
import type { GossipMode, SpreadTheory } from '../../sim/core/math/spread-theory.ts'
import type { BlockPosition, RoundSample } from '../../sim/core/records/round-sample.ts'
import { err, type InputError, ok, type Result } from '../../sim/core/result.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { startClusterWorkers } from '../../sim/engine/workers/large-cluster/start-cluster.ts'
import { FAULTS } from '../../sim/faults/registry.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import { processEventsOf } from '../../sim/trace/queries/process-events.ts'
import { readNodeStates } from './process-events.ts'
import type { ReplayProgress, RoundSamples } from './round-samples.ts'
import { type Runner, type StartWorkers, startRunner } from './runner.ts'
import { createSampleStore, MAX_SAMPLES, type SampleStore } from './sample-store.ts'

/** What the user is looking at. */
export interface SampleView {
  /** The cursor's round, the drawn one, and the target of a seek in progress. */
  readonly round: number
  readonly shownRound: number
  readonly destination: number | null
  readonly playing: boolean
  /** The focus member and the selected node. */
  readonly member: number
  readonly node: number | null
}

export interface SamplerOptions {
  readonly scenario: Scenario
  readonly workers: number
  /** Defaults to Web Workers. */
  readonly startWorkers?: StartWorkers | undefined
  view(): SampleView
  block(): BlockPosition | null
  /** Called when a sample has been stored. */
  onChange(): void
  /** Called when the theory has arrived, or a replay's progress has ended. */
  onDetails(): void
  /** The main cluster has stopped. The stored samples remain, and the next new round starts it again. */
  onFailure(error: InputError): void
  /** A replay has failed. The main cluster goes on. */
  onError(error: InputError): void
}

export interface Sampler extends Pick<RoundSamples, 'version' | 'progress' | 'theory' | 'read'> {
  readonly store: SampleStore
  /** Computes the rounds up to `round`. Stops early if `wanted` returns false. */
  settle(round: number, wanted?: () => boolean): Promise<void>
  /** Replays a round whose sample was evicted. */
  restore(round: number, wanted?: () => boolean): Promise<void>
  /** Switches to a scenario that differs from `tick` on. Later rounds are recomputed when they are needed. */
  fork(scenario: Scenario, tick: number): void
  /** Starts computing whatever the view lacks. */
  refresh(): void
  history(fromRound: number, toRound: number): readonly RoundSample[]
  events(): readonly ClusterEvent[]
  readStates(frame: Frame): void
  /** The round that the main cluster has prefetched for playback, or 0 if the cursor is further back. */
  presentRound(): number
  /** How long before a round is shown it must be requested, as a fraction of a round. */
  leadRounds(roundsPerSecond: number): number
  dispose(): void
}

/** Playback prefetches less than this, because an action before the newest round costs a whole replay. */
const MAX_ROUNDS_AHEAD = 2
/** The matrix is slow to sample, so a long seek or a replay samples it only this near to the cursor. */
const MATRIX_ROUNDS = 4
/** A replay waits until the user has stopped scrubbing, and stays a while in case they step on. */
const REPLAY_DELAY_MS = 250
const REPLAY_LINGER_MS = 3000

export function createSampler(options: SamplerOptions): Sampler {
  const { scenario, startWorkers = startClusterWorkers } = options
  const { nodes, params } = scenario
  const store = createSampleStore()
  let schedule = scheduleOf(scenario, FAULTS)
  let events = processEventsOf(schedule)
  let settledEvents: readonly ClusterEvent[] | null = null
  let version = 0
  const onDetails = (): void => {
    version++
    options.onDetails()
  }
  const onChange = (): void => {
    settledEvents = null
    version++
    options.onChange()
  }
  const refresh = (): void => backfill.refresh()
  const clusters = createClusters({ ...options, onChange, onDetails }, store, refresh)
  const backfill = createBackfill(options, store, clusters)
  const theories = createTheories(nodes, startWorkers, onDetails)

  return {
    ...clusters,
    store,
    get version() {
      return version
    },
    get progress() {
      return clusters.progress()
    },
    fork(next, tick) {
      clusters.fork(next, tick)
      schedule = scheduleOf(next, FAULTS)
      events = processEventsOf(schedule)
      onChange()
      refresh()
    },
    refresh,
    history: backfill.history,
    theory: theories.of,
    events() {
      settledEvents ??= events.filter(({ tick }) => tick < store.rounds * params.ticksPerRound)
      return settledEvents
    },
    readStates: (frame) => readNodeStates(frame, store, schedule, events),
    dispose() {
      for (const part of [backfill, clusters, theories]) part.dispose()
    },
  }
}

type Clusters = ReturnType<typeof createClusters>

/** Runs the main cluster and the replay, and stores their samples. Calls `refresh` when one is free for more work. */
function createClusters(options: SamplerOptions, store: SampleStore, refresh: () => void) {
  const { view, block, workers, startWorkers = startClusterWorkers } = options
  const runners: { main: Runner | null; replay: Runner | null } = { main: null, replay: null }
  type Role = keyof typeof runners
  /** A cluster that has failed is not started again in the background until the focus member changes. */
  const failedFor: Record<Role, number | null> = { main: null, replay: null }
  let { scenario } = options
  let roundMs = 0
  /** The number of callers that are driving a cluster themselves. */
  let reading = 0
  let isDisposed = false

  const stop = (role: Role): void => {
    runners[role]?.dispose()
    runners[role] = null
    options.onDetails()
  }
  const fail = (role: Role, error: InputError): void => {
    failedFor[role] = view().member
    stop('replay')
    stop(role)
    if (role === 'main') options.onFailure(error)
    else options.onError(error)
  }
  /** Returns a role's cluster, started anew if it is past `round`. */
  const runnerFor = (role: Role, round: number): Runner => {
    if ((runners[role]?.round ?? -1) > round) stop(role)
    runners[role] ??= startRunner(startWorkers, scenario, workers)
    return runners[role]
  }
  const roleFor = (round: number): Role => ((runners.main?.round ?? -1) <= round ? 'main' : 'replay')
  /** Runs one round towards `target` and stores it, or samples `target` again. */
  const advance = (role: Role, target: number): Promise<void> => {
    const runner = runnerFor(role, target)
    if (runner.pending) return runner.pending
    const { member, node, destination, round } = view()
    const rounds = Math.min(target, runner.round + 1)
    const matrix = Math.abs(rounds - (destination ?? round)) <= MATRIX_ROUNDS ? block() : null
    const beganMs = performance.now()
    return runner.run({ scenario, rounds, member, close: node, block: matrix }, (response) => {
      if ('code' in response) return fail(role, response)
      if (rounds > store.rounds) roundMs = performance.now() - beganMs
      const now = view()
      store.put(response, now.destination ?? now.round, now.shownRound)
      options.onChange()
      refresh()
    })
  }
  /** Runs towards a round for as long as `isNeeded`, unless the cluster fails. */
  const drive = async (role: Role, round: number, isNeeded: () => boolean): Promise<void> => {
    if (!isNeeded()) return
    failedFor[role] = null
    reading++
    while (!isDisposed && failedFor[role] === null && isNeeded()) await advance(role, round)
    reading--
    refresh()
  }
  const settle: Sampler['settle'] = (round, wanted = () => true) =>
    drive('main', round, () => (round > store.rounds || !hasStarted()) && wanted())
  const hasStarted = (): boolean => store.rounds > 0 || store.at(0) !== null

  return {
    runners,
    failedFor,
    stop,
    advance,
    isIdle: () => !isDisposed && reading === 0,
    progress(): ReplayProgress | null {
      const { main, replay } = runners
      const { round } = view()
      if (main?.pending && main.round < Math.max(round, store.rounds))
        return { round: main.round, until: Math.max(round, reading > 0 ? store.rounds : 0, main.round) }
      return replay?.pending ? { round: replay.round, until: Math.max(round, replay.round) } : null
    },
    settle,
    restore: (round: number, wanted = () => true) =>
      drive(roleFor(round), round, () => round <= store.rounds && store.at(round) === null && wanted()),
    fork(next: Scenario, tick: number) {
      if (!runners.main?.canFollow(scenario, next)) stop('main')
      stop('replay')
      store.fork(scenario, next, Math.floor(tick / scenario.params.ticksPerRound))
      scenario = next
      failedFor.main = failedFor.replay = null
    },
    async read(round: number, member: number, node: number | null): Promise<Result<RoundSample>> {
      await settle(round)
      const stored = store.at(round)
      if (stored?.member === member && (node === null || stored.close === node)) return ok(stored)
      let result: Result<RoundSample> | null = null
      reading++
      // A fork discards the cluster in the middle of a request, which is then repeated.
      while (result === null && !isDisposed) {
        const role = roleFor(round)
        const runner = runnerFor(role, round)
        await (runner.pending ??
          runner.run({ scenario, rounds: round, member, close: node, block: null }, (response) => {
            result = 'code' in response ? { ok: false, error: response } : ok(response)
            if ('code' in response) fail(role, response)
          }))
      }
      reading--
      refresh()
      return result ?? err('no-cluster')
    },
    presentRound() {
      const newest = runners.main?.round ?? 0
      return newest - view().shownRound <= MAX_ROUNDS_AHEAD ? newest : 0
    },
    // Half as long again as the last round took, and a few frames.
    leadRounds: (perSecond: number) => Math.min(0.99, ((1.5 * roundMs + 50) * perSecond) / 1000),
    dispose() {
      isDisposed = true
      stop('main')
      stop('replay')
    },
  }
}

/** Finds the samples that the view lacks, and has the clusters compute them while nobody else drives them. */
function createBackfill({ view, block }: SamplerOptions, store: SampleStore, clusters: Clusters) {
  const { runners, failedFor, stop, advance, isIdle } = clusters
  let historyFrom: { readonly member: number; readonly round: number } | null = null
  let timer: { readonly id: ReturnType<typeof setTimeout>; readonly starts: boolean } | null = null

  /** Whether a round's sample is missing or about something other than what the view shows. */
  const lacks = (round: number, now: SampleView): boolean => {
    const sample = store.at(round)
    if (sample?.member !== now.member) return true
    if (round !== now.round || now.playing || now.destination !== null) return false
    const [wanted, sampled] = [block(), sample.blocks?.place]
    const hasBlock = wanted === null || (wanted.row === sampled?.row && wanted.column === sampled.column)
    return !hasBlock || (now.node !== null && sample.close !== now.node)
  }
  /** The first round behind the main cluster that the view lacks, or null. */
  const roundToReplay = (now: SampleView): number | null => {
    const newest = runners.main?.round ?? -1
    // Playback soon leaves the prefetched rounds behind, so they are not worth a replay.
    const last = now.playing
      ? Math.min(now.round + 1, newest - 1 - MAX_ROUNDS_AHEAD)
      : Math.min(now.round, newest - 1)
    const from = historyFrom?.member === now.member ? Math.min(historyFrom.round, now.round) : now.round
    for (let round = Math.max(0, from, now.round - MAX_SAMPLES / 2 + 1); round <= last; round++)
      if (lacks(round, now)) return round
    return null
  }
  const setTimer = (starts: boolean, work: () => void): void => {
    if (timer?.starts === starts) return
    clearTimer()
    const run = (): void => {
      timer = null
      work()
    }
    timer = { starts, id: setTimeout(run, starts ? REPLAY_DELAY_MS : REPLAY_LINGER_MS) }
  }
  const clearTimer = (): void => {
    clearTimeout(timer?.id)
    timer = null
  }
  const refresh = (mayStartReplay = false): void => {
    const now = view()
    if (!isIdle() || failedFor.main === now.member) return
    failedFor.main = null
    // After a fork the main cluster catches up with the cursor, so that the next action there is quick.
    const newest = runners.main?.round ?? -1
    if (newest < now.round || (newest <= now.round + MAX_ROUNDS_AHEAD && lacks(newest, now)))
      void advance('main', Math.max(newest, now.round))
    if (runners.replay?.pending) return
    const round = failedFor.replay === now.member || now.destination !== null ? null : roundToReplay(now)
    if (round === null) {
      if (runners.replay) setTimer(false, () => isIdle() && stop('replay'))
      else clearTimer()
    } else if (mayStartReplay || (runners.replay && runners.replay.round <= round)) {
      clearTimer()
      void advance('replay', round)
    } else setTimer(true, () => refresh(true))
  }
  const history = (fromRound: number, toRound: number): readonly RoundSample[] => {
    const { member } = view()
    if (historyFrom?.member !== member || fromRound < historyFrom.round) {
      historyFrom = { member, round: fromRound }
      // Views call this while they render.
      queueMicrotask(refresh)
    }
    const samples: RoundSample[] = []
    for (
      let at = store.at(toRound);
      at?.member === member && at.round >= fromRound;
      at = store.at(at.round - 1)
    )
      samples.push(at)
    return samples.reverse()
  }
  return { refresh, history, dispose: clearTimer }
}

/** Computes the expected spread in a worker of its own, since it takes seconds for thousands of nodes. */
function createTheories(nodes: number, startWorkers: StartWorkers, onDone: () => void) {
  let theory: SpreadTheory | null = null
  // A recording has one gossip mode: other settings start a new one.
  let worker: ReturnType<StartWorkers> | null = null
  return {
    of(mode: GossipMode): SpreadTheory | null {
      if (worker !== null) return theory
      worker = startWorkers(1)
      void worker.computeTheory(nodes, mode).then((computed) => {
        worker?.dispose()
        theory = computed
        onDone()
      })
      return null
    },
    dispose: () => worker?.dispose(),
  }
}
