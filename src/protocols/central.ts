/**
 * A central monitor: each round every process calls the monitor, node 0, which answers with its list. The monitor alone
 * decides: whoever has not called for more than T_fail is dead, and everyone else believes what the list says. So do
 * load balancers and the masters of many systems. The price is 2 (n − 1) messages a round, all of them at one node, and a
 * death is known to all within T_fail, a round and the time of three messages; what a lost message failed to tell, the
 * next round tells.
 *
 * Taken for granted: that T_fail is longer than a round and a message together.
 *
 * Not promised: anything once the monitor has ended, for nobody watches it. Its own death is noticed by nobody, nor is any
 * other after it, and a fresh monitor knows nothing of those who died before it came. A member that only the monitor
 * cannot reach is dead to all.
 */
import { ABSENT, DEAD, LIVE, STALE } from '../core/belief.ts'
import { stampEntries } from '../core/inspection.ts'
import { silencePremise } from '../core/premise.ts'
import { good } from '../core/problem.ts'
import type { Declaration, Env, Outgoing, Protocol } from '../core/protocol.ts'
import { BASELINE_PARAMETERS, type BaselineEnv } from './baseline.ts'
import {
  type Beating,
  beat,
  countOf,
  dismiss,
  hear,
  planBeat,
  resumeBeating,
  startBeating,
  sweep,
} from './parts/counters.ts'

/** Who decides. */
export const MONITOR = 0
const REQUEST = 0
const REPLY = 1
const FAREWELL = 2
const BEAT_BYTES = 8
const BYTES_PER_ENTRY = 9

export const centralDeclaration: Declaration<typeof BASELINE_PARAMETERS> = {
  name: 'central',
  parameters: BASELINE_PARAMETERS,
  stamp: 'heartbeat',
  beliefs: [LIVE, DEAD],
  messageKinds: [
    { name: 'request', shape: 'ask', letter: 'Q' },
    { name: 'reply', shape: 'answer', letter: 'A' },
    { name: 'farewell', shape: 'letter', letter: 'F' },
  ],

  check: good,
  premise: silencePremise,
  answers: () => true,
}

export const central: Protocol<Beating, typeof BASELINE_PARAMETERS> = {
  ...centralDeclaration,

  start: (env) => startBeating(env, env.generation()),

  resume: (memory, env) => resumeBeating(memory, env, env.generation()),

  onTick(state, env) {
    // Only the monitor hears anybody's heartbeat, and so only it ever has a deadline.
    if (env.monotonicMs > state.deadlineMs) bury(state, env)
    const outgoing = env.tick >= state.roundTick ? beginRound(state, env) : []
    planBeat(state, env)
    return outgoing
  },

  onMessage(state, { from, kind, body }, env) {
    const list = body as Float64Array
    if (kind === REPLY) obey(state, list, env)
    else hear(state, from, list[from] as number, env.params, env)
    if (kind === FAREWELL && dismiss(state, from, list[from] as number, env.params, env))
      state.beliefs[from] = DEAD
    planBeat(state, env)
    return kind === REQUEST ? [answer(state, from)] : []
  },

  onLeave: (state, env) => (env.self === MONITOR ? [] : [call(state, FAREWELL, env)]),
  entries(body, kind) {
    const list = body as Float64Array
    if (kind !== REPLY) return stampEntries(list)
    const nodes = list.length / 2
    return stampEntries(list, nodes).map((entry) => ({
      ...entry,
      belief: list[nodes + entry.member] as number,
    }))
  },
  members: (state) => state,
}

/** What the monitor finds stale it declares dead. */
function bury(state: Beating, env: BaselineEnv): void {
  sweep(state, env.params, env)
  state.beliefs.forEach((belief, member) => {
    if (belief === STALE) state.beliefs[member] = DEAD
  })
}

function beginRound(state: Beating, env: Env): Outgoing[] {
  beat(state, env)
  return env.self === MONITOR ? [] : [call(state, REQUEST, env)]
}

/** Tells the monitor the own count. */
function call(state: Beating, kind: number, { self }: Env): Outgoing {
  return { to: MONITOR, kind, body: countOf(self, state), bytes: BEAT_BYTES }
}

/** The monitor's list: the counters, and behind them what it believes. */
function answer({ stamps, beliefs }: Beating, to: number): Outgoing {
  const nodes = stamps.length
  const body = new Float64Array(2 * nodes)
  body.set(stamps)
  body.set(beliefs, nodes)
  const entries = stamps.reduce((sum, stamp) => sum + (stamp === ABSENT ? 0 : 1), 0)
  return { to, kind: REPLY, body, bytes: entries * BYTES_PER_ENTRY }
}

/** Believes the monitor in all but of oneself. A list that is older than one that came before it is overtaken. */
function obey(state: Beating, list: Float64Array, { self }: Env): void {
  const { stamps, beliefs } = state
  const nodes = stamps.length
  if ((list[MONITOR] as number) < (stamps[MONITOR] as number)) return
  for (let member = 0; member < nodes; member++) {
    const count = list[member] as number
    if (member === self || count === ABSENT || count < (stamps[member] as number)) continue
    stamps[member] = count
    beliefs[member] = list[nodes + member] as number
  }
}
