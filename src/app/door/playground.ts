/** The types of `window.playground`, which the custom element shares. */
import type { Action, Scenario } from '../../core/scenario.ts'
import type { Truth } from '../../core/truth.ts'
import type { PlainFrame } from '../../trace/plain-frame.ts'

/** All commands answer with a promise; what is refused rejects with a sentence and leaves the run alone. */
export interface Playground {
  load(scenario: unknown): Promise<Scenario>
  /** By whole rounds, one when left out, backward when negative. */
  step(rounds?: number): Promise<void>
  play(): Promise<void>
  pause(): Promise<void>
  seek(tick: number): Promise<void>
  /** An action without `at` happens now. */
  act(action: unknown): Promise<Action>
  /** Puts another action in the place of a scheduled one, by its place among the scenario's; null takes it out. */
  edit(index: number, action: unknown): Promise<Scenario>
  /** Takes back what was done last. */
  undo(): Promise<void>
  follow(member: number | null, stamp?: number): Promise<void>
  select(node: number | null): Promise<void>
  state(): Promise<PlaygroundState>
  frame(): Promise<PlainFrame>
  /** Puts a twin beside the run, or none; left out, it stays. Answers with what has come of it. */
  twin(scenario?: unknown): Promise<PlaygroundTwin | null>
  digest(): Promise<string>
  link(): Promise<string>
}

export interface PlaygroundState {
  readonly round: number
  readonly tick: number
  readonly timeMs: number
  readonly playing: boolean
  readonly nodes: readonly { readonly id: number; readonly truth: Truth }[]
}

/** The twin at the cursor. */
export interface PlaygroundTwin extends PlainFrame {
  readonly scenario: Scenario
  /** Of its trace from the start to the cursor. */
  readonly digest: string
  /** The first tick at which something happens that is not the same in both; null while all is. */
  readonly partedAt: number | null
}
