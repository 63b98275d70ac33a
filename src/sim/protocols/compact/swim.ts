/** SWIM for large clusters: the rules of `../swim.ts` with compact storage for the lists. */
import { ABSENT, type Members, UNKNOWN } from '../../core/members/belief.ts'
import {
  type Env,
  type NodeState,
  type Outgoing,
  type Protocol,
  summarizeMember,
} from '../../core/protocol.ts'
import type { NodeRange } from '../../core/shards.ts'
import { at, type ByMember, type RowField } from '../swim/by-member.ts'
import { suspicionBounds } from '../swim/limits.ts'
import { membersByNode } from '../swim/name-conflicts.ts'
import type { SWIM_PARAMETERS, SwimSettings } from '../swim/settings.ts'
import { initialScalars, NOT_LISTED, plainLists, type SwimLists, type SwimState } from '../swim/state.ts'
import { swimDeclaration, swimWith } from '../swim.ts'
import { createOrders } from './probe-order.ts'
import { createRows, createRowView, type RowCursor } from './rows.ts'
import { createSuspicions } from './suspicions.ts'

/** The record of an unknown member: status, incarnation, … in the order of the fields below. */
const UNKNOWN_RECORD = [NOT_LISTED, 0, ABSENT, 0, 0, ABSENT, UNKNOWN, 0, 0, 0, 0, 0, 0]

/** Creates the protocol together with the lists of all nodes, or of one shard's range. */
export function createCompactSwim(
  nodes: number,
  range?: NodeRange,
): Protocol<NodeState, typeof SWIM_PARAMETERS> {
  const cursor: RowCursor = { row: 0 }
  const selectRow = ({ nodeIndex }: Pick<Env, 'nodeIndex'>): void => {
    cursor.row = nodeIndex
  }
  const rows = createRows(nodes, UNKNOWN_RECORD, range)
  const field = (index: number): RowField => ({ rows, cursor, field: index })
  const lists = {
    statuses: field(0),
    incarnations: field(1),
    changedTicks: field(2),
    addresses: field(3),
    metas: field(4),
    stamps: field(5),
    beliefs: field(6),
    leaveIntents: field(7),
    notes: [field(8), field(9), field(10)] as const,
    order: createOrders(nodes, cursor, range),
    suspicions: createSuspicions(nodes, cursor, field(11)),
    readmissions: field(12),
    changed: () => rows.othersIn(cursor.row),
  }
  const rest = createRowView({ ...initialScalars({ nextRoundTick: 0 }), quitTick: undefined }, nodes, cursor)
  const state: SwimState = Object.assign(rest, lists)
  /** Resets the current row for a newly started process. */
  const stateFor = (env: Env<SwimSettings>): SwimState => {
    rows.clear(env.nodeIndex)
    lists.order.splice(0, lists.order.length)
    lists.suspicions.clear(1 + suspicionBounds(nodes, env.params).confirmations)
    return Object.assign(state, initialScalars(env), { quitTick: undefined })
  }
  const { start, resume, onTick, onMessage, onLeave, onJoin, onRemove, garble } = swimWith(
    stateFor,
    membersIn,
  )
  /** Runs an operator's command. */
  const runCommand = (hostState: NodeState, env: Env, command: () => readonly Outgoing[] | undefined) => {
    selectRow(env)
    const outgoing = command() ?? []
    copyTicks(hostState, state)
    return outgoing
  }
  return {
    ...swimDeclaration,
    garble,
    start(env) {
      selectRow(env)
      return copyTicks({ wakeTick: 0, sendTick: 0 }, start(env))
    },
    resume(_, env) {
      selectRow(env)
      // Copy the old process's lists, since the new one overwrites the row.
      return copyTicks({ wakeTick: 0, sendTick: 0 }, resume({ ...state, ...copyOf(lists, nodes) }, env))
    },
    onTick(hostState, env) {
      selectRow(env)
      const outgoing = onTick(state, env)
      copyTicks(hostState, state)
      return outgoing
    },
    onMessage(hostState, message, env) {
      selectRow(env)
      const outgoing = onMessage(state, message, env)
      copyTicks(hostState, state)
      return outgoing
    },
    onLeave: (hostState, env) => runCommand(hostState, env, () => onLeave?.(state, env)),
    onJoin: (hostState, through, env) => runCommand(hostState, env, () => onJoin?.(state, through, env)),
    onRemove: (hostState, member, env) => runCommand(hostState, env, () => onRemove?.(state, member, env)),
    members(_, env) {
      selectRow(env)
      return membersIn(state, env)
    },
    summarize(_, member, env) {
      selectRow(env)
      if (state.nameConflicts !== null) return summarizeMember(membersIn(state, env), member)
      const { beliefs, stamps, order, departed, suspicions } = state
      return {
        belief: at(beliefs, member),
        stamp: at(stamps, member),
        live: order.length - departed.length - suspicions.size,
      }
    },
  }
}

/** Returns the node's member list as plain arrays. */
function membersIn({ stamps, beliefs, notes, nameConflicts }: SwimState, env: Env): Members {
  const byName = {
    stamps: take(new Float64Array(env.nodes), stamps),
    beliefs: take(new Uint8Array(env.nodes), beliefs),
    notes: notes.map((note) => take(new Int32Array(env.nodes), note)),
  }
  return membersByNode({ ...byName, nameConflicts }, env)
}

function take<List extends Uint8Array | Int32Array | Float64Array>(into: List, from: ByMember): List {
  for (let member = 0; member < into.length; member++) into[member] = at(from, member)
  return into
}

/** Copies the process's wake, send and quit ticks to the state that its host sees. */
function copyTicks(hostState: NodeState, { wakeTick, sendTick, quitTick }: NodeState): NodeState {
  hostState.wakeTick = wakeTick
  hostState.sendTick = sendTick
  if (quitTick !== undefined) hostState.quitTick = quitTick
  return hostState
}

/** Copies the lists that survive a restart into plain arrays. */
function copyOf(lists: SwimLists, nodes: number): SwimLists {
  const copy = plainLists({ nodes })
  take(copy.statuses, lists.statuses)
  take(copy.incarnations, lists.incarnations)
  take(copy.addresses, lists.addresses)
  take(copy.metas, lists.metas)
  copy.order.push(...lists.order)
  return copy
}
