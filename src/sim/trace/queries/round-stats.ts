/** Statistics of a run, round by round. */
import { LIVE } from '../../core/belief.ts'
import { frameAt, perTrace } from '../derived.ts'
import { createFold } from '../fold.ts'
import { isRunning } from '../frame.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'
import type { BeliefState } from './detection.ts'

/** The state at the end of a round, and its traffic. */
export interface RoundStats {
  readonly round: number
  readonly up: number
  /** How many members a running node believes live, itself included: mean, minimum and maximum. */
  readonly believed: number
  readonly least: number
  readonly most: number
  readonly messages: number
  readonly bytes: number
}

/** Returns the statistics of the rounds before `round`, starting at the earliest available. */
export function roundStatsBefore(trace: Trace, round: number): readonly RoundStats[] {
  const state = histories(trace).upTo(round)
  if (state === null) return []
  const until = Math.min(round, trace.rounds)
  const first = state.rounds[0]?.round ?? 0
  return state.rounds.slice(0, Math.max(0, until - first))
}

interface HistoryState {
  readonly rounds: RoundStats[]
  census: Census
}

const histories = perTrace((trace) =>
  createFold<HistoryState>(trace, {
    start(first) {
      const census = censusOf(frameAt(trace, first * trace.ticksPerRound))
      return { round: first, late: first > 0, state: { rounds: [], census } }
    },
    round: readRound,
    rewind(state, round) {
      while ((state.rounds.at(-1)?.round ?? -1) >= round) state.rounds.pop()
      state.census = censusOf(frameAt(trace, round * trace.ticksPerRound))
    },
  }),
)

/** Each node's actual state and its count of live members. */
interface Census extends Pick<BeliefState, 'up' | 'frozen'> {
  /** By observer: how many members it believes live. */
  readonly live: Int32Array
}

function censusOf({ nodes, up, frozen, beliefs }: BeliefState): Census {
  const live = new Int32Array(nodes)
  beliefs.forEach((belief, pair) => {
    const observer = Math.floor(pair / nodes)
    if (belief === LIVE) live[observer] = (live[observer] as number) + 1
  })
  return { up: up.slice(), frozen: frozen.slice(), live }
}

function readRound({ rounds, census }: HistoryState, words: Uint32Array, round: number): void {
  const { up, frozen, live } = census
  let messages = 0
  let bytes = 0
  readEvents(words, {
    down(_tick, node) {
      up[node] = 0
      frozen[node] = 0
      live[node] = 0
    },
    up(_tick, node) {
      up[node] = 1
    },
    froze(_tick, node) {
      frozen[node] = 1
    },
    resumed(_tick, node) {
      frozen[node] = 0
    },
    judge(_tick, observer, _subject, from, to) {
      live[observer] = (live[observer] as number) + Number(to === LIVE) - Number(from === LIVE)
    },
    send(_tick, _from, _seq, _to, _due, _kind, size) {
      messages++
      bytes += size
    },
  })
  rounds.push({ round, ...believedBy(census), messages, bytes })
}

export type Believed = Pick<RoundStats, 'up' | 'believed' | 'least' | 'most'>

/** Returns the same figures for a frame, which may lie within a round. */
export function believedIn(frame: BeliefState): Believed {
  return believedBy(censusOf(frame))
}

function believedBy(census: Census): Believed {
  const up = census.up.reduce((sum, one) => sum + one, 0)
  const counts = census.live.filter((_, node) => isRunning(census, node))
  if (counts.length === 0) return { up, believed: 0, least: 0, most: 0 }
  const sum = counts.reduce((total, count) => total + count, 0)
  return { up, believed: sum / counts.length, least: Math.min(...counts), most: Math.max(...counts) }
}
