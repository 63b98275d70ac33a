/** What each protocol suggests trying first, and the lesson that teaches it. */

import type { Run } from '../../../session/session.ts'
import { entryIn, MAX_VALUE } from '../../../sim/core/members/node-table.ts'
import { cellsOf } from '../../../sim/trace/queries/node-tables.ts'
import { faultContextOf } from '../faults/fault-choices.ts'

interface ProtocolSuggestion {
  readonly lesson: string
  readonly does: 'kill' | 'killMonitor' | 'write' | 'replay'
  /** The node to act on, if no other will do. */
  readonly node?: number
}

export const SUGGESTIONS: Readonly<Record<string, ProtocolSuggestion>> = {
  timestamps: { lesson: 'noticing', does: 'kill' },
  rumour: { lesson: 'rumour', does: 'replay' },
  heartbeats: { lesson: 'zombies', does: 'kill' },
  phi: { lesson: 'learning', does: 'kill' },
  // Redis has no lesson of its own. This one teaches suspecting a member before declaring it dead.
  redis: { lesson: 'suspicion', does: 'kill' },
  'all-to-all': { lesson: 'cost', does: 'kill' },
  ring: { lesson: 'completeness', does: 'kill' },
  central: { lesson: 'watchman', does: 'killMonitor', node: 0 },
  swim: { lesson: 'suspicion', does: 'kill' },
  'anti-entropy': { lesson: 'replicas', does: 'write' },
  'push-sum': { lesson: 'averaging', does: 'replay' },
  'peer-sampling': { lesson: 'sampling', does: 'kill' },
}

/** The selected node, a large cluster's focus member, or else the last node: whichever is running. */
export function targetOf(run: Run): number {
  const { truths } = faultContextOf(run)
  const chosen = run.viewState.get().selected ?? run.samples?.member
  if (chosen !== undefined && truths[chosen] === 'up') return chosen
  const last = truths.lastIndexOf('up')
  return last < 0 ? truths.length - 1 : last
}

/** Does what is suggested, and plays so that its effect shows. */
export async function trySuggestion(run: Run, does: ProtocolSuggestion['does'], node: number): Promise<void> {
  const { player, frame } = run
  if (does === 'replay') {
    const rewinding = player.seek(0)
    player.play()
    return rewinding
  }
  // The nodes only start in the first tick.
  if (frame.tick === 0 && !run.isOpening) void player.seek(1)
  if (does !== 'write') return player.playAfter(run.inject({ kind: 'kill', node }))
  const held = Math.max(1, entryIn(cellsOf(frame, node), 0).value)
  return player.playAfter(run.inject({ kind: 'write', node, key: 'a', value: (held + 1) % (MAX_VALUE + 1) }))
}
