/** The types of `window.playground`, which the custom element shares. */

import type { Truth } from '../../sim/core/members/truth.ts'
import type { Action, Scenario } from '../../sim/core/scenario.ts'
import type { PlainFrame } from '../../sim/trace/plain-frame.ts'

/**
 * Every command returns a promise. An invalid call rejects with an explanation and leaves the run unchanged.
 */
export interface Playground {
  load(scenario: unknown): Promise<Scenario>
  /** Steps by whole rounds: one by default, backward if negative. */
  step(rounds?: number): Promise<void>
  play(): Promise<void>
  pause(): Promise<void>
  seek(tick: number): Promise<void>
  /** An action without `at` happens now. */
  act(action: unknown): Promise<Action>
  /** Replaces the scheduled action at an index; null removes it. */
  edit(index: number, action: unknown): Promise<Scenario>
  /** Undoes the last change. */
  undo(): Promise<void>
  /** Reverses the last undo. */
  redo(): Promise<void>
  follow(member: number | null, stamp?: number): Promise<void>
  select(node: number | null): Promise<void>
  state(): Promise<PlaygroundState>
  /** One node's member list, or what every node believes about one member. It works at any size. */
  frame(part: { readonly observer: number } | { readonly subject: number }): Promise<FrameSlice>
  /** All beliefs. Rejects above 256 nodes. */
  frame(): Promise<PlainFrame>
  /** Sets the comparison run: null removes it, and no argument keeps it. Returns its state. */
  twin(scenario?: unknown): Promise<PlaygroundTwin | null>
  digest(): Promise<string>
  link(): Promise<string>
}

/** A row of a frame, indexed by member, or a column, indexed by observer. */
export interface FrameSlice {
  /** Fractional while the cursor rests between two messages of a tick. Round it up for `seek`. */
  readonly tick: number
  readonly beliefs: PlainFrame['beliefs'][number]
  readonly timestamps: PlainFrame['timestamps'][number]
}

export interface PlaygroundState {
  readonly round: number
  readonly tick: number
  readonly timeMs: number
  readonly playing: boolean
  readonly nodes: readonly { readonly id: number; readonly truth: Truth }[]
}

/** The comparison run at the cursor. */
export interface PlaygroundTwin extends PlainFrame {
  readonly scenario: Scenario
  /** The digest of its trace from the start to the cursor. */
  readonly digest: string
  /** The first tick at which the two runs diverge; null if they have not. */
  readonly partedAt: number | null
}
