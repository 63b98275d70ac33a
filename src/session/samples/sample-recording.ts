/**
 * The recording of a large cluster. It stands in for the sampler until that has loaded, and presents the
 * samples to the cursor as a trace without events, whose frames have no entries for pairs of nodes.
 */

import { EMPTY_DIGEST } from '../../sim/core/records/digest.ts'
import { err } from '../../sim/core/result.ts'
import { loadWithRetry } from '../../sim/engine/workers/downloads.ts'
import { emptyFrame, type Frame } from '../../sim/trace/frame.ts'
import type { Trace } from '../../sim/trace/trace.ts'
import type { Recording } from '../recording/recording.ts'
import type { RoundSamples } from './round-samples.ts'
import type { Sampler, SamplerOptions } from './sampler.ts'

const NO_EVENTS: readonly never[] = []
const NO_WORDS = new Uint32Array(0)
const ignore = (): void => undefined

/** Creates the recording. Nothing is loaded or allocated before `start`. */
export function createSampleRecording(options: Omit<SamplerOptions, 'block'>): Recording {
  const { nodes, params } = options.scenario
  const { ticksPerRound } = params
  let sampler: Sampler | null = null
  let loading: Promise<void> | null = null
  let block: ReturnType<SamplerOptions['block']> = null
  let isDisposed = false
  const load = async (): Promise<Sampler | null> => {
    loading ??= loadWithRetry(() => import('./sampler.ts')).then(({ createSampler }) => {
      if (!isDisposed) sampler = createSampler({ ...options, block: () => block })
    })
    await loading
    return sampler
  }
  const rounds = (): number => sampler?.store.rounds ?? 0
  const holds = (round: number): boolean => sampler?.store.at(round) != null
  const shownRound = (): number => Math.min(options.view().shownRound, rounds())
  const settle: Recording['settle'] = async (round, wanted) => (await load())?.settle(round, wanted)

  const firstFrame = (): Frame => ({ ...emptyFrame(0), ...emptyNodeStates(nodes), nodes })
  const trace: Trace = {
    undeclaredKinds: [],
    nodes,
    ticksPerRound,
    notes: 0,
    bytes: 0,
    get rounds() {
      return rounds()
    },
    firstFrame,
    seek(frame, tick) {
      frame.tick = Math.min(tick, rounds() * ticksPerRound)
      sampler?.readStates(frame)
    },
    missing: ({ from }) => (from >= rounds() || holds(from) ? null : { from, to: from + 1 }),
    heldTo(round) {
      let last = round
      while (holds(last + 1)) last++
      return last
    },
    heldFrom(round) {
      let first = round
      while (holds(first - 1)) first--
      return first
    },
    holds: () => false,
    wordsOf: () => NO_WORDS,
    digestAt: () => EMPTY_DIGEST,
    listen: () => ignore,
    append: ignore,
    cut: ignore,
    restore: () => true,
  }
  const samples: RoundSamples = {
    get version() {
      return sampler?.version ?? 0
    },
    get member() {
      return options.view().member
    },
    get current() {
      return samples.at(shownRound())
    },
    get progress() {
      return sampler?.progress ?? null
    },
    at: (round) => sampler?.store.at(round) ?? null,
    history: (fromRound) => sampler?.history(fromRound, shownRound()) ?? NO_EVENTS,
    selectBlock(next) {
      block = next
      sampler?.refresh()
    },
    theory: (mode) => sampler?.theory(mode) ?? null,
    read: async (round, member, node) => (await load())?.read(round, member, node) ?? err('no-cluster'),
  }
  const wholeRound = (tick: number): number => Math.ceil(tick / ticksPerRound) * ticksPerRound

  return {
    kind: 'samples',
    samples,
    trace,
    details: {
      version: 0,
      capacity: 0,
      contentOf: () => null,
      timerOf: () => null,
      prefetch: ignore,
      cut: ignore,
      idle: async () => undefined,
    },
    get events() {
      return sampler?.events() ?? NO_EVENTS
    },
    start: () => settle(0),
    settle,
    settleInBackground: settle,
    async ensureInMemory(round, wanted) {
      await (await load())?.restore(round, wanted)
      return true
    },
    fork: async (scenario, tick) => (await load())?.fork(scenario, tick),
    restingTick: wholeRound,
    presentTick: (tick) => Math.max(wholeRound(tick), (sampler?.presentRound() ?? 0) * ticksPerRound),
    roundToPrefetch: (position, roundsPerSecond) =>
      Math.floor(position + 1 + (sampler?.leadRounds(roundsPerSecond) ?? 0)),
    refresh: () => sampler?.refresh(),
    dispose() {
      isDisposed = true
      sampler?.dispose()
    },
  }
}

function emptyNodeStates(
  nodes: number,
): Pick<Frame, 'up' | 'sinceTick' | 'reason' | 'frozen' | 'frozenTick'> {
  return {
    up: new Uint8Array(nodes).fill(1),
    sinceTick: new Int32Array(nodes),
    reason: new Uint16Array(nodes),
    frozen: new Uint8Array(nodes),
    frozenTick: new Int32Array(nodes),
  }
}
