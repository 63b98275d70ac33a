/**
 * Finds wrong verdicts: beliefs that a member is suspect or has failed, when its actual state says otherwise.
 * These are false positives, and suspicions of a running member. A member that is down but still listed as alive does not
 * count, since that failure is merely undetected. Nor does a verdict on a member that has restarted since.
 */
import type { Run } from '../session/session.ts'
import { isSuspectedOrFailed } from '../sim/core/members/belief.ts'
import { classifyBelief } from '../sim/core/members/truth.ts'
import { detectsFailures } from '../sim/core/protocol.ts'
import { type Frame, truthOf } from '../sim/trace/frame.ts'
import { outOfDateAt } from '../sim/trace/queries/verdicts.ts'
import { unawareOfReturn } from './sampled/failures.ts'
import { actualSides } from './simulated/sides.ts'

/** The real state of a member that is wrongly believed failed. `cutOff` means that it is beyond a partition. */
export type WrongVerdict = 'running' | 'paused' | 'cutOff'

/** Returns the member's real state if the belief is known to be a wrong verdict; otherwise null. */
export type VerdictCheck = (observer: number, member: number, belief: number) => WrongVerdict | null

/**
 * A check that never finds a wrong verdict. Used for real logs, and for protocols that detect no failures.
 */
export const NO_VERDICTS: VerdictCheck = () => null

type PairCheck = (observer: number, member: number) => boolean

/** Tests whether an observer has yet to hear that a member has restarted. */
export function createOutOfDateCheck({ trace, samples, schedule, events }: Run, frame: Frame): PairCheck {
  if (samples) {
    const now = samples.current
    const unaware = now && unawareOfReturn({ samples, schedule, events }, now)
    return (observer, member) => member === now?.member && unaware?.[observer] === 1
  }
  const pairs = outOfDateAt(trace, frame.tick)
  return (observer, member) => pairs.has(observer * frame.nodes + member)
}

export function createVerdictCheck(run: Run, frame: Frame): VerdictCheck {
  const { protocol, schedule } = run
  if (!detectsFailures(protocol)) return NO_VERDICTS
  let sides: Int32Array | undefined
  let isOutOfDate: PairCheck | undefined
  return (observer, member, belief) => {
    if (!isSuspectedOrFailed(belief) || observer === member || frame.up[observer] !== 1) return null
    const truth = truthOf(frame, member)
    if (classifyBelief(truth, belief) !== 'false-alarm') return null
    isOutOfDate ??= createOutOfDateCheck(run, frame)
    if (isOutOfDate(observer, member)) return null
    if (truth === 'frozen') return 'paused'
    sides ??= actualSides({ schedule, frame })
    return sides[observer] === sides[member] ? 'running' : 'cutOff'
  }
}
