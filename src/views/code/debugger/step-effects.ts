/** Computes the effects of each step of a call, and finds the steps that change something. */

import type { LineStep, NamedValue } from '../../../sim/script/line-recorder.ts'
import type { ReplayedCall } from '../../../sim/script/replay-call.ts'
import type { Value } from '../../../sim/script/value.ts'

interface StepEffects {
  /** Assignments to local variables. */
  readonly localChanges: readonly Assignment[]
  /** Changes to the node's state. */
  readonly stateChanges: readonly Assignment[]
  readonly rng: LineStep['rng']
  readonly sent: LineStep['sent']
  /** The script function that the line calls, or null. */
  readonly calls: string | null
  /** Whether the function returns after this step. */
  readonly ends: boolean
}

/** A variable or array element and its new value, which is undefined if it was removed. */
export interface Assignment {
  readonly path: string
  readonly value: Value | undefined
}

export function stepEffects({ steps }: ReplayedCall, at: number): StepEffects {
  const step = steps[at] as LineStep
  const after = steps.find((candidate, i) => i > at && isOfSameCall(candidate, step))
  const follows = steps[at + 1]
  return {
    localChanges:
      after === undefined ? [] : after.locals.filter((local) => isNew(local, step.locals)).map(assigned),
    stateChanges: step.changes.map(({ path, after: value }) => ({ path, value })),
    rng: step.rng,
    sent: step.sent,
    calls: follows?.caller === at ? follows.routine : null,
    ends: after === undefined,
  }
}

/** Returns the node's state and the local variables once a step has run. */
export function variablesAfter(
  followed: ReplayedCall,
  at: number,
): Record<'state' | 'locals', readonly NamedValue[]> {
  const { locals } = followed.steps[at] as LineStep
  const fresh = stepEffects(followed, at).localChanges.map(({ path, value }) => ({ name: path, value }))
  const old = locals.map((one) => fresh.find(({ name }) => name === one.name) ?? one)
  return {
    state: followed.steps[at + 1]?.globals ?? followed.globals,
    locals: [...old, ...fresh.filter(({ name }) => !locals.some((one) => one.name === name))],
  }
}

/** Returns the next (1) or previous (−1) step that changes or sends something, or null. */
export function findChangingStep(followed: ReplayedCall, at: number, direction: -1 | 1): number | null {
  for (let i = at + direction; i >= 0 && i < followed.steps.length; i += direction)
    if (changesSomething(followed, i)) return i
  return null
}

/** Whether the step changes the node's state, sends a message, or mutates a local array or object. */
function changesSomething(followed: ReplayedCall, at: number): boolean {
  const { changes, sent, locals } = followed.steps[at] as LineStep
  if (changes.length + sent.length > 0) return true
  const { localChanges } = stepEffects(followed, at)
  return localChanges.some(
    ({ path, value }) => value instanceof Object && locals.some(({ name }) => name === path),
  )
}

/** Compares the routine too, because consecutive top-level handlers both have no caller. */
function isOfSameCall(one: LineStep, other: LineStep): boolean {
  return one.caller === other.caller && one.routine === other.routine
}

function isNew({ name, value }: NamedValue, before: readonly NamedValue[]): boolean {
  const known = before.find((local) => local.name === name)
  return known === undefined || !Object.is(known.value, value)
}

function assigned({ name, value }: NamedValue): Assignment {
  return { path: name, value }
}
