import type { Messages } from '../locales/index.ts'
import type { Run } from '../session/session.ts'
import { LIVE } from '../sim/core/members/belief.ts'
import { isRunning } from '../sim/trace/frame.ts'
import { createVerdictCheck } from './verdicts.ts'

/** Says how a node's beliefs differ from the actual state, for View as. */
export function describeObserver(run: Run, observer: number, t: Messages): string {
  const { frame } = run
  if (frame.up[observer] !== 1) return t.observer.ended
  const checkVerdict = createVerdictCheck(run, frame)
  let [wrong, undetected] = [0, 0]
  for (let member = 0; member < frame.nodes; member++) {
    const belief = frame.beliefs[observer * frame.nodes + member] as number
    if (checkVerdict(observer, member, belief)) wrong++
    if (member !== observer && belief === LIVE && !isRunning(frame, member)) undetected++
  }
  return t.observer.mistaken(wrong, undetected)
}
