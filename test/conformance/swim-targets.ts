/**
 * Adapts the vectors for whom a SWIM member may contact. A vector lists all allowed members, or some
 * forbidden ones. The choice is random, so it is repeated with many seeds and every allowed member must be
 * picked at least once.
 */
import { createRng } from '../../src/sim/core/math/rng.ts'
import { enqueue } from '../../src/sim/protocols/swim/broadcast-queue.ts'
import { gossip } from '../../src/sim/protocols/swim/gossip.ts'
import { pushPull } from '../../src/sim/protocols/swim/push-pull.ts'
import type { PlainState } from '../../src/sim/protocols/swim/state.ts'
import { nextTarget, pickHelpers } from '../../src/sim/protocols/swim/targets.ts'
import { aliveUpdate } from '../../src/sim/protocols/swim/update.ts'
import type { Member } from '../support/member.ts'
import { indexOf } from './names.ts'
import { type Called, claim, type SwimCase } from './swim-case.ts'
import { type Reader, takeAny } from './vector.ts'

const THROWS = 400

interface Request {
  readonly count: number
  readonly except: number
}

/** Contacts a member, or none, using the world's RNG. */
type Call = (state: PlainState, env: Member['env'], request: Request) => readonly number[]

const CALLS: Readonly<Record<string, Call>> = {
  'gossip-tick': (state, env, { count }) => {
    enqueue(state.queue, env.self, aliveUpdate(env.self, 1, 0, 0), 1)
    return gossip(state, count, env.params, env).map(({ to }) => to)
  },
  'pushpull-tick': (state, env) => pushPull(state, env.params, env).map(({ to }) => to),
  'probe-round': (state, env) => {
    const target = nextTarget(state, env.params, env)
    return target < 0 ? [] : [target]
  },
  'indirect-probe': (state, env, { count, except }) => pickHelpers(state, count, except, env.params, env),
}

/** Whether an event makes the member contact another. */
export function isCall(type: unknown): boolean {
  return Object.hasOwn(CALLS, String(type))
}

/**
 * Returns every member that may be contacted. The state is unchanged, unless the vector gives the probe
 * order, in which case the member really probes.
 */
export function calledIn({ names, member, isOrdered }: SwimCase, type: string, event: Reader): Called {
  const { env, settings } = member
  const { indirectChecks, gossipNodes } = settings
  const count = event.number('k', type === 'indirect-probe' ? indirectChecks : gossipNodes)
  const target = takeAny(event, ['target', 'node'])
  const except = target === undefined ? -1 : indexOf(names, String(target))
  const isTurn = isOrdered && type === 'probe-round'
  let state = structuredClone(member.state)
  const called = new Set<string>()
  let max = 0
  for (let i = 0; i < THROWS; i++) {
    if (isTurn) state = structuredClone(member.state)
    const rng = (purpose: string) => createRng(i, env.self, env.tick, purpose)
    const picked = (CALLS[type] as Call)(state, { ...env, rng }, { count, except })
    claim(new Set(picked).size === picked.length, 'a member is contacted twice in one round')
    for (const to of picked) called.add(names[to] ?? '')
    max = Math.max(max, picked.length)
  }
  if (isTurn) nextTarget(member.state, settings, env)
  return { names: called, max }
}

/** The remaining expectations list the allowed or the forbidden members. */
export function compareAllowed(wanted: Reader, { names: called, max }: Called): void {
  if (wanted.has('count')) claim(wanted.number('count') === max, `${max} are called at once`)
  for (const key of wanted.left()) {
    const given = wanted.take(key)
    const named = given === null ? [] : [given].flat().map(String)
    const holds = /^(not?|never|forbidden|excluded)([A-Z]|$)/.test(key)
      ? named.every((name) => !called.has(name))
      : [...named].sort().join() === [...called].sort().join()
    claim(holds, `called are ${[...called].join(', ') || 'none'}, against ${key}`)
  }
}
