/**
 * Replays one hook call line by line. Nothing is recorded while the cluster runs: the caller supplies the
 * node's state before the call and its environment.
 */

import type { KeyWrite } from '../core/actions/fault.ts'
import type { Env, Message, Protocol } from '../core/protocol.ts'
import { type Diagnostic, unpackDiagnostic } from '../core/user-code/diagnostic.ts'
import {
  createLineRecorder,
  type LineStep,
  type NamedValue,
  type Recorded,
  snapshotValue,
} from './line-recorder.ts'
import { compile } from './program.ts'
import { type BaseProtocol, type ScriptState, scriptProtocol } from './script-protocol.ts'
import { copyValue, type Value } from './value.ts'

/** A call into a node. */
export type Invocation =
  | { readonly does: 'start' | 'resume' | 'tick' | 'leave' }
  | { readonly does: 'message'; readonly message: Message }
  | { readonly does: 'join' | 'remove'; readonly member: number }
  | ({ readonly does: 'write' } & KeyWrite)

export interface ReplayedCall extends Recorded {
  /** The error that ended the program, if any. */
  readonly diagnostic: Diagnostic | null
}

/**
 * Replays one call. `state` is a copy of the node's state before it, and is mutated; it is null before the
 * start.
 */
export function replayCall(
  text: string,
  base: BaseProtocol,
  call: Invocation,
  state: ScriptState | null,
  env: Env,
): ReplayedCall {
  const recording = createLineRecorder(text)
  const compiled = compile(text, base, recording)
  if (!compiled.ok)
    return { steps: [], globals: [], isWhole: true, diagnostic: compiled.diagnostics[0] ?? null }
  if (state) compiled.program.revive(state.globals)
  recording.begin(compiled.program.names, state?.globals ?? [])
  const recordingEnv = { ...env, rng: recording.recordingRng(env) }
  const diagnostic = tryCall(scriptProtocol(compiled.program, base), call, state, recordingEnv)
  return { ...recording.end(), diagnostic }
}

/** Replays a call and returns whether the watched line ran. Mutates `state`. */
export type Watch = (call: Invocation, state: ScriptState | null, env: Env) => boolean

/** Watches one 1-based line without recording anything else, so that many calls can be searched. */
export function watchLine(text: string, base: BaseProtocol, line: number): Watch {
  const lines = text.split('\n')
  const from = lines.slice(0, line - 1).reduce((length, one) => length + one.length + 1, 0)
  const to = from + (lines[line - 1]?.length ?? 0)
  let runs = false
  const compiled = compile(text, base, {
    step({ at }) {
      runs ||= at.start >= from && at.start <= to
    },
  })
  if (!compiled.ok) return () => false
  const protocol = scriptProtocol(compiled.program, base)
  return (call, state, env) => {
    runs = false
    tryCall(protocol, call, state, env)
    return runs
  }
}

/** Makes a call, and returns the error that ended the program, if any. Mutates `state`. */
export function tryCall(...call: Parameters<typeof invoke>): Diagnostic | null {
  try {
    invoke(...call)
    return null
  } catch (error) {
    const diagnostic = unpackDiagnostic(String(error))
    if (diagnostic === null) throw error
    return diagnostic
  }
}

function invoke(
  protocol: Protocol<ScriptState>,
  call: Invocation,
  state: ScriptState | null,
  env: Env,
): void {
  if (call.does === 'start' || state === null) protocol.start(env)
  else if (call.does === 'resume') protocol.resume?.(state, env)
  else if (call.does === 'tick') protocol.onTick(state, env)
  else if (call.does === 'message') protocol.onMessage(state, call.message, env)
  else if (call.does === 'leave') protocol.onLeave?.(state, env)
  else if (call.does === 'join') protocol.onJoin?.(state, call.member, env)
  else if (call.does === 'remove') protocol.onRemove?.(state, call.member, env)
  else if (call.does === 'write') protocol.onWrite?.(state, call.key, call.value, env)
}

// Intercepts each call into a node before it runs, so that it can be replayed.

/** `state` and `env` are only valid during the callback. Copy the state to keep or change it. */
export type CallListener = (call: Invocation, state: ScriptState | null, env: Env) => void

/** Wraps a protocol so that `listener` sees each call before it runs and can replay it. */
export function interceptCalls(
  protocol: Protocol<ScriptState>,
  listener: CallListener,
): Protocol<ScriptState> {
  const { resume, onLeave, onJoin, onRemove, onWrite } = protocol
  return {
    ...protocol,
    start(env) {
      listener({ does: 'start' }, null, env)
      return protocol.start(env)
    },
    onTick(state, env) {
      listener({ does: 'tick' }, state, env)
      return protocol.onTick(state, env)
    },
    onMessage(state, message, env) {
      listener({ does: 'message', message }, state, env)
      return protocol.onMessage(state, message, env)
    },
    ...(resume && {
      resume(memory: ScriptState, env: Env) {
        listener({ does: 'resume' }, memory, env)
        return resume(memory, env)
      },
    }),
    ...(onLeave && {
      onLeave(state: ScriptState, env: Env) {
        listener({ does: 'leave' }, state, env)
        return onLeave(state, env)
      },
    }),
    ...(onJoin && {
      onJoin(state: ScriptState, member: number, env: Env) {
        listener({ does: 'join', member }, state, env)
        return onJoin(state, member, env)
      },
    }),
    ...(onRemove && {
      onRemove(state: ScriptState, member: number, env: Env) {
        listener({ does: 'remove', member }, state, env)
        return onRemove(state, member, env)
      },
    }),
    ...(onWrite && {
      onWrite(state: ScriptState, key: number, value: number | null, env: Env) {
        listener({ does: 'write', key, value }, state, env)
        return onWrite(state, key, value, env)
      },
    }),
  }
}

// Finds the first step at which two scripts diverge on the same call.

/** A script and the steps that it ran in one call. */
export interface RecordedCall {
  readonly text: string
  readonly steps: readonly LineStep[]
}

/** Returns the index of the first step whose effect differs from the other script's, or null. */
export function firstDifference({ text, steps }: RecordedCall, other: RecordedCall): number | null {
  const more = linesOf(text) - linesOf(other.text)
  for (let at = 0; at < Math.max(steps.length, other.steps.length); at++) {
    const [step, its] = [steps[at], other.steps[at]]
    // A different next line or different locals are the effect of the previous step.
    if (!step || !its || !isSameLine(step, its, more) || !sameVariables(step.locals, its.locals))
      return Math.max(0, Math.min(at, steps.length) - 1)
    if (!isSame(effectsOf(step), effectsOf(its))) return at
  }
  return null
}

/** Whether the variables that both lists have are equal. */
export function sameVariables(names: readonly NamedValue[], others: readonly NamedValue[]): boolean {
  return names.every(({ name, value }) => {
    const its = others.find((one) => one.name === name)
    return its === undefined || isSame(value, its.value)
  })
}

/** Lines above an edit keep their number; those below are shifted by `more`. */
function isSameLine(step: LineStep, its: LineStep, more: number): boolean {
  return step.routine === its.routine && (step.line === its.line || step.line === its.line + more)
}

function linesOf(text: string): number {
  return text.split('\n').length
}

function effectsOf({ changes, rng, sent }: LineStep): unknown {
  return { changes, rng, sent }
}

function isSame(one: unknown, other: unknown): boolean {
  let same = true
  snapshotValue(plain(one), plain(other), '', () => {
    same = false
  })
  return same
}

function plain(value: unknown): Value {
  return copyValue(value, { start: 0, end: 0 }, () => undefined)
}
