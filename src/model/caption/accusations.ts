/** The caption's facts about running members that are wrongly presumed dead. */
import { range } from 'd3'
import type { Run } from '../../session/session.ts'
import { isFailed } from '../../sim/core/members/belief.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { createVerdictCheck } from '../verdicts.ts'

/** Returns the running members, other than `focus`, that some running node wrongly presumes dead. */
export function presumedDeadBesides(run: Run, focus: number): number[] {
  const isWrong = createWrongVerdictTest(run)
  const running = range(run.frame.nodes).filter((node) => isRunning(run.frame, node))
  return running.filter((member) => member !== focus && running.some((observer) => isWrong(observer, member)))
}

/** Whether a node wrongly presumes any member dead. */
export function presumesAnyDead(run: Run, observer: number): boolean {
  const isWrong = createWrongVerdictTest(run)
  return range(run.frame.nodes).some((member) => isWrong(observer, member))
}

function createWrongVerdictTest(run: Run): (observer: number, member: number) => boolean {
  const { frame } = run
  const checkVerdict = createVerdictCheck(run, frame)
  return (observer, member) => {
    const belief = frame.beliefs[observer * frame.nodes + member] as number
    return isFailed(belief) && checkVerdict(observer, member, belief) === 'running'
  }
}
