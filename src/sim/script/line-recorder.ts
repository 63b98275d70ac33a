/** Records the lines of a program as they run, with the effects of each. */

import type { Rng } from '../core/math/rng.ts'
import type { Env, Outgoing } from '../core/protocol.ts'
import {
  type Binding,
  type LineListener,
  type LineMoment,
  type Locals,
  outerFrame,
} from './compile-context.ts'
import { MAX_STRING_LENGTH } from './limits.ts'
import { lineAndColumn, type SourceRange } from './script-error.ts'
import { isStatelessClass, SHOWN_BEFORE, toShown } from './shown-value.ts'
import {
  CLASS,
  Closure,
  ERROR,
  type Fields,
  holdsClosure,
  isCollection,
  isPrimitive,
  isRecordValue,
  isTable,
  toIndex,
  type Value,
  valueKind,
} from './value.ts'

/** One executed line, or the rest of it after a call has returned. */
export interface LineStep extends SourceRange {
  /** 1-based. */
  readonly line: number
  /** 1-based. */
  readonly column: number
  /** The enclosing function; empty at the top level. */
  readonly routine: string
  /** The step that called this function, or −1 for a hook. */
  readonly caller: number
  /** Set at the first line of a callback's second or later call, which has new local variables. */
  readonly isCalledAgain?: true
  /** The local and global variables before the line runs. */
  readonly locals: readonly NamedValue[]
  readonly globals: readonly NamedValue[]
  /** The return value, if the line is continuing after a call. */
  readonly answer?: Value
  /** Set if the line is the condition of an `if`. */
  readonly isCondition?: true
  /** The line's changes to the globals. */
  readonly changes: readonly ValueChange[]
  readonly rng: readonly RandomDraw[]
  readonly sent: readonly Outgoing[]
  /** What the line printed with `console.log`. */
  readonly logged: readonly string[]
}

export interface NamedValue {
  readonly name: string
  readonly value: Value
}

/** One random draw. */
interface RandomDraw {
  readonly purpose: string
  readonly sides: number
  /** 0-based. */
  readonly result: number
}

export interface Recorded {
  readonly steps: readonly LineStep[]
  /** The globals at the end. */
  readonly globals: readonly NamedValue[]
  /** False if the call was very long and only its first steps were recorded. */
  readonly isWhole: boolean
}

export interface LineRecorder extends LineListener {
  /** Starts recording from these globals. */
  begin(names: readonly string[], globals: readonly Value[]): void
  /** Wraps the node's RNG so that its draws are recorded. */
  recordingRng(env: Env): Env['rng']
  end(): Recorded
}

/** Recording stops after this many steps. */
export const MAX_STEPS = 20_000

/** Creates an empty recording for a script. */
export function createLineRecorder(text: string): LineRecorder {
  const steps: LineStep[] = []
  const copies = new Map<Binding, Value>()
  let names: readonly string[] = []
  /** Snapshots of the globals, with holes for those that have not been declared yet. */
  let stored: Value[] = []
  let rng: RandomDraw[] = []
  let logged: string[] = []
  const callerOf = createCallers()
  /** The running line, and the number of messages sent before it. */
  let open: {
    readonly moment: LineMoment
    readonly step: LineStep
    readonly outgoing: readonly Outgoing[]
    readonly sent: number
  } | null = null

  const changesOf = (globals: readonly Value[]): ValueChange[] => {
    const changes: ValueChange[] = []
    stored = globals
      .slice(0, names.length)
      .map((value, slot) => snapshotValue(stored[slot], value, names[slot], (change) => changes.push(change)))
    return changes
  }
  /** Attributes everything since the last step to the running line. */
  const close = (): void => {
    if (open === null) return
    const { step, moment, outgoing, sent } = open
    steps.push({
      ...step,
      changes: changesOf(moment.machine.globals),
      rng,
      logged,
      sent: outgoing.slice(sent),
    })
    logged = []
    rng = []
    open = null
  }
  const named = (): LineStep['globals'] =>
    names.flatMap((name, slot) =>
      slot in stored && !isStatelessClass(stored[slot]) ? [{ name, value: stored[slot] }] : [],
    )
  const localsOf = ({ names: bindings, locals, depth }: LineMoment): LineStep['locals'] =>
    bindings.flatMap((binding) => {
      const frame = outerFrame(locals, depth - binding.depth)
      if (!(binding.slot in frame) || frame[binding.slot] instanceof Closure) return []
      const value = snapshotValue(copies.get(binding), frame[binding.slot])
      copies.set(binding, value)
      return [{ name: binding.name, value }]
    })

  return {
    begin(itsNames, globals) {
      names = itsNames
      stored = globals.map((value) => snapshotValue(undefined, value))
    },
    step(moment) {
      if (steps.length >= MAX_STEPS) return
      const { caller, isCalledAgain } = callerOf(moment, steps.length)
      // Changes before the first line were made by the caller, not by the script.
      if (open === null) changesOf(moment.machine.globals)
      close()
      const { at, routine, machine, answer, isCondition } = moment
      const { start, end } = at
      const step: LineStep = {
        start,
        end,
        ...lineAndColumn(text, start),
        routine,
        caller,
        ...(isCalledAgain && { isCalledAgain }),
        locals: localsOf(moment),
        globals: named(),
        ...(answer !== undefined && { answer: snapshotValue(undefined, answer) }),
        ...(isCondition && { isCondition }),
        changes: [],
        rng: [],
        sent: [],
        logged: [],
      }
      open = { moment, step, outgoing: machine.outgoing, sent: machine.outgoing.length }
    },
    log(line) {
      if (steps.length < MAX_STEPS) logged.push(line)
    },
    recordingRng: (env) => (purpose) => {
      const { below, next } = env.rng(purpose)
      const note = (sides: number, result: number): number => {
        rng.push({ purpose, sides, result })
        return result
      }
      return { next, below: (sides) => note(sides, below(sides)) } satisfies Rng
    },
    end() {
      close()
      return { steps, globals: named(), isWhole: steps.length < MAX_STEPS }
    },
  }
}

