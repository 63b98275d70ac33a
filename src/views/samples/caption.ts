/** The caption of a large cluster, in the sentences of a smaller one. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { LEFT, NOT_YET } from '../../sim/core/event.ts'
import { countHolders, newestStamp, sampleCounts } from './counts.ts'
import { countUpIn } from './spread.ts'

/** Returns the caption. It describes the sample on screen, also while the next round's messages are in flight. */
export function describeFocus({ samples, frame, protocol }: Run, { narration, later }: Messages): string {
  const sample = samples?.current
  if (!sample) return later.loading
  if (protocol.stamp === 'rumour')
    return narration.informed(countHolders(sample, newestStamp(sample)), countUpIn(sample))
  const { node, truth, believers, detected, suspicious, observers } = sampleCounts(sample)
  if (truth === 'down' && frame.reason[node] === NOT_YET) return narration.notJoined(node)
  if (truth === 'down' && frame.reason[node] === LEFT) return narration.left(node, believers, observers)
  const isFrozen = truth === 'up' && frame.frozen[node] === 1
  if (truth === 'down' || isFrozen)
    return narration.failed({
      node,
      isFrozen,
      believers,
      noticed: detected,
      suspicious,
      observers,
      nextMs: null,
    })
  if (detected > 0) return narration.falsePositive(node, detected, observers)
  return narration.listed(node, believers, observers)
}
