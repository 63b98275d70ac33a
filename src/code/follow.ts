/**
 * One call, run once more and followed line by line. Nothing is recorded for it while a cluster runs: whoever is curious
 * has the node as it was before the call, and its world.
 */
import { type Complaint, unpackComplaint } from '../core/complaint.ts'
import type { Env, Message, Protocol } from '../core/protocol.ts'
import { compile } from './program.ts'
import { type BaseProtocol, type CodeState, codeProtocol } from './protocol.ts'
import { createRecording, type Recorded } from './recording.ts'

/** What is done to a node. */
export type Invocation =
  | { readonly does: 'start' | 'resume' | 'tick' | 'leave' }
  | { readonly does: 'message'; readonly message: Message }
  | { readonly does: 'join' | 'remove'; readonly member: number }

export interface FollowedInvocation extends Recorded {
  /** Why the program ended, if it did. */
  readonly complaint: Complaint | null
}

/**
 * Runs one call of a text: `state` is a copy of the node before it, which is changed, or null before its start, and `env`
 * its world then.
 */
export function followCall(
  text: string,
  base: BaseProtocol,
  call: Invocation,
  state: CodeState | null,
  env: Env,
): FollowedInvocation {
  const recording = createRecording(text)
  const compiled = compile(text, base, recording)
  if (!compiled.ok) return { steps: [], kept: [], isWhole: true, complaint: compiled.complaints[0] ?? null }
  recording.begin(compiled.program.names, state?.globals ?? [])
  const complaint = complaintIn(() =>
    invoke(codeProtocol(compiled.program, base), call, state, { ...env, dice: recording.diceOf(env) }),
  )
  return { ...recording.end(), complaint }
}

/** Says of a call whether a line of a text runs in it, which is numbered from 1; `state` is changed. */
export type Watch = (call: Invocation, state: CodeState | null, env: Env) => boolean

/** Watches for a line, and notes nothing else down, so that very many calls can be looked through. */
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
  const protocol = codeProtocol(compiled.program, base)
  return (call, state, env) => {
    runs = false
    complaintIn(() => invoke(protocol, call, state, env))
    return runs
  }
}

function complaintIn(act: () => void): Complaint | null {
  try {
    act()
    return null
  } catch (error) {
    const complaint = unpackComplaint(String(error))
    if (complaint === null) throw error
    return complaint
  }
}

function invoke(protocol: Protocol<CodeState>, call: Invocation, state: CodeState | null, env: Env): void {
  if (call.does === 'start' || state === null) protocol.start(env)
  else if (call.does === 'resume') protocol.resume?.(state, env)
  else if (call.does === 'tick') protocol.onTick(state, env)
  else if (call.does === 'message') protocol.onMessage(state, call.message, env)
  else if (call.does === 'leave') protocol.onLeave?.(state, env)
  else if (call.does === 'join') protocol.onJoin?.(state, call.member, env)
  else if (call.does === 'remove') protocol.onRemove?.(state, call.member, env)
}