/**
 * Returns a tracker for the step that called the current function. Frames are identified by their stack
 * depth, so the repeated calls of a callback read like the passes of a loop.
 */
function createCallers(): (moment: LineMoment, last: number) => { caller: number; isCalledAgain: boolean } {
  let outgoing: readonly Outgoing[] = []
  let stack: { readonly levels: number; readonly caller: number; readonly frame: Locals }[] = []
  return ({ machine, locals, depth, routineDepth }, last) => {
    // Each hook call starts with a new `outgoing` array.
    if (machine.outgoing !== outgoing) stack = []
    outgoing = machine.outgoing
    const { levels } = machine
    const frame = outerFrame(locals, depth - routineDepth)
    const same = stack.find((one) => one.levels === levels)
    stack = stack.filter((one) => one.levels < levels)
    const caller = same?.caller ?? (stack.length === 0 ? -1 : last)
    stack.push({ levels, caller, frame })
    return { caller, isCalledAgain: same !== undefined && same.frame !== frame }
  }
}

// Snapshots a script's values and reports what changed between two snapshots.

/** One changed value. */
interface ValueChange {
  /** Its path, such as `memberList[3]` or `probe.target`. */
  readonly path: string
  /** Undefined if the entry did not exist. */
  readonly before: Value
  /** Undefined if the entry no longer exists. */
  readonly after: Value
}

type OnChange = (change: ValueChange) => void

/**
 * Returns a snapshot of `now` that shares unchanged parts with the previous one, so a long series takes
 * little memory. Reports each changed entry to `onChange`. Throws if values are nested too deeply.
 */
export function snapshotValue(
  copied: Value,
  now: Value,
  path = '',
  onChange: OnChange = () => undefined,
): Value {
  return snapshotData(copied, holdsClosure(now) ? toShown(now) : now, path, onChange)
}

function snapshotData(copied: Value, now: Value, path: string, onChange: OnChange): Value {
  if (copied === now) return copied
  if (typeof now === 'string' && now.length > MAX_STRING_LENGTH)
    return snapshotData(copied, `${now.slice(0, MAX_STRING_LENGTH - 1)}…`, path, onChange)
  if (isTable(copied) && isTable(now)) return snapshotTable(copied, now, path, onChange)
  if (Array.isArray(copied) && Array.isArray(now)) return snapshotList(copied, now, path, onChange)
  if (isRecordValue(copied) && isRecordValue(now) && haveSameShape(copied, now)) {
    const before = new Map(Object.entries(copied))
    const after = new Map(Object.entries(now))
    after.delete(ERROR)
    const fields = snapshotMap(before, after, path, onChange)
    return fields === before ? copied : Object.fromEntries(fields)
  }
  if (hasPlainKeys(copied) && hasPlainKeys(now)) return snapshotMap(copied, now, path, onChange)
  if (isCollection(copied) && isCollection(now) && valueKind(copied) === valueKind(now)) {
    // These entries have no path, so the collection changes as a whole.
    const before = [...copied]
    if (snapshotData(before, [...now], path, () => undefined) === before) return copied
  }
  const after = toShown(now)
  onChange({ path, before: copied, after })
  return after
}

/** Whether two shown objects can be compared field by field. */
function haveSameShape(one: Fields, other: Fields): boolean {
  return one[CLASS] === other[CLASS] && one[SHOWN_BEFORE] === other[SHOWN_BEFORE]
}

function snapshotTable(
  copied: Float64Array,
  now: Float64Array,
  path: string,
  onChange: OnChange,
): Float64Array {
  let isSame = copied.length === now.length
  for (let at = 0; at < Math.max(copied.length, now.length); at++) {
    if (copied[at] === now[at]) continue
    isSame = false
    onChange({ path: `${path}[${at}]`, before: copied[at], after: now[at] })
  }
  return isSame ? copied : now.slice()
}

function snapshotList(
  copied: readonly Value[],
  now: readonly Value[],
  path: string,
  onChange: OnChange,
): Value[] {
  const entries = Array.from({ length: Math.max(copied.length, now.length) }, (_, at) =>
    snapshotData(copied[at], now[at], `${path}[${at}]`, onChange),
  )
  const isSame = copied.length === now.length && entries.every((entry, at) => entry === copied[at])
  // Drop the entries beyond the list's new length.
  return isSame ? (copied as Value[]) : (entries.slice(0, now.length) as Value[])
}

function hasPlainKeys(value: Value): value is Map<Value, Value> {
  return value instanceof Map && [...value.keys()].every(isPrimitive)
}

function snapshotMap<Key extends Value>(
  copied: Map<Key, Value>,
  now: Map<Key, Value>,
  path: string,
  onChange: OnChange,
): Map<Key, Value> {
  const entries = new Map<Key, Value>()
  let isSame = true
  for (const key of new Set([...now.keys(), ...copied.keys()])) {
    const entry = snapshotData(copied.get(key), now.get(key), path + accessor(key), onChange)
    if (now.has(key)) entries.set(key, entry)
    isSame &&= entry === copied.get(key) && now.has(key) === copied.has(key)
  }
  return isSame ? copied : entries
}

function accessor(key: Value): string {
  const index = toIndex(key)
  if (typeof index !== 'string') return `[${index}]`
  return /^#?[\p{L}_$][\p{L}\w$]*$/u.test(index) ? `.${index}` : `['${index}']`
}
