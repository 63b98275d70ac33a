/** Works out which faults apply to a target at the cursor, and which of their fields the target fills in. */

import { scheduledTruths } from '../../../session/commands/action-target.ts'
import type { Run } from '../../../session/session.ts'
import { targetNode } from '../../../session/topic/topic.ts'
import type { ActiveFault } from '../../../sim/core/actions/active-fault.ts'
import { type Fault, suitsProtocol } from '../../../sim/core/actions/fault.ts'
import { hasStamps, tableOf } from '../../../sim/core/members/holding.ts'
import { formatMembers } from '../../../sim/core/members/member-set.ts'
import { type Truth, truthAfter } from '../../../sim/core/members/truth.ts'
import type { Parameter, ParameterValue, Params } from '../../../sim/core/parameters/parameter.ts'
import type { Declaration } from '../../../sim/core/protocol.ts'
import type { Action } from '../../../sim/core/scenario.ts'
import type { TimeBase } from '../../../sim/core/time/clock.ts'
import { FAULTS } from '../../../sim/faults/registry.ts'
import { truthOf } from '../../../sim/trace/frame.ts'
import type { MenuTarget } from '../../../views/menu-request.ts'
import type { MenuDefaults } from './menu-defaults.ts'

/** What a fault can be injected into. A scheduled action is edited instead. */
export type InjectionTarget = Exclude<MenuTarget, { readonly kind: 'action' }>

export interface FaultChoice {
  readonly fault: Fault
  /** The field values that the target determines. */
  readonly given: Params
  /** The fields that the user still has to set or may change. */
  readonly fields: readonly Parameter[]
}

/** The other nodes cannot tell a crash from a kill, so only scripts and files offer it. */
const NOT_OFFERED = 'crash'

const PLAINEST = { node: 'kill', link: 'cut', message: 'drop', cluster: 'partition' } as const

/** Returns the faults that apply to a target in the current state. */
export function faultChoicesFor(target: InjectionTarget, context: FaultContext): readonly FaultChoice[] {
  const found = FAULTS.filter(
    (fault) => fault.kind !== NOT_OFFERED && appliesTo(fault, target) && suitsProtocol(fault, context),
  )
  // A protocol's own actions come first, then the plainest fault, then the others for exactly this kind of target.
  const rank = ({ table, kind, targetKind }: Fault): number => {
    if (table) return 3
    if (kind === PLAINEST[target.kind]) return 2
    return targetKind === target.kind ? 1 : 0
  }
  const ordered = [...found].sort((a, b) => rank(b) - rank(a))
  return ordered.flatMap((fault) => {
    const given = fieldsFromTarget(fault, target)
    if (!changesAnything(fault, { at: 0, kind: fault.kind, ...given }, context)) return []
    const hidden = HIDDEN[target.kind]
    return [{ fault, given, fields: fault.fields.filter(({ name }) => !hidden.includes(name)) }]
  })
}

/** The node that the menu of faults offers first: the selected or focus member or, if it is down, one that is not. */
export function nodeToBreak(run: Run): number {
  const { up } = run.frame
  const node = targetNode(run)
  return up[node] === 1 ? node : Math.max(0, up.indexOf(1))
}

/** Whether to print a fault's expected effect. For most faults it holds only for member lists with stamps. */
export function hasExpectedEffect(fault: Fault, context: FaultContext): boolean {
  return !context.isPresented && (hasStamps(context) || fault.table !== undefined)
}

/** Whether a fault applies to a stream, which never duplicates or corrupts data. */
export function appliesToStream({ fault, given }: FaultChoice): boolean {
  if (fault.category !== 'message') return true
  const { does } = fault.touch({ at: 0, kind: fault.kind, ...given })
  return does !== 'duplicate' && does !== 'flip'
}

/** The cluster as a target also gets the faults that affect any number of links. */
function appliesTo(fault: Fault, { kind }: InjectionTarget): boolean {
  if (kind !== 'cluster') return fault.targetKind === kind
  return (
    fault.targetKind === 'cluster' || fault.fields.some((field) => field.kind === 'members' && !field.proper)
  )
}

