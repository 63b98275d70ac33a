/** The side panel's line for SWIM's oldest ack. */
import '../panel/cluster-summary.css'
import { nodeName } from '../../locales/node-name.ts'
import type { RunProps } from '../../session/session.ts'
import { clockAt } from '../../sim/core/clock.ts'
import { longestUnacked } from '../../sim/trace/queries/acks.ts'
import { useMessages } from '../../ui/messages.ts'
import { runTimeBase } from '../actual-state.ts'

/**
 * Shows the member believed alive whose last ack is the oldest. SWIM detects failures by acks, not by stamp
 * age.
 */
export function LastAcked({ run }: RunProps) {
  const { views, format } = useMessages()
  const { frame, trace, protocol } = run
  const ack = protocol.messageKinds.findIndex(({ name }) => name === 'ack')
  const longest = longestUnacked(trace, frame, ack)
  const timeBase = runTimeBase(run)
  return (
    <div className={longest === null ? 'calm' : 'oldest'}>
      <dt>{views.truth.lastAcked}</dt>
      <dd>
        {longest === null ? (
          views.truth.noneTrusted
        ) : (
          <>
            {format.seconds(clockAt(frame.tick, timeBase) - clockAt(longest.tick, timeBase))}{' '}
            <button
              type="button"
              className="quiet"
              onClick={() => run.viewState.set({ selected: longest.node })}
            >
              {nodeName(longest.node)}
            </button>
          </>
        )}
      </dd>
    </div>
  )
}
