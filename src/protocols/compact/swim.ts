/** SWIM for thousands of nodes: the rules are those of `swim.ts`, and only the lists are kept in less room. */
import { ABSENT, type Members, UNKNOWN } from '../../core/belief.ts'
import { type Env, glanceIn, type NodeState, type Outgoing, type Protocol } from '../../core/protocol.ts'
import type { NodeRange } from '../../core/shards.ts'
import { at, type ByMember, type RowField } from '../swim/by-member.ts'
import { patienceAmong } from '../swim/limits.ts'
import { membersOf } from '../swim/namesakes.ts'
import type { SWIM_PARAMETERS, SwimSettings } from '../swim/settings.ts'
import { freshRest, NOT_LISTED, plainLists, type SwimLists, type SwimState } from '../swim/state.ts'
import { swimDeclaration, swimWith } from '../swim.ts'
import { createOrders } from './order.ts'
import { createRows } from './rows.ts'
import { createSuspicions } from './suspicions.ts'
import { createTurned, type RowTurn } from './turn.ts'

/** What a list holds of whoever was never heard of: status, incarnation, … in the order of the fields below. */
const STRANGER = [NOT_LISTED, 0, ABSENT, 0, 0, ABSENT, UNKNOWN, 0, 0, 0, 0, 0]

/** The protocol for so many nodes, whose lists are in it: those of all, or of a shard's range. */
export function createCompactSwim(
  nodes: number,
  range?: NodeRange,
): Protocol<NodeState, typeof SWIM_PARAMETERS> {
  const turn: RowTurn = { row: 0 }
  const turnTo = ({ place }: Pick<Env, 'place'>): void => {
    turn.row = place
  }
  const rows = createRows(nodes, STRANGER, range)
  const field = (number: number): RowField => ({
    rows,
    get row() {
      return turn.row
    },
    field: number,
  })
  const lists = {
    statuses: field(0),
    incarnations: field(1),
    changedTicks: field(2),
    addresses: field(3),
    metas: field(4),
    stamps: field(5),
    beliefs: field(6),
    dismissed: field(7),
    notes: [field(8), field(9), field(10)] as const,
    order: createOrders(nodes, turn, range),
    suspicions: createSuspicions(nodes, turn, field(11)),
    changed: () => rows.othersIn(turn.row),
  }
  const rest = createTurned({ ...freshRest({ nextRoundTick: 0 }), quitTick: undefined }, nodes, turn)
  const state: SwimState = Object.assign(rest, lists)
  /** Turns it into that of a process which has just come up. */
  const stateFor = (env: Env<SwimSettings>): SwimState => {
    rows.clear(env.place)
    lists.order.splice(0, lists.order.length)
    lists.suspicions.clear(1 + patienceAmong(nodes, env.params).confirmations)
    return Object.assign(state, freshRest(env), { quitTick: undefined })
  }
  const { start, resume, onTick, onMessage, onLeave, onJoin, onRemove, garble } = swimWith(
    stateFor,
    membersIn,
  )
  /** Does what an operator says. */
  const obey = (plan: NodeState, env: Env, command: () => readonly Outgoing[] | undefined) => {
    turnTo(env)
    const outgoing = command() ?? []
    tell(plan, state)
    return outgoing
  }
  return {
    ...swimDeclaration,
    garble,
    start(env) {
      turnTo(env)
      return tell({ wakeTick: 0, sendTick: 0 }, start(env))
    },
    resume(_, env) {
      turnTo(env)
      // The lists of the last process are in the way of the next one's.
      return tell({ wakeTick: 0, sendTick: 0 }, resume({ ...state, ...copyOf(lists, nodes) }, env))
    },
    onTick(plan, env) {
      turnTo(env)
      const outgoing = onTick(state, env)
      tell(plan, state)
      return outgoing
    },
    onMessage(plan, message, env) {
      turnTo(env)
      const outgoing = onMessage(state, message, env)
      tell(plan, state)
      return outgoing
    },
    onLeave: (plan, env) => obey(plan, env, () => onLeave?.(state, env)),
    onJoin: (plan, through, env) => obey(plan, env, () => onJoin?.(state, through, env)),
    onRemove: (plan, member, env) => obey(plan, env, () => onRemove?.(state, member, env)),
    members(_, env) {
      turnTo(env)
      return membersIn(state, env)
    },
    glance(_, member, env) {
      turnTo(env)
      if (state.namesakes !== null) return glanceIn(membersIn(state, env), member)
      const { beliefs, stamps, order, departed, suspicions } = state
      return {
        belief: at(beliefs, member),
        stamp: at(stamps, member),
        live: order.length - departed.length - suspicions.size,
      }
    },
  }
}

/** What a member believes of the nodes, as arrays. */
function membersIn({ stamps, beliefs, notes, namesakes }: SwimState, env: Env): Members {
  const byName = {
    stamps: take(new Float64Array(env.nodes), stamps),
    beliefs: take(new Uint8Array(env.nodes), beliefs),
    notes: notes.map((note) => take(new Int32Array(env.nodes), note)),
  }
  return membersOf({ ...byName, namesakes }, env)
}

function take<List extends Uint8Array | Int32Array | Float64Array>(into: List, from: ByMember): List {
  for (let member = 0; member < into.length; member++) into[member] = at(from, member)
  return into
}

/** Tells whoever hosts a process what the process plans to do. */
function tell(plan: NodeState, { wakeTick, sendTick, quitTick }: NodeState): NodeState {
  plan.wakeTick = wakeTick
  plan.sendTick = sendTick
  if (quitTick !== undefined) plan.quitTick = quitTick
  return plan
}

/** The same lists as arrays. */
function copyOf(lists: SwimLists, nodes: number): SwimLists {
  const copy = plainLists({ nodes })
  take(copy.statuses, lists.statuses)
  take(copy.incarnations, lists.incarnations)
  take(copy.addresses, lists.addresses)
  take(copy.metas, lists.metas)
  copy.order.push(...lists.order)
  return copy
}
