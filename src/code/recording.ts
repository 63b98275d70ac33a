/** Notes down the lines of a program as they run, and what each of them did. */
import type { Dice } from '../core/dice.ts'
import type { Env, Outgoing } from '../core/protocol.ts'
import { refresh, type ValueChange } from './change.ts'
import type { LineListener, LineMoment } from './compiler.ts'
import { placeOf, type Stretch } from './failure.ts'
import type { Binding, Locals } from './scope.ts'
import type { Value } from './value.ts'

/** A line that ran, or the part of it that was left when a function had answered. */
export interface LineStep extends Stretch {
  /** From 1. */
  readonly line: number
  /** From 1. */
  readonly column: number
  /** The function that the line is in; empty outside of functions. */
  readonly routine: string
  /** The step that called this function; −1 when it was called from outside. */
  readonly caller: number
  /** What the function's own names stand for before the line runs, and what the node keeps. */
  readonly locals: readonly Named[]
  readonly kept: readonly Named[]
  /** What the function answered that the line had called, when it goes on after that. */
  readonly answer?: Value
  /** What it changed of what the node keeps. */
  readonly changes: readonly ValueChange[]
  readonly dice: readonly Throw[]
  readonly sent: readonly Outgoing[]
}

export interface Named {
  readonly name: string
  readonly value: Value
}

/** A throw of dice. */
export interface Throw {
  readonly purpose: string
  readonly sides: number
  /** From 0. */
  readonly result: number
}

export interface Recorded {
  readonly steps: readonly LineStep[]
  /** What the node keeps at the end. */
  readonly kept: readonly Named[]
  /** Whether these are all steps; of a very long call the first are kept. */
  readonly isWhole: boolean
}

export interface LineRecorder extends LineListener {
  /** Begins with what the node keeps, and what it calls that. */
  begin(names: readonly string[], globals: readonly Value[]): void
  /** The node's dice, which are noted down too. */
  diceOf(env: Env): Env['dice']
  end(): Recorded
}

/** More steps than this nobody goes through. */
const MOST_STEPS = 20_000

/** A recording of a text that has not run. */
export function createRecording(text: string): LineRecorder {
  const steps: LineStep[] = []
  const copies = new Map<Binding, Value>()
  let names: readonly string[] = []
  let kept: (Value | undefined)[] = []
  let dice: Throw[] = []
  const callerOf = createCallers()
  /** The line that runs, and how many messages there were before it. */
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
  /** What has happened until now was the work of the line that ran. */
  const close = (): void => {
    if (open === null) return
    const { step, moment, outgoing, sent } = open
    steps.push({ ...step, changes: changesOf(moment.machine.globals), dice, sent: outgoing.slice(sent) })
    dice = []
    open = null
  }
  const named = (): LineStep['kept'] =>
    names.flatMap((name, slot) => {
      const value = kept[slot]
      return value === undefined ? [] : [{ name, value }]
    })
  const localsOf = ({ names: places, locals }: LineMoment): LineStep['locals'] =>
    places.flatMap((place) => {
      const value = refresh(copies.get(place), locals[place.slot])
      if (value === undefined) return []
      copies.set(place, value)
      return [{ name: place.name, value }]
    })

  return {
    begin(itsNames, globals) {
      names = itsNames
      kept = names.map((_, slot) => refresh(undefined, globals[slot]))
    },
    step(moment) {
      if (steps.length >= MOST_STEPS) return
      const caller = callerOf(moment, steps.length)
      // What was different before the first line is the work of whoever called it.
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
        kept: named(),
        ...(answer !== undefined && { answer: refresh(undefined, answer) as Value }),
        changes: [],
        dice: [],
        sent: [],
      }
      open = { moment, step, outgoing: machine.outgoing, sent: machine.outgoing.length }
    },
    diceOf: (env) => (purpose) => {
      const { below, next } = env.dice(purpose)
      const note = (sides: number, result: number): number => {
        dice.push({ purpose, sides, result })
        return result
      }
      return { next, below: (sides) => note(sides, below(sides)) } satisfies Dice
    },
    end() {
      close()
      return { steps, kept: named(), isWhole: steps.length < MOST_STEPS }
    },
  }
}

/** Finds out which step called the function of a moment; functions are told apart by their values. */
function createCallers(): (moment: LineMoment, last: number) => number {
  let outgoing: readonly Outgoing[] = []
  let waiting: readonly { readonly locals: Locals; readonly caller: number }[] = []
  return ({ locals, machine }, last) => {
    // With each call from outside new messages are collected.
    if (machine.outgoing !== outgoing) waiting = []
    outgoing = machine.outgoing
    const at = waiting.findIndex((one) => one.locals === locals)
    if (at >= 0) waiting = waiting.slice(0, at + 1)
    else waiting = [...waiting, { locals, caller: waiting.length === 0 ? -1 : last }]
    return waiting.at(-1)?.caller ?? -1
  }
}