/** Fields that the target makes redundant. */
const HIDDEN: Readonly<Record<InjectionTarget['kind'], readonly string[]>> = {
  node: ['node'],
  message: ['from', 'seq'],
  link: [],
  cluster: [],
}

function fieldsFromTarget(fault: Fault, target: InjectionTarget): Params {
  switch (target.kind) {
    case 'node':
      return { node: target.node }
    case 'message':
      return { from: target.from, seq: target.seq }
    case 'link':
      return Object.fromEntries(fault.fields.flatMap((field) => linkEndFields(field, target)))
    case 'cluster':
      return {}
  }
}

/**
 * Fills in a link's ends. A member-set field gets both ends, so that the fault applies in both directions.
 */
function linkEndFields(
  field: Parameter,
  { from, to }: Extract<InjectionTarget, { kind: 'link' }>,
): readonly (readonly [string, ParameterValue])[] {
  if (field.kind === 'members') return [[field.name, formatMembers([from, to])]]
  if (field.name === 'from') return [[field.name, from]]
  return field.name === 'to' ? [[field.name, to]] : []
}

function changesAnything(fault: Fault, action: Action, context: FaultContext): boolean {
  const { truths, inForce, removes, names } = context
  // These corrupt a member's stamp, and a node table's messages have none.
  if (tableOf(context) && (fault.category === 'corruption' || fault.kind === 'flip')) return false
  const { node } = action
  const truth = typeof node === 'number' ? truths[node] : undefined
  if (fault.category === 'recovery')
    return inForce.some((activeFault) => fault.ends?.(action, activeFault.action, activeFault.fault) === true)
  const change = fault.category === 'process' ? fault.change(action) : null
  if (change?.does === 'impersonate') return names
  if (truth === undefined) return true
  if (change === null) return truth !== 'down'
  if (change.does === 'remove') return removes
  if (change.does === 'write') return truth === 'up'
  // A restart leaves a running node up, but as a new process.
  return change.does === 'restart' || truthAfter(truth, change) !== truth
}

export interface FaultContext extends Pick<Declaration, 'holds' | 'persistsState'> {
  /** The time base. */
  readonly timeBase: TimeBase
  readonly nodes: number
  readonly maxNodes: number
  readonly truths: readonly Truth[]
  /** Whether some messages travel by stream, so that a fault can target one transport. */
  readonly streams: boolean
  /** Whether an operator can remove a member with a command. */
  readonly removes: boolean
  /** Whether a process can claim another's name or address. */
  readonly names: boolean
  /** The active faults. */
  readonly inForce: readonly ActiveFault[]
  /** A class may be asked to predict a fault's effect, so the menu must not give it away. */
  readonly isPresented?: boolean
  readonly defaults?: MenuDefaults | undefined
}

/** Returns the fault context of the frame on screen. */
export function faultContextOf(run: Run): FaultContext {
  const { frame, shownTick } = run
  const { scenario, wantedScenario } = run.store.get()
  // The frame is empty while a run opens.
  const truths = run.isOpening
    ? scheduledTruths(run, run.wantedTick)
    : Array.from({ length: scenario.nodes }, (_, node) => truthOf(frame, node))
  const inForce = run.schedule.activeFaults.filter(
    ({ from, until }) => from <= shownTick && shownTick < until,
  )
  return {
    timeBase: scenario.params,
    // A node that was just added has taken its id, although it is not drawn yet.
    nodes: wantedScenario.nodes,
    maxNodes: run.registry.maximumNodes,
    truths,
    inForce,
    isPresented: run.viewState.get().present,
    holds: run.protocol.holds,
    persistsState: run.protocol.persistsState,
    streams: run.protocol.streams?.(scenario.params) === true,
    removes: run.protocol.removes?.(scenario.params) === true,
    names: run.protocol.names?.(scenario.params) === true,
  }
}

/** Returns the other end of the link that the menu first offers for a node. */
export function linkPartnerOf(node: number, { defaults, nodes }: FaultContext): number {
  const partner = Number(defaults?.cut?.to ?? 0)
  return node === partner ? (node + 1) % nodes : partner
}
