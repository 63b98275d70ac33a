/**
 * A recording is a trace that a fleet goes on writing: it is settled further when somebody wants to see more, and cut and
 * written anew from where the scenario changed.
 */

import { declarationIn } from '../core/own-protocol.ts'
import { planOf } from '../core/plan.ts'
import type { Registry, Scenario } from '../core/scenario.ts'
import type { Fleet, FleetListener } from '../fleet/fleet.ts'
import type { News } from '../trace/questions/news.ts'
import { createTrace, type RoundSpan, type Trace, type TraceChunk } from '../trace/trace.ts'
import { createDetails, type Details } from './details.ts'

export interface Recording {
  readonly trace: Trace
  /** What its messages carry, and the nodes' timers. */
  readonly details: Details
  /** What happened in it so far. */
  readonly news: readonly News[]
  /** Settles the rounds before `round`, a few at a time, and tells after each few; stops early when `wanted` says no. */
  settle(round: number, wanted?: () => boolean): Promise<void>
  /** The same for rounds that nobody waits for yet, while the page draws others. */
  settleCalmly(round: number): Promise<void>
  /**
   * Makes sure that a round is at hand, and with it those just before it and those up to `last`; answers whether they are
   * the same as they were.
   */
  bringBack(round: number, wanted?: () => boolean, last?: number): Promise<boolean>
  /** Goes on under a scenario that differs from `tick` on, and settles the rounds before `round` again. */
  fork(scenario: Scenario, tick: number, round: number): Promise<void>
  dispose(): void
}

export type StartFleet = (scenario: Scenario, listener: FleetListener) => Fleet

/** So many rounds are asked for at once, so that a long way shows its progress and can be broken off. */
const BATCH_ROUNDS = 32

export interface RecordingOptions {
  readonly scenario: Scenario
  readonly registry: Registry
  readonly startFleet: StartFleet
  readonly listener: FleetListener
  /** Is told whenever the trace has changed. */
  grown(): void
  /** What the trace may weigh; left out, the trace's own default. */
  readonly budgetBytes: number | undefined
}

/** Starts a fleet and a trace with no round in it yet. */
export function createRecording(options: RecordingOptions): Recording {
  const { scenario, registry, listener, grown } = options
  const protocol = declarationIn(scenario, registry)
  let plan = planOf(scenario, registry.faults)
  const trace = createTrace({
    nodes: scenario.nodes,
    ticksPerRound: scenario.params.ticksPerRound,
    notes: protocol.notes?.length,
    absent: plan.absent,
    budgetBytes: options.budgetBytes,
  })
  /** They are read from the first round on, so that nothing is missed, not even what a small budget lets go soon. */
  let readNews: () => readonly News[] = () => []
  const readsNews = import('../trace/questions/run-news.ts').then(
    ({ createRunNews }) => {
      const tell = createRunNews(trace, protocol)
      readNews = () => tell(plan)
      readNews()
    },
    // Without them the cluster runs all the same.
    () => undefined,
  )
  let disposed = false
  const fleet = options.startFleet(scenario, {
    crashed(crash) {
      details.cut(Math.floor(crash.tick / trace.ticksPerRound))
      listener.crashed(crash)
    },
    failed(message) {
      // A fleet that has failed answers with no rounds, and asking it again would never end.
      disposed = true
      listener.failed(message)
    },
  })

  const append = (chunks: readonly TraceChunk[]): void => {
    for (const chunk of chunks) trace.append(chunk)
    grown()
  }
  const settle = async (round: number, wanted: () => boolean = () => true, calmly = false): Promise<void> => {
    while (!disposed && trace.rounds < round && wanted()) {
      const chunks = await fleet.advance(Math.min(round, trace.rounds + BATCH_ROUNDS), calmly)
      await readsNews
      if (disposed) return
      append(chunks)
    }
  }

  /** Rounds that were let go are computed again a few at a time, beginning where a keyframe stands. */
  const recall = async (span: RoundSpan, wanted: () => boolean = () => true): Promise<boolean> => {
    let same = true
    for (let missing = trace.missing(span); missing !== null && same; missing = trace.missing(span)) {
      const chunks = await fleet.recall(missing.from, Math.min(missing.to, missing.from + BATCH_ROUNDS))
      if (disposed || !wanted()) return same
      same = trace.recall(chunks, span)
      grown()
    }
    return same
  }

  const details = createDetails(trace, (round) => fleet.inspect(round))

  return {
    trace,
    details,
    get news() {
      return readNews()
    },
    settle: (round, wanted) => settle(round, wanted),
    settleCalmly: (round) => settle(round, undefined, true),
    // A message that is drawn may have been sent so many rounds before.
    bringBack: (round, wanted, last = round) =>
      recall({ from: round - 1 - plan.flightRounds, to: last + 1 }, wanted),
    async fork(next, tick, round) {
      plan = planOf(next, registry.faults)
      const from = await fleet.fork(next, tick)
      if (disposed) return
      await recall({ from, to: from })
      // The rounds on the screen are settled again before the trace is cut, so that there is always one to draw.
      const chunks = await fleet.advance(Math.max(round, from))
      if (disposed) return
      trace.cut(from)
      details.cut(from)
      append(chunks)
    },
    dispose() {
      disposed = true
      fleet.dispose()
    },
  }
}
