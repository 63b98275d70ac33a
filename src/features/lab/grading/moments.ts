/** What a story is made of, and how its moments are read from a log. */
import type { Action } from '../../../sim/core/actions/fault.ts'
import { ABSENT } from '../../../sim/core/members/belief.ts'
import { inMemberSet } from '../../../sim/core/members/member-set.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import type { DecidingLine } from '../../../sim/script/explain/deciding-line.ts'
import type { CallToExplain } from '../../../sim/script/explain/trials.ts'
import type { EntryLog, LoggedCall } from './entry-log.ts'
import { isListed } from './settled.ts'
import type { Entry } from './test-run.ts'

/** A fault, or a call of a node. Its values are null where there is none, or none is known. */
export interface Moment {
  readonly kind:
    | 'killed'
    | 'restarted'
    | 'node-restarted'
    | 'split'
    | 'healed'
    | 'changed'
    | 'arrived'
    | 'restamped'
    | 'repeated'
    | 'dropped'
    | 'put-back'
    | 'ignored'
    | 'not-listed'
    | 'sent'
    | 'last-sent'
    | 'last-round'
  /** The entry that it is about. */
  readonly node: number
  readonly member: number
  readonly tick: number
  /** The position just after it. */
  readonly position: number
  /** The sender of the message that the node read. */
  readonly from: number | null
  /** The receiver of the message that the node sent. */
  readonly to: number | null
  /** That message's value for the member. */
  readonly offered: number | null
  /** The entry's value before and after the call. */
  readonly before: number | null
  readonly after: number | null
}

/** One node's entry for one member, in a logged run. */
export interface Case extends EntryLog {
  readonly scenario: Scenario
  readonly entry: Pick<Entry, 'node' | 'member' | 'tick'>
  readonly calls: readonly LoggedCall[]
  /** Runs a call again, usually to find its deciding line. */
  replay<Result>(call: LoggedCall, inspect: (target: CallToExplain, member: number) => Result): Result | null
}

/** How a story goes: the moment that decided it, that moment's line, and the other moments. */
export interface Course {
  readonly deciding: Moment
  /** Null where there is no evidence against a line. */
  readonly line: DecidingLine | null
  readonly others: readonly (Moment | undefined)[]
}

export function isDrop({ before, after }: LoggedCall): boolean {
  return isListed(before) && !isListed(after)
}

/** Pairs each drop with the call that next listed the member. */
export function returnsIn(calls: readonly LoggedCall[]): { drop: LoggedCall; back: LoggedCall }[] {
  return calls.filter(isDrop).flatMap((drop) => {
    const back = calls.find((call) => call.position > drop.position && isListed(call.after))
    return back ? { drop, back } : []
  })
}

export function changesEntry({ before, after }: LoggedCall): boolean {
  return before.value !== after.value || isListed(before) !== isListed(after)
}

export function repeatsValue({ offered, before }: LoggedCall): boolean {
  return offered !== ABSENT && offered === before.value
}

export function momentOf(kind: Moment['kind'], call: LoggedCall): Moment {
  const { id, member, tick, position, from, offered, before, after } = call
  const known = (value: number | null): number | null => (value === ABSENT ? null : value)
  return {
    kind,
    node: id.node,
    member,
    tick,
    position,
    from,
    to: null,
    offered: known(offered),
    before: known(before.value),
    after: known(after.value),
  }
}

/** The moment at which a message was sent, from the call that read it. */
export function sendingOf(read: LoggedCall, offered: number | null): Moment {
  return { ...momentOf('sent', read.sending as LoggedCall), to: read.id.node, offered }
}

function faultMoment({ entry }: Case, kind: Moment['kind'], tick: number, position: number): Moment {
  const { node, member } = entry
  return {
    kind,
    node,
    member,
    tick,
    position,
    from: null,
    to: null,
    offered: null,
    before: null,
    after: null,
  }
}

/** A node's first call is its start, so there is always one that read no message. */
export function lastRound({ calls }: Case): LoggedCall {
  return calls.findLast(({ from }) => from === null) as LoggedCall
}

export function lastFault(wrong: Case, kind: 'killed' | 'restarted' | 'node-restarted'): Moment | undefined {
  const node = kind === 'node-restarted' ? wrong.entry.node : wrong.entry.member
  const own = wrong.acts.filter((act) => act.node === node)
  const down = own.findLast((act) => act.kind === 'down')
  const act = kind === 'killed' ? down : down && own.findLast((one) => one.kind === 'up')
  return act && faultMoment(wrong, kind, act.tick, act.after)
}

/** Returns the last partition between the node and the member. */
function lastSplit({ scenario, entry: { node, member, tick } }: Case): Action | undefined {
  return scenario.actions.findLast(
    (action) => action.kind === 'partition' && action.at <= tick && separates(action, node, member),
  )
}

function separates({ members }: Action, one: number, other: number): boolean {
  return inMemberSet(String(members), one) !== inMemberSet(String(members), other)
}

/** Whether that partition has healed, and no message between its sides has arrived or been lost since. */
export function staysSplit(wrong: Case): boolean {
  const split = lastSplit(wrong)
  const healed = partitionOf(wrong)[1]
  if (!split || !healed) return false
  return !wrong.acts.some(
    ({ tick, from, node }) => tick >= healed.tick && from >= 0 && separates(split, from, node),
  )
}

/** Returns the start and the end of that partition. */
export function partitionOf(wrong: Case): Moment[] {
  const { tick } = wrong.entry
  const split = lastSplit(wrong)
  if (!split) return []
  const end = split.at + Number(split.forTicks)
  const begins = faultMoment(wrong, 'split', split.at, split.at + 1)
  return end <= tick ? [begins, faultMoment(wrong, 'healed', end, end + 1)] : [begins]
}
