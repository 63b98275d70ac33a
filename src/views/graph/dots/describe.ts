/** Describes a large cluster's focus member and its nodes, in the sentences of a smaller one. */
import type { Messages } from '../../../locales/index.ts'
import { nodeName } from '../../../locales/node-name.ts'
import type { Run } from '../../../session/session.ts'
import { ABSENT } from '../../../sim/core/belief.ts'
import { LEFT, NOT_YET } from '../../../sim/core/event.ts'
import { describeNodeState } from '../../actual-state.ts'
import { beliefName } from '../../beliefs.ts'
import { countHolders, newestStamp, sampleCounts } from '../../samples/counts.ts'
import { stampIn } from '../../samples/lists.ts'
import { countUpIn } from '../../samples/spread.ts'
import { describeStamp } from '../../stamp.ts'

/** Returns the caption. It describes the sample on screen, also while the next round's messages are in flight. */
export function describeFocus({ samples, frame, protocol }: Run, { narration, later }: Messages): string {
  const sample = samples?.current
  if (!sample) return later.loading
  if (protocol.stamp === 'rumour')
    return narration.informed(countHolders(sample, newestStamp(sample)), countUpIn(sample))
  const { node, truth, believers, detected, observers } = sampleCounts(sample)
  if (truth === 'down' && frame.reason[node] === NOT_YET) return narration.notJoined(node)
  if (truth === 'down' && frame.reason[node] === LEFT) return narration.left(node, believers, observers)
  const isFrozen = truth === 'up' && frame.frozen[node] === 1
  if (truth === 'down' || isFrozen)
    return narration.failed({ node, isFrozen, believers, noticed: detected, observers, nextMs: null })
  if (detected > 0) return narration.falsePositive(node, detected, observers)
  return narration.listed(node, believers, observers)
}

/** Describes a node's actual state and its entry for the focus member. */
export function describeDot(run: Run, node: number, t: Messages): string {
  const sample = run.samples?.current
  const state = t.tips.body(nodeName(node), describeNodeState(run, node, t))
  if (sample?.up[node] !== 1) return state
  const stamp = stampIn(sample, node, sample.member)
  const { informed, uninformed } = t.legend.dots
  if (run.protocol.stamp === 'rumour') return `${state} · ${stamp === ABSENT ? uninformed : informed}`
  if (node === sample.member) return state
  const belief = t.views.believes[beliefName(sample.beliefs[node] as number)](node, sample.member)
  return [state, belief, ...(stamp === ABSENT ? [] : [describeStamp(run.protocol, stamp, t)])].join(' · ')
}
