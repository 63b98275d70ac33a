/**
 * Finds the line of a call that is to blame for a wrong entry. Each function tests its answer by running the call again
 * with one thing changed, and returns null if no line passes. Marking no line is better than marking a correct one.
 */
import { LIVE, SUSPECT } from '../../core/members/belief.ts'
import { replayCall } from '../replay-call.ts'
import { hasRecord, isCopy, isUnknownKind, mayBeCopied } from './bystanders.ts'
import { type EntryExplanation, explainEntry, isAboutValues, isListed } from './explain-entry.ts'
import { numbersFor, tablesIn, tablesOf } from './member-tables.ts'
import { type CallToExplain, type Condition, copyCall, prepareTrials, type Trial } from './trials.ts'
import { prepareValueTrials, type ValueTrial } from './value-trials.ts'

export interface DecidingLine {
  /** The index of the executed line. */
  readonly step: number
  /** 1-based. */
  readonly line: number
  /** The expression that decided, and its value. Null for a plain assignment. */
  readonly reason: Pick<Condition, 'text' | 'result'> | null
}

type LineFinder = (target: CallToExplain, member: number) => DecidingLine | null

/** A call may have a long loop. */
const MAX_CANDIDATES = 500

/** The line that changed the entry, or the condition that let it. */
export const findChange: LineFinder = (target, member) => {
  const explanation = explainEntry(target, member)
  const actual = prepareTrials(target, member)?.([])
  if (!explanation || !actual) return null
  const { deciding, writeStep } = explanation
  const [cause] = causesOf(target, explanation)
  if (cause) return lineOfCondition(target, cause)
  if (writeStep === null || deciding.some(({ kindTest }) => kindTest === null)) return null
  return hasRecord(actual, target.env.nodes) ? null : lineOfStep(target, writeStep)
}

/** The line that dropped a member. Where `memberList` is a copy, only a timeout or a message's condition counts. */
export const findDrop: LineFinder = (target, member) => {
  const timeout = target.call.does === 'message' ? null : findTimeout(target, member)
  if (timeout) return timeout
  const line = findChange(target, member)
  const isCondition = target.call.does === 'message' && line?.reason
  return isCondition || !mayBeCopied(target, member) ? line : null
}

/** The condition that refused a message's `values` for the member. */
export function findRefusal(
  target: CallToExplain,
  member: number,
  values: readonly number[],
): DecidingLine | null {
  const [condition] = refusalsOf(target, member)
  if (!condition) return null
  // If the node holds them all, it can only have refused something else that it ranks, such as a status.
  const held = numbersFor(prepareValueTrials(target, member)?.().after ?? [], member)
  const holdsAll = values.every((value) => held.includes(value))
  return holdsAll && !condition.comparison?.isOrder ? null : lineOfCondition(target, condition)
}

/** The condition that refused a message's sender. Asking for a kind of message that did not come is no refusal. */
export const findBan: LineFinder = (target, member) => {
  const [condition] = refusalsOf(target, member).filter(isAboutValues)
  return condition ? lineOfCondition(target, condition) : null
}

function refusalsOf(target: CallToExplain, member: number): readonly Condition[] {
  const explanation = explainEntry(target, member)
  if (!explanation?.outcome.startsWith('not-')) return []
  // It is right to refuse a value that the node already has.
  return explanation.deciding.some(({ comparison }) => comparison?.isTie) ? [] : causesOf(target, explanation)
}

/** Returns the conditions that decided an entry, unless they only test the message's kind or copy a record. */
function causesOf(
  target: CallToExplain,
  { member, deciding, conditions }: EntryExplanation,
): readonly Condition[] {
  const [first] = deciding
  const runTrial = prepareTrials(target, member)
  if (!first || !runTrial) return []
  if (first.kindTest !== null) return isUnknownKind(target, conditions) ? deciding : []
  const reversed = runTrial([conditions.indexOf(first)])
  return isCopy(runTrial([]), reversed, target.env.nodes) ? [] : deciding
}

export const findTimeout: LineFinder = (target, member) => {
  const timeout = timeoutOf(target, member)
  return timeout ? lineOfCondition(target, timeout) : null
}

/** How far apart the two sides of the timeout's comparison are. This changes as the member's age grows. */
export function timeoutMargin(target: CallToExplain, member: number): number | null {
  const comparison = timeoutOf(target, member)?.comparison
  return comparison ? comparison.left - comparison.right : null
}

/** The comparison whose opposite result would have listed a missing member, or dropped or suspected a listed one. */
function timeoutOf(target: CallToExplain, member: number): Condition | undefined {
  const runTrial = prepareTrials(target, member)
  if (runTrial === null) return undefined
  const actual = runTrial([])
  return actual.conditions
    .slice(0, MAX_CANDIDATES)
    .findLast(({ comparison, comparesIdentity, role, result }, index) => {
      const continuesLoop = role === 'loop' && result === 'true'
      if (comparison === null || comparesIdentity || continuesLoop) return false
      const reversed = runTrial([index])
      const { after, globals } = reversed
      const isSuspected = (actual.after.belief ?? LIVE) === LIVE && after.belief === SUSPECT
      if (globals === null || (isListed(after) === isListed(actual.after) && !isSuspected)) return false
      // A copy may compare an age, but `record.status === ALIVE` is no timeout.
      return comparison.isOrder || !isCopy(actual, reversed, target.env.nodes)
    })
}

