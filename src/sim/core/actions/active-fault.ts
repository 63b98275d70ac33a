/** Resolves actions into active faults, each with a start tick and an end tick. */

import { hashString } from '../math/rng.ts'
import { valueIn } from '../parameters/parameter.ts'
import { NEVER } from '../time/clock.ts'
import { type Action, type ActionInterval, type Fault, FOR_TICKS, hasDuration } from './fault.ts'

/** An action, its fault and the ticks in which it is active. */
export interface ActiveFault extends ActionInterval {
  readonly fault: Fault
}

/** Returns the active fault of each action except calls, in action order. */
export function activeFaultsOf(actions: readonly Action[], faults: readonly Fault[]): readonly ActiveFault[] {
  type Draft = { -readonly [key in keyof ActiveFault]: ActiveFault[key] }
  const spans: Draft[] = []
  /** The faults that have not ended yet. */
  let open: Draft[] = []
  const occurrences = new Map<string, number>()
  for (const action of actions) {
    const fault = faults.find(({ kind }) => kind === action.kind)
    if (fault === undefined || fault.category === 'choice') continue
    if (fault.ends)
      open = open.filter((earlier) => {
        if (earlier.until <= action.at) return false
        const ends = fault.ends?.(action, earlier.action, earlier.fault) === true
        if (ends) earlier.until = action.at
        return !ends
      })
    const name = nameOf(action, fault)
    const before = occurrences.get(name) ?? 0
    occurrences.set(name, before + 1)
    const until = actionEndTick(action, fault)
    const span = { action, fault, from: action.at, until, key: hashString(`${name} ${before}`) }
    spans.push(span)
    if (until > action.at) open.push(span)
  }
  return spans
}

/** Returns the tick at which an action ends unless another ends it first. */
export function actionEndTick(action: Action, fault: Fault): number {
  if (!hasDuration(fault)) return action.at
  const forTicks = valueIn(action, FOR_TICKS)
  return forTicks === 0 ? NEVER : Math.min(NEVER, action.at + forTicks)
}

/** Identifies an action by its kind, tick and target. */
function nameOf(action: Action, { kind, fields }: Fault): string {
  const targets = fields.flatMap((field) =>
    field.kind === 'members' || (field.kind === 'number' && field.unit === 'member')
      ? [`${field.name}=${action[field.name]}`]
      : [],
  )
  return [kind, action.at, ...targets].join(' ')
}
