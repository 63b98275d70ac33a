/** Compares beliefs between the two runs of a comparison. */
import { type Frame, isRunning } from '../../sim/trace/frame.ts'

/** Whether an observer that is running in both frames has different beliefs about a member. */
export function beliefDiffers(here: Frame, there: Frame, observer: number, member: number): boolean {
  if (observer === member || Math.max(observer, member) >= Math.min(here.nodes, there.nodes)) return false
  if (!isRunning(here, observer) || !isRunning(there, observer)) return false
  return here.beliefs[observer * here.nodes + member] !== there.beliefs[observer * there.nodes + member]
}
