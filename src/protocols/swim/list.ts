/**
 * A whole list, as push-pull sends it. Among thousands that knew each other from the start nearly every entry says what it
 * said then, and is no news to whoever holds the same. Where the state knows which have changed, only these are written out.
 */
import type { Env } from '../../core/protocol.ts'
import { at } from './by-member.ts'
import { aliveAs } from './roll.ts'
import { BURIED, GONE, SUSPECTED, type SwimState } from './state.ts'
import { accusationOf, aliveOf, leftOf, type Update } from './update.ts'

export interface List {
  readonly updates: readonly Update[]
  /** What is not written out; left out where all is. */
  readonly baseline?: Baseline
}

/** Whoever stands in the order and not in the updates is alive as at the start. */
interface Baseline {
  readonly order: Uint16Array
  /** How many these are. */
  readonly count: number
  readonly incarnation: number
}

/** The whole list, and Serf's list of those that have left; all began in `incarnation`. */
export function listOf(state: SwimState, incarnation: number, env: Env): List {
  const changed = changedIn(state)
  const order = changed && state.order.copy?.()
  if (!changed || !order) return { updates: entriesOf([...state.order], state, env) }
  const members = inOrder(changed, order)
  const baseline = { order, count: order.length - members.length, incarnation }
  return { updates: entriesOf(members, state, env), baseline }
}

/** The entries of a list that can be news to a member, in their order; without one, all of them. */
export function entriesFor({ updates, baseline }: List, reader?: SwimState): readonly Update[] {
  if (baseline === undefined) return updates
  const { order, incarnation } = baseline
  const written = new Map(updates.filter(({ word }) => word !== 'left').map((entry) => [entry.member, entry]))
  const changed = reader && changedIn(reader)
  const members = changed ? inOrder([...written.keys(), ...changed], order) : [...order]
  return [
    ...members.map((member) => written.get(member) ?? aliveOf(member, incarnation, 0, 0)),
    ...updates.filter(({ word }) => word === 'left'),
  ]
}

/** Who bears which name is kept apart from the lists, and may have changed for anybody. */
function changedIn(state: SwimState): readonly number[] | null {
  return state.namesakes === null ? (state.changed?.() ?? null) : null
}

/** Those of some members that stand in an order, each once and as they stand there. */
function inOrder(members: readonly number[], order: Uint16Array): number[] {
  const places = [...new Set(members)].map((member) => order.indexOf(member))
  return places.sort((a, b) => a - b).flatMap((place) => order[place] ?? [])
}

function entriesOf(members: readonly number[], state: SwimState, { self }: Env): Update[] {
  const { incarnations, dismissed } = state
  const list = members.map((member) => {
    const incarnation = at(incarnations, member)
    switch (at(state.statuses, member)) {
      case SUSPECTED:
        return accusationOf('suspect', member, incarnation, self)
      case BURIED:
        return accusationOf('dead', member, incarnation, self)
      case GONE:
        return accusationOf('dead', member, incarnation, member)
      default:
        return aliveAs(state, member)
    }
  })
  const left = members.filter((member) => at(dismissed, member) === 1)
  return [...list, ...left.map((member) => leftOf(member, at(incarnations, member)))]
}
