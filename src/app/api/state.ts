/** Converts the run's state at the cursor to the scripting API's types. */

import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { nextUpdateOf } from '../../model/simulated/followed.ts'
import type { Run } from '../../session/session.ts'
import type { Followed } from '../../session/topic/topic-reducer.ts'
import { ABSENT, BELIEFS, type Belief, UNKNOWN } from '../../sim/core/members/belief.ts'
import { tableOf } from '../../sim/core/members/holding.ts'
import { type Truth, truthAfter } from '../../sim/core/members/truth.ts'
import { readInteger } from '../../sim/core/parameters/parameter.ts'
import { err, ok, type Result } from '../../sim/core/result.ts'
import { isRecord } from '../../sim/core/scenario.ts'
import { clockAt, roundOf } from '../../sim/core/time/clock.ts'
import { FAULTS } from '../../sim/faults/registry.ts'
import { type PlainFrame, toPlainFrame } from '../../sim/trace/plain-frame.ts'
import type { FrameSlice, PlaygroundState } from './types.ts'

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
    if (action.at !== cursorTick || fault?.category !== 'process') continue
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
  return toPlainFrame(run.frameAtCursor(), tableOf(run.protocol))
}

/** Returns the frame at the cursor, or the row or column that an untrusted `part` names. */
export async function readFrame(run: Run, part: unknown): Promise<Result<PlainFrame | FrameSlice>> {
  const { samples } = run
  const { nodes, params } = run.store.get().scenario
  if (part === undefined)
    return samples ? err('frame-too-large', { pairs: nodes * nodes }) : ok(plainFrameOf(run))
  const [[name, index] = [], ...others] = isRecord(part) ? Object.entries(part) : []
  if ((name !== 'observer' && name !== 'subject') || others.length > 0)
    return err('not-a-choice', { name: 'frame', choices: '{ observer: 0 }, { subject: 0 }' })
  const read = readInteger('node', index, 0, nodes - 1)
  if (!read.ok) return read
  const node = read.value
  const isRow = name === 'observer'
  const slice = (
    tick: number,
    entryOf: (other: number) => readonly (number | undefined)[],
  ): Result<FrameSlice> => {
    const entries = Array.from({ length: nodes }, (_, other) => entryOf(other))
    return ok({
      tick,
      beliefs: entries.map(([belief = UNKNOWN]) => BELIEFS[belief] as Belief),
      timestamps: entries.map(([, stamp = ABSENT]) => (stamp === ABSENT ? null : stamp)),
    })
  }
  if (samples === null) {
    const { tick, beliefs, stamps } = run.frameAtCursor()
    const cell = (other: number): number => (isRow ? node * nodes + other : other * nodes + node)
    return slice(tick, (other) => [beliefs[cell(other)], stamps[cell(other)]])
  }
  const round = Math.floor(run.player.store.get().cursorTick / params.ticksPerRound)
  const sample = await (isRow ? samples.read(round, samples.member, node) : samples.read(round, node, null))
  if (!sample.ok) return sample
  const { list, listStamps, beliefs, stamps, has } = sample.value
  return slice(round * params.ticksPerRound, (other) =>
    isRow ? [list?.[other], listStamps?.[other]] : [beliefs[other], stamps[has[other] as number]],
  )
}

/**
 * Validates the stamp to follow. It defaults to the member's next stamp, or null while the member is down.
 */
export function readFollowedStamp(run: Run, member: unknown, stamp: unknown): Result<Followed | null> {
  if (member === null) return ok(null)
  const node = readInteger('node', member, 0, run.store.get().scenario.nodes - 1)
  if (!node.ok) return node
  if (stamp === undefined) return ok(nextUpdateOf(run, run.frameAtCursor(), node.value))
  const { MIN_SAFE_INTEGER, MAX_SAFE_INTEGER } = Number
  const read = readInteger('stamp', stamp, MIN_SAFE_INTEGER, MAX_SAFE_INTEGER)
  return read.ok ? ok({ member: node.value, stamp: read.value }) : read
}
