/**
 * How Serf settles who keeps a name (hashicorp/serf, serf.go, resolveNodeConflict): whoever hears that another process bears
 * its name asks everybody whom they mean by it, and if most of the answers do not name it, or none comes, it ends itself. So
 * does a process that comes back at a new address before its death was noticed. Consul has that switched off.
 */
import { UNKNOWN } from '../../core/belief.ts'
import { log10 } from '../../core/logarithm.ts'
import type { Env, Outgoing } from '../../core/protocol.ts'
import { tickIn } from '../../core/timer.ts'
import { at } from './by-member.ts'
import { placeOf } from './namesakes.ts'
import { enqueue } from './queue.ts'
import { isThere } from './roll.ts'
import type { SwimSettings } from './settings.ts'
import type { SwimState } from './state.ts'
import { questionOf, type Update, weightOf } from './update.ts'
import { letterTo, VOTE } from './wire.ts'

/** A question is out for so many gossip intervals, and for as many more with each digit of the cluster's size. */
const INTERVALS = 16
const NOBODY = -1

/** Asks everybody whom they mean by the member's own name. */
export function callVote(state: SwimState, settings: SwimSettings, env: Env): void {
  if (settings.dialect !== 'serf' || state.vote !== null) return
  const there = [...state.order].filter((member) => isThere(at(state.statuses, member))).length
  const endTick = tickIn(INTERVALS * settings.gossipIntervalMs * Math.ceil(log10(there + 1)), env)
  state.vote = { asked: env.tick, endTick, answers: 0, agreeing: 0 }
  passQuestionOn(
    state,
    questionOf(env.self, env.tick, env.place, at(state.addresses, env.self)),
    settings,
    env,
  )
}

/** Answers a question that was not heard before, unless it is about oneself, and has it passed on. */
export function answerVote(state: SwimState, question: Update, settings: SwimSettings, env: Env): Outgoing[] {
  const { member, incarnation: asked, place, address } = question
  if (place === env.place || asked <= (state.heardVotes[place] ?? NOBODY)) return []
  state.heardVotes[place] = asked
  passQuestionOn(state, question, settings, env)
  if (member === env.self) return []
  const isMeant = at(state.beliefs, member) !== UNKNOWN && at(state.addresses, member) === address
  const target = isMeant ? placeOf(state, member) : NOBODY
  return [letterTo(state, place, VOTE, { ping: asked, target }, [], settings)]
}

/** Somebody has answered: it means the node at `place`. */
export function countVote({ vote }: SwimState, asked: number, place: number, env: Env): void {
  if (vote === null || vote.asked !== asked) return
  vote.answers++
  if (place === env.place) vote.agreeing++
}

/** Ends the vote when its time is over, and the process with it when it has lost. */
export function closeVote(state: SwimState, env: Env): void {
  const { vote } = state
  if (vote === null || env.tick < vote.endTick) return
  state.vote = null
  const majority = Math.floor(vote.answers / 2) + 1
  if (vote.agreeing < majority) state.quitTick = env.tick + env.params.latencyMinTicks
}

function passQuestionOn(state: SwimState, question: Update, settings: SwimSettings, env: Env): void {
  // It stands beside whatever else is passed on, and there is one for each who asks.
  enqueue(state.queue, 2 * env.nodes + question.place, question, weightOf(question, settings))
}
