/**
 * Generates a seeded random schedule of faults from their declarations, so new faults are fuzzed
 * automatically.
 */

import { createRng, type Rng } from '../math/rng.ts'
import { formatMembers } from '../members/member-set.ts'
import {
  defaultOf,
  type NumberParameter,
  type Parameter,
  type ParameterValue,
} from '../parameters/parameter.ts'
import type { Declaration } from '../protocol.ts'
import { type Action, readAction } from '../scenario.ts'
import { type Fault, suitsProtocol } from './fault.ts'

export interface FuzzOptions {
  readonly faults: readonly Fault[]
  /** Without it, only the faults that suit every protocol are drawn. */
  readonly protocol?: Pick<Declaration, 'holds'>
  readonly nodes: number
  readonly seed: number
  /** Faults start in these ticks; `until` is exclusive. */
  readonly from: number
  readonly until: number
  /** The number of faults to draw. */
  readonly count: number
}

/** One in this many lasting faults has no end of its own. */
const ENDLESS = 6
/** Sequence numbers are kept small so that some of them match in-flight messages. */
const SMALL_SEQ = 60
const MAX_OFFSET_MS = 12_000

/** A protocol's own actions are drawn this many times as often, or most runs would have no data to break. */
const OWN_WEIGHT = 8

/** Returns the faults to draw from, each as often as its weight. */
export function faultPool(faults: readonly Fault[], protocol?: FuzzOptions['protocol']): readonly Fault[] {
  return faults
    .filter((fault) => suitsProtocol(fault, protocol))
    .flatMap((fault) => Array.from({ length: fault.table ? OWN_WEIGHT : 1 }, () => fault))
}

/** Returns the random actions, in tick order. Deterministic. */
export function randomFaults({ faults, protocol, nodes, seed, from, until, count }: FuzzOptions): Action[] {
  const pool = faultPool(faults, protocol)
  const actions: Action[] = []
  for (let i = 0; i < count; i++) {
    const rng = createRng(seed, i, from, 'storm')
    const fault = pool[rng.below(pool.length)] as Fault
    const raw: Record<string, ParameterValue> = { at: from + rng.below(until - from), kind: fault.kind }
    for (const field of fault.fields) raw[field.name] = drawField(field, nodes, until - from, rng)
    const read = readAction(raw, { faults, nodes })
    // Skip invalid draws, such as a cut from a node to itself.
    if (read.ok) actions.push(read.value)
  }
  return actions.sort((a, b) => a.at - b.at)
}

function drawField(field: Parameter, nodes: number, ticks: number, rng: Rng): ParameterValue {
  switch (field.kind) {
    case 'switch':
      return rng.below(2) === 1
    case 'choice':
      return field.choices[rng.below(field.choices.length)] as string
    case 'members':
      return drawMembers(field.proper, nodes, rng)
    case 'number':
      return drawNumber(field, nodes, ticks, rng)
  }
}

/** A set that may include all members does so half of the time. */
function drawMembers(proper: boolean, nodes: number, rng: Rng): string {
  if (!proper && rng.below(2) === 0) return ''
  const members = Array.from({ length: nodes }, (_, member) => member)
  return formatMembers(members.filter(() => rng.below(2) === 0))
}

function drawNumber(field: NumberParameter, nodes: number, ticks: number, rng: Rng): number {
  const { minimum, maximum, unit, name } = field
  const defaultValue = defaultOf(field, {})
  switch (unit) {
    case 'member':
      return rng.below(nodes)
    case 'message':
      return rng.below(SMALL_SEQ)
    case 'ticks':
      if (name === 'forTicks')
        return minimum === 0 && rng.below(ENDLESS) === 0 ? 0 : Math.max(minimum, 1 + rng.below(ticks))
      return Math.min(maximum, minimum + rng.below(2 * defaultValue + 1))
    case 'ms':
      return Math.max(minimum, Math.min(maximum, rng.below(2 * MAX_OFFSET_MS + 1) - MAX_OFFSET_MS))
    default:
      return minimum + rng.below(maximum - minimum + 1)
  }
}
