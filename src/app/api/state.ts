/** Converts the run's state at the cursor to the scripting API's types. */

import type { Run } from '../../session/session.ts'
import type { Followed } from '../../session/view-state.ts'
import { clockAt, roundOf } from '../../sim/core/clock.ts'
import { readInteger } from '../../sim/core/parameter.ts'
import { ok, type Result } from '../../sim/core/result.ts'
import { type Truth, truthAfter } from '../../sim/core/truth.ts'
import { FAULTS } from '../../sim/faults/registry.ts'
import { type PlainFrame, toPlainFrame } from '../../sim/trace/plain-frame.ts'
import { runTimeBase } from '../../views/actual-state.ts'
import { nextStampOf } from '../../views/follow/followed.ts'
import type { PlaygroundState } from './types.ts'

/** Returns the cursor position and each node's actual state. */
export function playgroundStateOf(run: Run): PlaygroundState {
  const { cursorTick, playing } = run.player.store.get()
  const { scenario } = run.store.get()
  const { up, frozen } = run.frameAtCursor()
  const truths = Array.from(up, (isUp, node): Truth => {
    if (isUp !== 1) return 'down'
    return frozen[node] === 1 ? 'frozen' : 'up'
  })
  const timeBase = runTimeBase(run)
  // The frame does not yet include actions at this very tick, but a caller expects to see its own action
  // applied.
  for (const action of scenario.actions) {
    const fault = FAULTS.find(({ kind }) => kind === action.kind)
    if (action.at !== cursorTick || fault?.question !== 'life') continue
    const change = fault.change(action)
    truths[change.node] = truthAfter(truths[change.node] as Truth, change)
  }
  return {
    round: roundOf(cursorTick, timeBase),
    tick: cursorTick,
    timeMs: clockAt(cursorTick, timeBase),
    playing,
    nodes: truths.map((truth, id) => ({ id, truth })),
  }
}

/** Returns the nodes' beliefs at the cursor. */
export function plainFrameOf(run: Run): PlainFrame {
  return toPlainFrame(run.frameAtCursor())
}

/**
 * Validates the stamp to follow. It defaults to the member's next stamp, or null while the member is down.
 */
export function readFollowedStamp(run: Run, member: unknown, stamp: unknown): Result<Followed | null> {
  if (member === null) return ok(null)
  const node = readInteger('node', member, 0, run.store.get().scenario.nodes - 1)
  if (!node.ok) return node
  if (stamp === undefined) return ok(nextStampOf(run.frameAtCursor(), node.value))
  const { MIN_SAFE_INTEGER, MAX_SAFE_INTEGER } = Number
  const read = readInteger('stamp', stamp, MIN_SAFE_INTEGER, MAX_SAFE_INTEGER)
  return read.ok ? ok({ member: node.value, stamp: read.value }) : read
}
