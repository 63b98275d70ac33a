/** What the page turns to during an attempt. */

import type { TopicState } from '../../../session/topic/topic-reducer.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import type { Challenge, Miss } from '../challenge.ts'

/** Returns the member that the attempt is about: the one that the challenge names, or else the last one killed. */
export function memberOf({ viewState }: Challenge, { actions, nodes }: Scenario): number | null {
  const member = viewState.focus ?? actions.findLast(({ kind }) => kind === 'kill')?.node
  return typeof member === 'number' && member < nodes ? member : null
}

/** Returns the view of what a miss names. For a pair, that is the observer's list, with the member as the topic. */
export function viewOfMiss({ figures: { observer, node } }: Miss): Partial<TopicState> {
  if (!node) return {}
  return { selected: (observer ?? node).value, focus: observer ? node.value : null, topic: 'member' }
}
