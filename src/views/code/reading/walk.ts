/** The steps of a call as somebody goes through them: what came of each line, and where a change is. */
import type { FollowedInvocation } from '../../../code/follow.ts'
import type { LineStep, Named } from '../../../code/recording.ts'
import type { Value } from '../../../code/value.ts'

/** What came of a line. */
export interface LineOutcome {
  /** What the function's own names stand for since. */
  readonly named: readonly Assigned[]
  /** What is different in what the node keeps. */
  readonly kept: readonly Assigned[]
  readonly dice: LineStep['dice']
  readonly sent: LineStep['sent']
  /** The function of the text that runs next, because the line calls it; null when it calls none. */
  readonly calls: string | null
  /** Whether the function has come to its end. */
  readonly ends: boolean
}

/** A name, or an entry of a list, and what stands there now; undefined when it is gone. */
export interface Assigned {
  readonly path: string
  readonly value: Value | undefined
}

/** What came of a step. */
export function outcomeOf({ steps }: FollowedInvocation, at: number): LineOutcome {
  const step = steps[at] as LineStep
  const after = steps.find((later, i) => i > at && isOfSameCall(later, step))
  const follows = steps[at + 1]
  return {
    named: after === undefined ? [] : after.locals.filter((local) => isNew(local, step.locals)).map(assigned),
    kept: step.changes.map(({ path, after: value }) => ({ path, value })),
    dice: step.dice,
    sent: step.sent,
    calls: follows?.caller === at ? follows.routine : null,
    ends: after === undefined,
  }
}

/** The next step, or the last one when `way` is −1, at which something is changed or sent; null when there is none. */
export function changeBeside(followed: FollowedInvocation, at: number, way: -1 | 1): number | null {
  for (let i = at + way; i >= 0 && i < followed.steps.length; i += way)
    if (changesSomething(followed, i)) return i
  return null
}

/** Whether the node comes to keep something else, sends, or changes a list that it is making. */
function changesSomething(followed: FollowedInvocation, at: number): boolean {
  const { changes, sent, locals } = followed.steps[at] as LineStep
  if (changes.length + sent.length > 0) return true
  const { named } = outcomeOf(followed, at)
  return named.some(({ path, value }) => value instanceof Object && locals.some(({ name }) => name === path))
}

/** Two functions that are called from outside have no caller, and one runs after the other. */
function isOfSameCall(one: LineStep, other: LineStep): boolean {
  return one.caller === other.caller && one.routine === other.routine
}

function isNew({ name, value }: Named, before: readonly Named[]): boolean {
  const known = before.find((local) => local.name === name)
  return known === undefined || !Object.is(known.value, value)
}

function assigned({ name, value }: Named): Assigned {
  return { path: name, value }
}
