import type { Column } from '../../fleet/crowd/column.ts'
import type { CrowdWorkers } from '../../fleet/crowd/crowd-workers.ts'
import type { CrowdStore } from './store.ts'

/** Gives the worker of a crowd one order after the other, until it has come to the round that is wanted. */
export interface CrowdRunner {
  /** Starts so many workers that run nobody yet, and ends the last. */
  restart(shards: number): void
  /** Says which round a person wants to see, whether the crowd plays or not. */
  want(round: number): void
  /** Runs so many rounds beyond those that were seen; none, to hear of another member. First it runs again what was seen. */
  run(more: number): Promise<void>
  wanted(): number
  /** How many rounds the worker has run. */
  reached(): number
  /** How many it will have run when it has answered. */
  ordered(): number
  isUnderWay(): boolean
}

interface CrowdRunnerOptions {
  readonly store: CrowdStore
  start(shards: number): CrowdWorkers
  /** Hears what was told of the next round. */
  take(column: Column): void
  /** Hears it of the round that was seen last, once more. */
  retake(column: Column): void
  /** The crowd plays, and its last round took so long. */
  playOn(tookMs: number): void
}

/** So many rounds are run again between two signs of life. */
const STRIDE = 5
/** Who has waited so long wants to hear that it still goes on. */
const PATIENCE_MS = 2000

/** A runner without a worker. */
export function createCrowdRunner({ store, start, ...listener }: CrowdRunnerOptions): CrowdRunner {
  let worker: CrowdWorkers | null = null
  let isUnderWay = false
  let reached = 0
  let ordered = 0
  let wanted = 0
  let patience: ReturnType<typeof setTimeout> | undefined

  const run = async (more: number): Promise<void> => {
    const running = worker
    const before = store.state()
    if (isUnderWay || before === null || running === null) return
    const seen = before.columns.at(-1)?.round ?? reached
    const rounds = reached < seen ? Math.min(seen, reached + STRIDE) : seen + more
    isUnderWay = true
    ordered = rounds
    const beganMs = performance.now()
    const { scenario, member, close, block } = before
    clearTimeout(patience)
    if (rounds > seen) patience = setTimeout(() => store.change({ slowRound: rounds }), PATIENCE_MS)
    const answer = await running.run({ scenario, rounds, member, close, block })
    // Another crowd may have begun meanwhile.
    if (running !== worker) return
    isUnderWay = false
    clearTimeout(patience)
    if ('shard' in answer)
      return store.change({ lost: answer, awaited: null, playing: false, slowRound: null })
    if ('fits' in answer)
      return store.change({ fits: answer.fits, awaited: null, playing: false, slowRound: null })
    reached = rounds
    const until = Math.max(seen, wanted)
    store.change({ awaited: reached < until ? { round: reached, until } : null, slowRound: null })
    if (rounds > seen) listener.take(answer)
    else if (rounds === seen) listener.retake(answer)
    const state = store.state()
    if (state === null) return
    if (state.columns.length === 0) return run(0)
    if (rounds < seen + more) return run(more)
    if (rounds < wanted) return run(1)
    if (state.playing) listener.playOn(performance.now() - beganMs)
    // Something else was asked while this was under way.
    else if (state.close !== close || state.block !== block) return run(0)
  }
  return {
    run,
    restart(shards) {
      worker?.dispose()
      worker = start(shards)
      isUnderWay = false
      reached = 0
      ordered = 0
    },
    want(round) {
      wanted = round
    },
    wanted: () => wanted,
    reached: () => reached,
    ordered: () => ordered,
    isUnderWay: () => isUnderWay,
  }
}
