/**
 * Tracks which node holds each name when two processes share one, and translates member lists from name to
 * node index for the views. Lists are indexed by name, which equals the node index only without conflicts.
 *
 * memberlist identifies members by name, each with one address. An alive from another address is a conflict,
 * which is reported to the delegate and otherwise ignored (state.go, aliveNode). So the second process stays
 * unknown, however healthy, until the first has left, been reaped or been dead for longer than
 * `deadReclaimMs`.
 */
import { ABSENT, LIVE, type Members, REMOVED, UNKNOWN } from '../../core/members/belief.ts'
import type { Env } from '../../core/protocol.ts'
import { at, type ByMember } from './by-member.ts'

/** Which node holds which name, once there is a conflict. */
export interface NameConflicts {
  /** By name: the node that holds it. */
  readonly holders: Int32Array
  /** By node: 1 if it lost its name to another node, or claims this process's name. */
  readonly nameless: Uint8Array
}

/** Part of a member's state. */
interface Named {
  readonly stamps: ByMember
  readonly beliefs: ByMember
  readonly notes: readonly ByMember[]
  nameConflicts: NameConflicts | null
}

/** Returns the node that holds a member's name, as far as this process knows. */
export function nameHolder(
  { nameConflicts }: { readonly nameConflicts: NameConflicts | null },
  member: number,
): number {
  return nameConflicts?.holders[member] ?? member
}

/** Records which node holds a member's name. */
export function setNameHolder(state: Named, member: number, holder: number, { nodes }: Env): void {
  const before = nameHolder(state, member)
  if (holder === before) return
  const { holders, nameless } = conflictsOf(state, nodes)
  holders[member] = holder
  // A process that is just starting has not been listed yet, even by itself.
  if (at(state.stamps, member) !== ABSENT || at(state.beliefs, member) === REMOVED) nameless[before] = 1
}

/** Records that a node announced itself but was not admitted. */
export function markNameless(state: Named, holder: number, { nodes }: Env): void {
  conflictsOf(state, nodes).nameless[holder] = 1
}

function conflictsOf(state: Named, nodes: number): NameConflicts {
  state.nameConflicts ??= {
    holders: Int32Array.from({ length: nodes }, (_, node) => node),
    nameless: new Uint8Array(nodes),
  }
  return state.nameConflicts
}

/** Whether the member has ever listed a node. */
export function hasSeen(state: Named, node: number, env: Env): boolean {
  const { nameConflicts } = state
  const belief =
    nameConflicts === null ? at(state.beliefs, node) : byNode(state, nameConflicts, env).beliefs[node]
  return belief !== UNKNOWN
}

/** Returns the member list indexed by node. */
export function membersByNode(state: Named & Members, env: Env): Members {
  return state.nameConflicts === null ? state : byNode(state, state.nameConflicts, env)
}

function byNode(state: Named, conflicts: NameConflicts, { nodes, self, nodeIndex: own }: Env): Members {
  const stamps = new Float64Array(nodes).fill(ABSENT)
  const beliefs = conflicts.nameless.map((isNameless) => (isNameless ? REMOVED : UNKNOWN))
  const notes = state.notes.map(() => new Int32Array(nodes))
  conflicts.holders.forEach((holder, member) => {
    const belief = at(state.beliefs, member)
    // A node that has had two names keeps the live entry; the process itself uses its current name.
    if (belief === UNKNOWN || (holder === own ? member !== self : beliefs[holder] === LIVE)) return
    beliefs[holder] = belief
    stamps[holder] = at(state.stamps, member)
    for (const [i, note] of notes.entries()) note[holder] = at(state.notes[i] as ByMember, member)
  })
  return { stamps, beliefs, notes }
}
