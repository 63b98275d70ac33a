/** The row of the cluster summary that shows the oldest ack, for SWIM and Redis Cluster. */
import { nodeName } from '../../locales/node-name.ts'
import type { LiveProps } from '../../session/session.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { longestUnacked } from '../../sim/trace/queries/acks.ts'
import { useMessages } from '../../ui/messages.ts'
import { runTimeBase } from '../simulated/actual-state.ts'
import { OldestFigure } from './figure.tsx'

/**
 * Shows the member believed alive whose last ack is the oldest. SWIM detects failures by acks, not by stamp
 * age.
 */
export function LastAcked({ run }: LiveProps) {
  const { clusterStatus } = useMessages()
  const { frame, trace, protocol } = run
  const ack = protocol.messageKinds.findIndex(({ name }) => name === 'ack')
  const longest = longestUnacked(trace, frame, ack)
  const timeBase = runTimeBase(run)
  const oldest = longest && {
    ms: clockAt(frame.tick, timeBase) - clockAt(longest.tick, timeBase),
    name: nodeName(longest.node),
    select: () => run.viewState.dispatch({ type: 'select', node: longest.node }),
  }
  return <OldestFigure label={clusterStatus.lastAcked} oldest={oldest} />
}
