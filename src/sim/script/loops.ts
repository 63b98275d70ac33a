/** Keeps track of the loops that are running, to tell which one has driven a script into a limit. */
import { fuelFor, MAX_LIST_LENGTH } from './limits.ts'
import type { Machine, RunningLoop } from './machine.ts'
import { ScriptError, type SourceRange } from './script-error.ts'

/** Call `machine.loops.pop()` when the loop ends, and `startPass` before each pass. */
export function enterLoop({ loops, fuel }: Machine, at: SourceRange): RunningLoop {
  const loop = { at, fuelAtStart: fuel, fuelAtPass: fuel, longestPass: 0 }
  loops.push(loop)
  return loop
}

export function startPass(loop: RunningLoop, { fuel }: Machine): void {
  loop.longestPass = Math.max(loop.longestPass, loop.fuelAtPass - fuel)
  loop.fuelAtPass = fuel
}

/** A loop that has taken fewer steps cannot have reached any limit by itself. */
const MIN_STEPS = MAX_LIST_LENGTH

/** The limits that an endless loop may reach before it runs out of steps. */
const GROWING: readonly unknown[] = ['list', 'line', 'messages']

/**
 * Moves an error at a limit to the running loop whose finished passes took most of the call's steps, unless a single
 * pass did. A loop around endless work is stuck in a pass, and a loop inside an endless one has only just started again.
 */
export function atEndlessLoop(error: ScriptError, { loops, fuel, env }: Machine): ScriptError | undefined {
  const { code, values } = error
  const hasGrown = code === 'too-large' && 'maximum' in values && GROWING.includes(values.what)
  if (code !== 'too-many-steps' && !hasGrown) return undefined
  const half = (fuelFor(env.nodes) - fuel) / 2
  const endless = loops.find(
    ({ fuelAtStart, fuelAtPass, longestPass }) =>
      fuelAtStart - fuelAtPass >= Math.max(MIN_STEPS, half) && longestPass < half,
  )
  return endless && new ScriptError(endless.at, code, { ...values, isLoop: 1 })
}
