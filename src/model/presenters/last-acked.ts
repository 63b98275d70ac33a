/** The row of the cluster summary that shows the oldest ack, for SWIM and Redis Cluster. */

import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../session/session.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { longestUnacked } from '../../sim/trace/queries/acks.ts'
import type { Figure } from '../figures/figure.ts'
import { runTimeBase } from '../simulated/actual-state.ts'

/**
 * Shows the member believed alive whose last ack is the oldest. SWIM detects failures by acks, not by stamp
 * age.
 */
export function lastAcked(run: Run, { clusterStatus, format }: Messages): Figure | null {
  const { frame, trace, protocol } = run
  const ack = protocol.messageKinds.findIndex(({ name }) => name === 'ack')
  const longest = longestUnacked(trace, frame, ack)
  if (longest === null) return null
  const { node, tick } = longest
  const timeBase = runTimeBase(run)
  return {
    label: clusterStatus.lastAcked,
    value: format.seconds(clockAt(frame.tick, timeBase) - clockAt(tick, timeBase)),
    button: { label: nodeName(node), onClick: () => run.viewState.dispatch({ type: 'select', node }) },
    layout: 'oldest',
  }
}
