/** Records the lines of a program as they run, with the effects of each. */
import type { Dice } from '../core/dice.ts'
import type { Env, Outgoing } from '../core/protocol.ts'
import { refresh, type ValueChange } from './change.ts'
import type { LineListener, LineMoment } from './compiler.ts'
import { placeOf, type Stretch } from './failure.ts'
import type { Binding, Locals } from './scope.ts'
import type { Value } from './value.ts'

/** One executed line, or the rest of it after a call has returned. */
export interface LineStep extends Stretch {
  /** 1-based. */
  readonly line: number
  /** 1-based. */
  readonly column: number
  /** The enclosing function; empty at the top level. */
  readonly routine: string
  /** The step that called this function, or −1 for a hook. */
  readonly caller: number
  /** The local and global variables before the line runs. */
  readonly locals: readonly Named[]
  readonly globals: readonly Named[]
  /** The return value, if the line is continuing after a call. */
  readonly answer?: Value
  /** The line's changes to the globals. */
  readonly changes: readonly ValueChange[]
  readonly dice: readonly Throw[]
  readonly sent: readonly Outgoing[]
}

export interface Named {
  readonly name: string
  readonly value: Value
}

/** One random draw. */
export interface Throw {
  readonly purpose: string
  readonly sides: number
  /** 0-based. */
  readonly result: number
}

export interface Recorded {
  readonly steps: readonly LineStep[]
  /** The globals at the end. */
  readonly globals: readonly Named[]
  /** False if the call was very long and only its first steps were recorded. */
  readonly isWhole: boolean
}

export interface LineRecorder extends LineListener {
  /** Starts recording from these globals. */
  begin(names: readonly string[], globals: readonly Value[]): void
  /** Wraps the node's RNG so that its draws are recorded. */
  recordingRng(env: Env): Env['dice']
  end(): Recorded
}

/** Recording stops after this many steps. */
const MOST_STEPS = 20_000

/** Creates an empty recording for a script. */
export function createRecording(text: string): LineRecorder {
  const steps: LineStep[] = []
  const copies = new Map<Binding, Value>()
  let names: readonly string[] = []
  let kept: (Value | undefined)[] = []
  let dice: Throw[] = []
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
    kept = names.map((name, slot) =>
      refresh(kept[slot], globals[slot], name, (change) => changes.push(change)),
    )
    return changes
  }
  /** Attributes everything since the last step to the running line. */
  const close = (): void => {
    if (open === null) return
    const { step, moment, outgoing, sent } = open
    steps.push({ ...step, changes: changesOf(moment.machine.globals), dice, sent: outgoing.slice(sent) })
    dice = []
    open = null
  }
  const named = (): LineStep['globals'] =>
    names.flatMap((name, slot) => {
      const value = kept[slot]
      return value === undefined ? [] : [{ name, value }]
    })
  const localsOf = ({ names: bindings, locals }: LineMoment): LineStep['locals'] =>
    bindings.flatMap((binding) => {
      const value = refresh(copies.get(binding), locals[binding.slot])
      if (value === undefined) return []
      copies.set(binding, value)
      return [{ name: binding.name, value }]
    })

  return {
    begin(itsNames, globals) {
      names = itsNames
      kept = names.map((_, slot) => refresh(undefined, globals[slot]))
    },
    step(moment) {
      if (steps.length >= MOST_STEPS) return
      const caller = callerOf(moment, steps.length)
      // Changes before the first line were made by the caller, not by the script.
      if (open === null) changesOf(moment.machine.globals)
      close()
      const { at, routine, machine, answer } = moment
      const { start, end } = at
      const step: LineStep = {
        start,
        end,
        ...placeOf(text, start),
        routine,
        caller,
        locals: localsOf(moment),
        globals: named(),
        ...(answer !== undefined && { answer: refresh(undefined, answer) as Value }),
        changes: [],
        dice: [],
        sent: [],
      }
      open = { moment, step, outgoing: machine.outgoing, sent: machine.outgoing.length }
    },
    recordingRng: (env) => (purpose) => {
      const { below, next } = env.dice(purpose)
      const note = (sides: number, result: number): number => {
        dice.push({ purpose, sides, result })
        return result
      }
      return { next, below: (sides) => note(sides, below(sides)) } satisfies Dice
    },
    end() {
      close()
      return { steps, globals: named(), isWhole: steps.length < MOST_STEPS }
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
