/** Finds the handler call behind a step of the run, and the line of that call that decides the step. */
import type { Step } from '../../../../session/steps/steps.ts'
import type { LineStep } from '../../../../sim/script/line-recorder.ts'
import type { ReplayedCall } from '../../../../sim/script/replay-call.ts'
import { type Call, lastCall } from '../../../../sim/trace/queries/handler-calls.ts'
import type { Trace } from '../../../../sim/trace/trace.ts'

/**
 * Returns the selected node's call in a step, or else the step's last one. Returns null if no handler ran, because
 * the message was lost or is waiting.
 */
export function callOfStep(trace: Trace, { happenings }: Step, selected: number | null): Call | null {
  const handled = happenings.filter(({ kind }) => kind !== 'drop' && kind !== 'wait')
  const shown = handled.findLast(({ node }) => node === selected) ?? handled.at(-1)
  return shown ? lastCall(trace, shown.after, shown.node) : null
}

/** The variables that the views show, apart from `beliefs`. */
const SHOWN_VARIABLES = /^(memberList|ages|values|versions|sum|weight)\b/

/**
 * Returns the index of the executed line that matters most: it changes a belief, takes an entry from the message,
 * sends, or changes anything else. If none does, it is the condition that turned the message down. Among equals, the
 * line about the focus member wins.
 */
export function findDecidingLine({ steps }: ReplayedCall, call: Call, focus: number): number {
  const changes = lastingChanges(steps)
  const beliefs = changes.filter(
    ({ path }) => path.startsWith('beliefs[') && path !== `beliefs[${call.node}]`,
  )
  const entries = call.kind === 'deliver' ? changes.filter(({ path }) => SHOWN_VARIABLES.test(path)) : []
  const shown = beliefs.length > 0 ? beliefs : entries
  const change = shown.find(({ path }) => path.endsWith(`[${focus}]`)) ?? shown[0]
  if (change) return change.at

  const send = steps.findIndex(({ sent }) => sent.length > 0)
  if (send >= 0) return send
  if (changes[0]) return changes[0].at

  // A condition that begins with a call has a second step there, once the call has returned.
  const starts = new Set(steps.filter(({ isCondition }) => isCondition).map(({ start }) => start))
  const conditions = steps.filter(({ start }) => starts.has(start))
  const isAboutFocus = ({ locals }: LineStep): boolean =>
    locals.some(({ name, value }) => (name === 'id' || name === 'member') && value === focus)
  const condition = conditions.findLast(isAboutFocus) ?? conditions.at(-1)
  return condition ? steps.indexOf(condition) : 0
}

/** Lists the values that differ at the end of a call, each with the line that set it last. */
function lastingChanges(steps: readonly LineStep[]): { readonly path: string; readonly at: number }[] {
  const initial = new Map<string, unknown>()
  const setAt = new Map<string, number>()
  for (const [at, { changes }] of steps.entries()) {
    for (const { path, before, after } of changes) {
      if (!initial.has(path)) initial.set(path, before)
      if (after === initial.get(path)) setAt.delete(path)
      else setAt.set(path, at)
    }
  }
  return Array.from(setAt, ([path, at]) => ({ path, at }))
}
