/** Runs one call again and again, with chosen conditions going the other way, and watches one member's entry. */
import { ABSENT } from '../../core/members/belief.ts'
import type { Env } from '../../core/protocol.ts'
import { entryFor } from '../../core/records/round-details.ts'
import type { LineListener } from '../compile-context.ts'
import type { Machine } from '../machine.ts'
import type { AnyNode } from '../parse.ts'
import { compile } from '../program.ts'
import { type Invocation, tryCall } from '../replay-call.ts'
import { SPECIAL_GLOBALS } from '../script-api.ts'
import { lineAndColumn } from '../script-error.ts'
import { type BaseProtocol, type ScriptState, scriptProtocol } from '../script-protocol.ts'
import { copyValue, isPrimitive, isRecordValue, type Value } from '../value.ts'
import {
  type Comparison,
  comparesIdentity,
  comparisonOf,
  decidingPart,
  findTests,
  type KindTest,
  kindTestOf,
  opposite,
  type Role,
  roleOfValue,
  seeksOther,
  withValues,
  writePrimitive,
} from './conditions.ts'

/** What `memberList` and `beliefs` hold for a member. */
export interface Entry {
  readonly stamp: number | null
  readonly belief: number | null
}

/** One evaluation of a condition. */
export interface Condition {
  /** The index of the executed line. */
  readonly step: number
  /** 1-based. */
  readonly line: number
  /** The deciding part with its operands' values, such as `20000 > undefined`. */
  readonly text: string
  /** That part's value. For an object, it is `true`. */
  readonly result: string
  readonly role: Role
  /** Whether it only passes on the truth value of a variable or a call. */
  readonly isIndirect: boolean
  readonly comparesIdentity: boolean
  readonly seeksOther: boolean
  readonly kindTest: KindTest
  readonly comparison: Comparison | null
}

/** The outcome of one run of the call. */
export interface Trial {
  /** The indices of the conditions that were reversed. */
  readonly reversed: readonly number[]
  readonly conditionCount: number
  readonly stepCount: number
  readonly before: Entry
  readonly after: Entry
  /** The last steps that changed the entry and that assigned to it, or null. */
  readonly changedAt: number | null
  readonly writtenAt: number | null
  /** The variables at the end; null if the call crashed. */
  readonly globals: readonly Value[] | null
  /** Those variables without `memberList` and `beliefs`. */
  readonly records: readonly Value[]
  /** Described only if nothing was reversed. */
  readonly conditions: readonly Condition[]
}

export interface CallToExplain {
  readonly text: string
  readonly base: BaseProtocol
  readonly call: Invocation
  readonly env: Env
  /** Returns a new copy of the state before the call. */
  readonly copyState: () => ScriptState | null
}

const ENTRY_VARIABLES = new Set<string | undefined>([SPECIAL_GLOBALS.stamps, SPECIAL_GLOBALS.beliefs])

const NO_ENTRY: Entry = { stamp: null, belief: null }

/** Describing a condition takes time, and a call may have a long loop. */
const MAX_DESCRIBED = 5000

export function isSameEntry(one: Entry, other: Entry): boolean {
  return one.stamp === other.stamp && one.belief === other.belief
}

/** A script may change the body of the message that it reads, so each run needs its own. */
export function copyCall(call: Invocation): Invocation {
  if (call.does !== 'message') return call
  const body = copyValue(call.message.body as Value, { start: 0, end: 0 }, () => undefined)
  return { ...call, message: { ...call.message, body } }
}

/** A script may put a message's kind into the body, as in `{ type: 'join' }` or that object's JSON. */
function kindsOf(call: Invocation, base: BaseProtocol): string[] {
  if (call.does !== 'message') return []
  const { kind, undeclaredKind } = call.message
  const body = call.message.body as Value
  const fields = isRecordValue(body) || Array.isArray(body) ? Object.entries(body) : []
  const inBody = fields
    .filter(([name, value]) => typeof value === 'string' || /(type|kind)$/i.test(name))
    .map(([, value]) => value)
  const words = typeof body === 'string' ? (body.match(/[a-z_-]+/gi) ?? []) : []
  return [undeclaredKind ?? base.messageKinds[kind]?.name, ...inBody, ...words]
    .filter(isPrimitive)
    .map(String)
}