/** The line that made a member look fresh: a comparison that let an equal value through, or else an assignment. */
export const findRefresh: LineFinder = (target, member) => {
  const runTrial = prepareValueTrials(target, member)
  if (runTrial === null) return null
  const { before, after, entry, changedAt } = runTrial()
  const held = numbersFor(before, member)
  const [value, ...others] = numbersFor(after, member).filter((number, index) => number !== held[index])
  if (value === undefined || changedAt === null) return null
  const tie = findTie(target, member)
  if (tie) return tie
  // If the member's record stays as it was, a new entry is only a stamped copy of it.
  const hasFields = after.some((table) => numbersFor([table], member).length > 1)
  if (hasFields && value === entry && others.length === 0) return null
  // Copying a value from a message or another variable makes nothing fresh.
  const body = target.call.does === 'message' ? target.call.message.body : null
  if ([...held, ...numbersFor(tablesIn(body, target.env.nodes), member)].includes(value)) return null
  return findOrigin(target, member, value, 'stored') ?? lineOfStep(target, changedAt)
}

/** The line of a round that stamped the member with the time. Other changes, such as counting its age, are normal. */
export const findTimeStamp: LineFinder = (target, member) => {
  const { after = [] } = prepareValueTrials(target, member)?.() ?? {}
  const { clockMs, monotonicMs } = target.env
  const isStamped = numbersFor(after, member).some((number) => number === clockMs || number === monotonicMs)
  return isStamped ? findRefresh(target, member) : null
}

/** The line that stored `value` in place of the `offered` one. A node that keeps both is noting a time of arrival. */
export function findRestamp(
  target: CallToExplain,
  member: number,
  offered: number,
  value: number,
): DecidingLine | null {
  const trial = prepareValueTrials(target, member)?.()
  if (!trial || trial.changedAt === null) return null
  const [held, stored] = [numbersFor(trial.before, member), numbersFor(trial.after, member)]
  if (!stored.includes(value) || (stored.includes(offered) && !held.includes(offered))) return null
  return findOrigin(target, member, value, 'stored') ?? findRefresh(target, member)
}

/** The comparison that let an equal value through. With `value`, it must have compared that one. */
export function findTie(target: CallToExplain, member: number, value?: number): DecidingLine | null {
  const runTrial = prepareTrials(target, member)
  if (runTrial === null) return null
  const cellsOf = ({ globals }: Trial): string =>
    String(numbersFor(tablesOf(globals, target.env.nodes), member))
  const actual = runTrial([])
  const tie = actual.conditions.slice(0, MAX_CANDIDATES).findLast(({ comparison, role }, index) => {
    // A counting loop ends on a tie.
    if (!comparison?.isTie || role === 'loop' || (value !== undefined && comparison.left !== value))
      return false
    const trial = runTrial([index])
    return trial.globals !== null && cellsOf(trial) !== cellsOf(actual)
  })
  return tie ? lineOfCondition(target, tie) : null
}

/**
 * The line that made a value which the call stored or sent for the member. If the value is changed there, it changes
 * for this member alone, which rules out `const now = Date.now()`. Several lines may give the same number, so the
 * change must also arrive in the right place: the entry, if that took the value, or the message and no variable.
 */
export function findOrigin(
  target: CallToExplain,
  member: number,
  value: number,
  use: 'stored' | 'sent',
): DecidingLine | null {
  const runTrial = prepareValueTrials(target, member, value)
  if (runTrial === null) return null
  const actual = runTrial()
  const raisedIn = (trial: ValueTrial, place: 'after' | 'sent'): number[] => {
    const count = (one: ValueTrial, id: number): number =>
      numbersFor(one[place], id).filter((number) => number === value + 1).length
    return [...Array(target.env.nodes).keys()].filter((id) => count(trial, id) !== count(actual, id))
  }
  const source = actual.sources.slice(0, MAX_CANDIDATES).find((_, index) => {
    const trial = runTrial(index)
    const [stored, sent] = [raisedIn(trial, 'after'), raisedIn(trial, 'sent')]
    if (use === 'sent') return stored.length === 0 && sent.length === 1 && sent[0] === member
    return stored.length === 1 && stored[0] === member && trial.entry !== value
  })
  if (!source) return null
  const text = target.text.slice(source.node.start, source.node.end).replace(/\s+/g, ' ')
  return lineOfStep(target, source.step, { text, result: String(value) })
}

/** Whether a call changed nothing that the node holds about the member, except to `value`. */
export function storesOnly(target: CallToExplain, member: number, value: number): boolean {
  const { before = [], after = [] } = prepareValueTrials(target, member)?.() ?? {}
  const held = numbersFor(before, member)
  return numbersFor(after, member).every((number, index) => number === value || number === held[index])
}

/** Whether a call came across a value on its way to a line. */
export function readsValue(
  target: CallToExplain,
  member: number,
  value: number,
  line: DecidingLine,
): boolean {
  const { sources = [] } = prepareValueTrials(target, member, value)?.() ?? {}
  return sources.some(({ step }) => step <= line.step)
}

function lineOfCondition(target: CallToExplain, { step, text, result }: Condition): DecidingLine | null {
  return lineOfStep(target, step, { text, result })
}

/** A statement may span several lines. The editor marks its first. */
function lineOfStep(
  target: CallToExplain,
  step: number,
  reason: DecidingLine['reason'] = null,
): DecidingLine | null {
  const { text, base, call, env, copyState } = target
  const line = replayCall(text, base, copyCall(call), copyState(), env).steps[step]?.line
  return line === undefined ? null : { step, line, reason }
}
