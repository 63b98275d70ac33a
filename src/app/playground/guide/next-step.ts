/** Works out from the run's state which step the first-visit guide suggests. */

import type { Run } from '../../../session/session.ts'
import { detectionCountsOf, isConverged } from '../../../sim/trace/queries/detection.ts'
import { capabilitiesOf } from '../../../views/cluster/capabilities.ts'

/** The guide's steps, from the first click to a failure that every node has detected. */
type GuideStep = 'step' | 'spread' | 'choose' | 'kill' | 'rewound' | 'wait' | 'noticed'

/** Returns the current step and its node; null once the user has left the guided path. */
export function guideStepOf(run: Run): { readonly step: GuideStep; readonly node: number } | null {
  const { frame } = run
  const { cursorTick, playing } = run.player.store.get()
  const [first, ...others] = run.store.get().scenario.actions
  const { selected } = run.viewState.get()
  // The guide describes the first scenario only, and a user who changed its protocol or scaled it up needs no guide.
  if (run.protocol.stamp !== 'timestamp' || !capabilitiesOf(run).hasTrace) return null
  if (first !== undefined) {
    if (others.length > 0 || first.kind !== 'kill') return null
    const { truth, believers, detected, node } = detectionCountsOf(frame, Number(first.node))
    if (truth !== 'down') return { step: 'rewound', node }
    return { step: believers === 0 && detected > 0 ? 'noticed' : 'wait', node }
  }
  const node = selected ?? 0
  if (cursorTick === 0 && !playing) return { step: 'step', node }
  if (!isConverged(frame)) return { step: 'spread', node }
  return { step: selected === null ? 'choose' : 'kill', node }
}