function startTrial(reversed: readonly number[]) {
  return {
    reversed,
    conditionCount: 0,
    stepCount: 0,
    before: NO_ENTRY,
    after: NO_ENTRY,
    changedAt: null as number | null,
    writtenAt: null as number | null,
    conditions: [] as Condition[],
  }
}

/** Returns a function that runs the call with some conditions reversed, or null if the script does not compile. */
export function prepareTrials(
  { text, base, call, env, copyState }: CallToExplain,
  member: number,
): ((reversed: readonly number[]) => Trial) | null {
  const values = new Map<AnyNode, Value>()
  const kinds = kindsOf(call, base)
  let tests: ReadonlyMap<AnyNode, Role> | undefined
  let trial = startTrial([])
  let machine: Machine | null = null

  const cellOf = (name: string): number | null => {
    const cell = entryFor(machine?.globals[names.indexOf(name)], member)
    return typeof cell === 'number' && cell !== ABSENT ? cell : null
  }
  /** Attributes what has happened to the entry since the last look to the running line. */
  const observe = (): void => {
    const entry = { stamp: cellOf(SPECIAL_GLOBALS.stamps), belief: cellOf(SPECIAL_GLOBALS.beliefs) }
    const written = machine?.entryWrites.filter(({ ranges }) => ranges.delete(member)) ?? []
    const step = trial.stepCount - 1
    if (step < 0) trial.before = entry
    else {
      if (!isSameEntry(entry, trial.after)) trial.changedAt = step
      if (written.some(({ slot }) => names[slot] === SPECIAL_GLOBALS.stamps)) trial.writtenAt = step
    }
    trial.after = entry
  }
  const describe = (node: AnyNode, role: Role): Condition => {
    const part = decidingPart(node, values)
    const value = values.get(part)
    const isReference = part.type === 'Identifier' || part.type === 'CallExpression'
    return {
      step: trial.stepCount - 1,
      line: lineAndColumn(text, part.start).line,
      text: withValues(part, text, values),
      result: isPrimitive(value) ? writePrimitive(value) : 'true',
      role,
      isIndirect: isReference && typeof value === 'boolean',
      comparesIdentity: comparesIdentity(part, values, env.nodes),
      seeksOther: seeksOther(part, values, member),
      kindTest: kindTestOf(part, values, kinds),
      comparison: comparisonOf(part, values),
    }
  }
  const listener: LineListener = {
    step(moment) {
      machine = moment.machine
      observe()
      trial.stepCount++
    },
    wrapExpression(node, evaluate, context) {
      tests ??= findTests(context.tree)
      const role = tests.get(node) ?? roleOfValue(node, context)
      return (locals) => {
        const value = evaluate(locals)
        values.set(node, value)
        if (role === null || (role === 'value' && typeof value !== 'boolean')) return value
        const index = trial.conditionCount++
        if (trial.reversed.length === 0 && index < MAX_DESCRIBED) trial.conditions.push(describe(node, role))
        return trial.reversed.includes(index) ? opposite(node, role, value, values) : value
      }
    },
  }

  const compiled = compile(text, base, listener)
  if (!compiled.ok) return null
  const { names } = compiled.program
  const protocol = scriptProtocol(compiled.program, base)
  return (reversed) => {
    trial = startTrial(reversed)
    const diagnostic = tryCall(protocol, copyCall(call), copyState(), env)
    observe()
    const globals = diagnostic ? null : (machine?.globals ?? null)
    const records = (globals ?? []).filter((_, slot) => !ENTRY_VARIABLES.has(names[slot]))
    return { ...trial, globals, records }
  }
}
