/**
 * One run under way, as the page sees it: what is run, where the cursor is and how it is looked at, each with an owner
 * of its own. Everything a person does comes through here, and each act is the same four steps: fork, act, save, draw.
 */
import type { Plan } from '../core/plan.ts'
import type { Result } from '../core/problem.ts'
import type { Declaration } from '../core/protocol.ts'
import type { Registry } from '../core/scenario.ts'
import type { Frame } from '../trace/frame.ts'
import type { News } from '../trace/questions/news.ts'
import type { Trace } from '../trace/trace.ts'
import type { BranchCommands } from './branch-commands.ts'
import type { Details } from './details.ts'
import type { LooksStore } from './looks.ts'
import type { Player } from './player/player.ts'
import type { ScheduleCommands } from './schedule-commands.ts'
import type { ShareCommands } from './share/share-commands.ts'
import type { RunState } from './state.ts'
import type { Watched } from './store.ts'

export interface Run extends BranchCommands, ScheduleCommands, ShareCommands {
  /** What a scenario may speak of. */
  readonly registry: Registry
  readonly store: Watched<RunState>
  /** Answers when the way to the moment that it was opened at is over; until then the cursor is not where its link says. */
  readonly opened: Promise<void>
  /** What moves the cursor. */
  readonly player: Player
  /** How it is looked at. */
  readonly looks: LooksStore
  /** What its nodes speak; a load may replace it. */
  readonly protocol: Declaration
  /** The trace of the run; a load replaces it. */
  readonly trace: Trace
  /** What messages carry, and the nodes' timers; a load replaces it. */
  readonly details: Details
  /** What happened, as far as the run is settled; it may lie behind the cursor. */
  readonly news: readonly News[]
  /** The frame at the drawn position. It is one object that changes: read it, do not keep it. */
  readonly frame: Frame
  /** What is drawn, between two ticks. */
  readonly shownTick: number
  /** All that its scenario schedules; another object when another scenario is on the page. */
  readonly plan: Plan
  /** Shows what is wrong, if something is; answers with the same. */
  refuse<T>(result: Result<T>): Result<T>
  /** The problem that is shown was read, or is being mended. */
  dismiss(): void
  /** The digest of the trace from the start to the cursor. */
  digest(): string
  /** A frame of its own at the cursor. */
  frameAtCursor(): Frame
}
