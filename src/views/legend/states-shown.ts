/** Finds the node and link states that are visible at the cursor, so that the legend lists only those. */
import { LEFT, NOT_YET } from '../../core/event.ts'
import type { Run } from '../../run/run.ts'
import { isAnyCut } from '../../trace/questions/cut-sides.ts'
import { clockSkewMs, slowdownOf } from '../node-state.ts'

export type ShownState = 'frozen' | 'left' | 'absent' | 'slow' | 'clock' | 'cut'

/** Returns the visible states, in legend order. */
export function statesShown(run: Run): readonly ShownState[] {
  const { frame } = run
  const nodes = Array.from({ length: frame.nodes }, (_, node) => node)
  const up = nodes.filter((node) => frame.up[node] === 1)
  const down = nodes.filter((node) => frame.up[node] !== 1)
  const shown: readonly (readonly [ShownState, boolean])[] = [
    ['frozen', up.some((node) => frame.frozen[node] === 1)],
    ['slow', up.some((node) => slowdownOf(run, node) > 1)],
    ['clock', up.some((node) => clockSkewMs(run, node) !== 0)],
    ['left', down.some((node) => frame.reason[node] === LEFT)],
    ['absent', down.some((node) => frame.reason[node] === NOT_YET)],
    ['cut', isAnyCut(run.plan, Math.floor(frame.tick))],
  ]
  return shown.flatMap(([state, isShown]) => (isShown ? [state] : []))
}
