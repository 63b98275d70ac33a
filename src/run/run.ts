/**
 * The session: one run as the page sees it. It owns the scenario, the cursor and the view state, and every
 * user action goes through it.
 */
import type { FaultSchedule } from '../core/plan.ts'
import type { Result } from '../core/problem.ts'
import type { Declaration } from '../core/protocol.ts'
import type { Registry } from '../core/scenario.ts'
import type { Frame } from '../trace/frame.ts'
import type { ClusterEvent } from '../trace/questions/news.ts'
import type { Trace } from '../trace/trace.ts'
import type { BranchCommands } from './branch-commands.ts'
import type { Details } from './details.ts'
import type { ViewStateStore } from './looks.ts'
import type { Player } from './player/player.ts'
import type { ScheduleCommands } from './schedule-commands.ts'
import type { ShareCommands } from './share/share-commands.ts'
import type { RunState } from './state.ts'
import type { Watched } from './store.ts'

export interface Run extends BranchCommands, ScheduleCommands, ShareCommands {
  /** The protocols and faults that a scenario may use. */
  readonly registry: Registry
  readonly store: Watched<RunState>
  /** Resolves when the cursor has reached the position in the link. */
  readonly opened: Promise<void>
  /** Moves the cursor. */
  readonly player: Player
  /** The selection, the current view and other display state. */
  readonly viewState: ViewStateStore
  /** The nodes' protocol. A load may replace it. */
  readonly protocol: Declaration
  /** A load replaces the trace. */
  readonly trace: Trace
  /** Message contents and timers. A load replaces them. */
  readonly details: Details
  /** The events of all settled rounds, which may extend past the cursor. */
  readonly events: readonly ClusterEvent[]
  /** The frame at the drawn position. It is mutated in place, so do not retain it. */
  readonly frame: Frame
  /** The drawn position, which may be fractional. */
  readonly shownTick: number
  /** The scenario's schedule. A new object whenever the scenario changes. */
  readonly plan: FaultSchedule
  /** Shows the result's error, if any, and returns the result. */
  reportError<T>(result: Result<T>): Result<T>
  /** Clears the error being shown. */
  dismiss(): void
  /** The digest of the trace from the start to the cursor. */
  digest(): string
  /** Returns a copy of the frame at the cursor. */
  frameAtCursor(): Frame
}
