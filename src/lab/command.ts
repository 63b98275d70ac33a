import type { Parameter, Read } from '../core/parameter.ts'
import type { Result } from '../core/problem.ts'
import type { Scenario } from '../core/scenario.ts'
import type { Fleet } from '../fleet/fleet.ts'

/** Nodes of a run were lost with their thread: nothing that was asked is wrong, and there is no answer. */
export class LostNodes extends Error {}

/** Starts a run whose nodes live in so many threads. */
export type OpenThreads = (scenario: Scenario, shards: number) => Pick<Fleet, 'advance' | 'dispose'>

/** An experiment, as the terminal offers it. */
export interface Command<Options extends readonly Parameter[] = readonly Parameter[]> {
  readonly name: string
  /** A sentence for the usage. */
  readonly summary: string
  /** What the command reads, as the usage names it; null when it reads nothing. */
  readonly operand: string | null
  readonly options: Options
  /** What else the usage says, of a command that takes the parameters of a protocol. */
  readonly params?: readonly string[]
  /** Carries the experiment out on the text of its operand; the answer is plain data. */
  run(
    options: Read<Options>,
    text: string,
    params: Readonly<Record<string, string>>,
    openThreads?: OpenThreads,
  ): Result<object> | Promise<Result<object>>
  /** Whether an answer says that what was to hold does not. */
  fails?(answer: object): boolean
}

/** Declares an experiment, so that it is given its options by their names and types. */
export function command<Options extends readonly Parameter[]>(said: Command<Options>): Command {
  return said
}
