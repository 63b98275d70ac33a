/** Works out from the run's state which step the first-visit guide suggests. */

import { capabilitiesOf } from '../../../model/capabilities.ts'
import { isSteppingMessages } from '../../../model/lists/merge.ts'
import { sameScenario } from '../../../session/equality.ts'
import { defaultScenario, type Run } from '../../../session/session.ts'
import { detectionCountsOf, isConverged } from '../../../sim/trace/queries/detection.ts'

/** The guide's steps, from the first message to a failure that every node has detected. */
export type GuideStep = 'start' | 'merge' | 'spread' | 'choose' | 'kill' | 'rewound' | 'wait' | 'noticed'

/** The node that `guide.css` puts a ring on. */
const SUGGESTED_NODE = 4

/** Returns the current step and its node; null once the user has left the guided path. */
export function guideStepOf(run: Run): { readonly step: GuideStep; readonly node: number } | null {
  const { frame } = run
  const { cursorTick, playing } = run.player.store.get()
  const { scenario } = run.store.get()
  const [first, ...others] = scenario.actions
  const { selected } = run.viewState.get()
  // The prompts are true of the opening's settings only, and a user who changed them needs no guide.
  if (!capabilitiesOf(run).hasTrace) return null
  const opening = defaultScenario(run.registry, scenario.nodes)
  if (!sameScenario({ ...scenario, seed: opening.seed, actions: [] }, opening)) return null
  if (first !== undefined) {
    if (others.length > 0 || first.kind !== 'kill') return null
    const { truth, believers, detected, node } = detectionCountsOf(frame, Number(first.node))
    if (truth !== 'down') return { step: 'rewound', node }
    return { step: believers === 0 && detected > 0 ? 'noticed' : 'wait', node }
  }
  const node = selected ?? Math.min(SUGGESTED_NODE, scenario.nodes - 1)
  if (cursorTick === 0 && !playing) return { step: 'start', node }
  if (isSteppingMessages(run)) return { step: 'merge', node }
  if (!isConverged(frame)) return { step: 'spread', node }
  return { step: selected === null ? 'choose' : 'kill', node }
}
