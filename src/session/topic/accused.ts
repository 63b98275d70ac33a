/** Turns the page to a running member that is wrongly accused, as long as it has no other topic. */

import type { FaultSchedule } from '../../sim/core/actions/schedule.ts'
import { isFailed, SUSPECT } from '../../sim/core/members/belief.ts'
import { type Declaration, detectsFailures } from '../../sim/core/protocol.ts'
import { type Frame, isRunning } from '../../sim/trace/frame.ts'
import type { PlayerState } from '../player/player-state.ts'
import type { RecordingKind } from '../recording/recording.ts'
import type { Watched } from '../store.ts'
import type { ViewStateStore } from '../view-state.ts'
import { failedMember } from './topic.ts'
import { explicitMember } from './topic-reducer.ts'

interface WatchedRun {
  readonly changes: Watched<number>
  readonly viewState: ViewStateStore
  readonly player: { readonly store: Watched<PlayerState> }
  readonly kind: RecordingKind
  readonly protocol: Declaration
  readonly schedule: FaultSchedule
  readonly frame: Frame
}

/**
 * Keeps the view state's `accused` on a member that is accused at the cursor. The first one is taken at once. It gives
 * way to another only where the run rests, so that the picture keeps its topic through playback and single steps.
 * A run that follows another never replaces it, or the two would disagree.
 */
export function watchAccusations(run: WatchedRun, isFollower: boolean): void {
  run.changes.watch(() => {
    const { frame, viewState } = run
    const state = viewState.get()
    const { playing, cursorTick, lastMove } = run.player.store.get()
    const isResting = !playing && cursorTick === frame.tick && lastMove !== 'message'
    if (state.accused !== null && (isFollower || !isResting)) return
    if (run.kind !== 'trace' || !detectsFailures(run.protocol)) return
    if (explicitMember(state) !== null || failedMember(frame, run.schedule) !== null) return

    const accused = accusedMember(frame, state.accused ?? 0)
    if (accused !== null && accused !== state.accused) viewState.set({ accused })
  })
}

/** Returns `preferred` if it is accused, and otherwise the running member with the most accusers; null if none has any. */
function accusedMember(frame: Frame, preferred: number): number | null {
  const { nodes, beliefs } = frame
  let [worst, mostWeight]: [number | null, number] = [null, 0]
  for (let member = 0; member < nodes; member++) {
    if (!isRunning(frame, member)) continue
    let weight = 0
    for (let observer = 0; observer < nodes; observer++) {
      const belief = beliefs[observer * nodes + member] as number
      // One verdict outweighs any number of suspicions.
      const own = isFailed(belief) ? nodes : Number(belief === SUSPECT)
      if (own > 0 && observer !== member && isRunning(frame, observer)) weight += own
    }
    if (weight > 0 && member === preferred) return member
    if (weight > mostWeight) [worst, mostWeight] = [member, weight]
  }
  return worst
}
