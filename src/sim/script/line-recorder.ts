/** Records the lines of a program as they run, with the effects of each. */
import type { Env, Outgoing } from '../core/protocol.ts'
import type { Rng } from '../core/rng.ts'
import type { Binding, LineListener, LineMoment, Locals } from './compile-context.ts'
import { lineAndColumn, type SourceRange } from './script-error.ts'
import { copyValue, type Fields, isTable, type Value, valueKind } from './value.ts'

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
  /** The local and global variables before the line runs. */
  readonly locals: readonly NamedValue[]
  readonly globals: readonly NamedValue[]
  /** The return value, if the line is continuing after a call. */
  readonly answer?: Value
  /** The line's changes to the globals. */
  readonly changes: readonly ValueChange[]
  readonly rng: readonly RandomDraw[]
  readonly sent: readonly Outgoing[]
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
const MAX_STEPS = 20_000

/** Creates an empty recording for a script. */
export function createLineRecorder(text: string): LineRecorder {
  const steps: LineStep[] = []
  const copies = new Map<Binding, Value>()
  let names: readonly string[] = []
  let stored: (Value | undefined)[] = []
  let rng: RandomDraw[] = []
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
    stored = names.map((name, slot) =>
      snapshotValue(stored[slot], globals[slot], name, (change) => changes.push(change)),
    )
    return changes
  }
  /** Attributes everything since the last step to the running line. */
  const close = (): void => {
    if (open === null) return
    const { step, moment, outgoing, sent } = open
    steps.push({ ...step, changes: changesOf(moment.machine.globals), rng, sent: outgoing.slice(sent) })
    rng = []
    open = null
  }
  const named = (): LineStep['globals'] =>
    names.flatMap((name, slot) => {
      const value = stored[slot]
      return value === undefined ? [] : [{ name, value }]
    })
  const localsOf = ({ names: bindings, locals }: LineMoment): LineStep['locals'] =>
    bindings.flatMap((binding) => {
      const value = snapshotValue(copies.get(binding), locals[binding.slot])
      if (value === undefined) return []
      copies.set(binding, value)
      return [{ name: binding.name, value }]
    })

  return {
    begin(itsNames, globals) {
      names = itsNames
      stored = names.map((_, slot) => snapshotValue(undefined, globals[slot]))
    },
    step(moment) {
      if (steps.length >= MAX_STEPS) return
      const caller = callerOf(moment, steps.length)
      // Changes before the first line were made by the caller, not by the script.
      if (open === null) changesOf(moment.machine.globals)
      close()
      const { at, routine, machine, answer } = moment
      const { start, end } = at
      const step: LineStep = {
        start,
        end,
        ...lineAndColumn(text, start),
        routine,
        caller,
        locals: localsOf(moment),
        globals: named(),
        ...(answer !== undefined && { answer: snapshotValue(undefined, answer) as Value }),
        changes: [],
        rng: [],
        sent: [],
      }
      open = { moment, step, outgoing: machine.outgoing, sent: machine.outgoing.length }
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
 * Returns a tracker for the step that called the current function. Frames are identified by their locals
 * array.
 */
function createCallers(): (moment: LineMoment, last: number) => number {
  let outgoing: readonly Outgoing[] = []
  let stack: readonly { readonly locals: Locals; readonly caller: number }[] = []
  return ({ locals, machine }, last) => {
    // Each hook call starts with a new `outgoing` array.
    if (machine.outgoing !== outgoing) stack = []
    outgoing = machine.outgoing
    const at = stack.findIndex((one) => one.locals === locals)
    if (at >= 0) stack = stack.slice(0, at + 1)
    else stack = [...stack, { locals, caller: stack.length === 0 ? -1 : last }]
    return stack.at(-1)?.caller ?? -1
  }
}

// Snapshots a script's values and reports what changed between two snapshots.

/** One changed value. */
interface ValueChange {
  /** Its path, such as `memberList[3]` or `probe.target`. */
  readonly path: string
  /** Undefined if the entry did not exist. */
  readonly before: Value | undefined
  /** Undefined if the entry no longer exists. */
  readonly after: Value | undefined
}

type OnChange = (change: ValueChange) => void

/**
 * Returns a snapshot of `now` that shares unchanged parts with the previous one, so a long series takes
 * little memory. Reports each changed entry to `onChange`. Throws if values are nested too deeply.
 */
export function snapshotValue(
  copied: Value | undefined,
  now: Value | undefined,
  path = '',
  onChange: OnChange = () => undefined,
): Value | undefined {
  if (copied === now) return copied
  if (copied !== undefined && now !== undefined && valueKind(copied) === valueKind(now)) {
    if (isTable(copied) && isTable(now)) return snapshotTable(copied, now, path, onChange)
    if (Array.isArray(copied) && Array.isArray(now)) return snapshotList(copied, now, path, onChange)
    if (valueKind(now) === 'record') return snapshotRecord(copied as Fields, now as Fields, path, onChange)
  }
  const after = now === undefined ? now : copyValue(now, { start: 0, end: 0 }, () => undefined)
  onChange({ path, before: copied, after })
  return after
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
    snapshotValue(copied[at], now[at], `${path}[${at}]`, onChange),
  )
  const isSame = copied.length === now.length && entries.every((entry, at) => entry === copied[at])
  // Drop the entries beyond the list's new length.
  return isSame ? (copied as Value[]) : (entries.slice(0, now.length) as Value[])
}

function snapshotRecord(copied: Fields, now: Fields, path: string, onChange: OnChange): Fields {
  const names = [...new Set([...Object.keys(copied), ...Object.keys(now)])]
  const fields = names.map(
    (name) => [name, snapshotValue(copied[name], now[name], `${path}.${name}`, onChange)] as const,
  )
  const isSame = fields.every(([name, field]) => field === copied[name])
  return isSame ? copied : (Object.fromEntries(fields.filter(([, field]) => field !== undefined)) as Fields)
}
