/** The next faults that are still to come, and the button that removes them all. */
import { useId } from 'react'
import { runTimeBase } from '../../../model/simulated/actual-state.ts'
import type { LiveProps } from '../../../session/session.ts'
import type { ActiveFault } from '../../../sim/core/actions/active-fault.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Names } from '../../../ui/names.tsx'
import { describeScheduledAction } from '../../../views/timeline/scheduled-action.ts'

const MAX_LISTED = 3

interface Props extends LiveProps {
  readonly faults: readonly ActiveFault[]
  remove(): void
}

export function ComingList({ run, faults, remove }: Props) {
  const t = useMessages()
  const id = useId()
  const { coming, andMore, removeComing } = t.acting.inForce
  return (
    <div className="coming-faults">
      <p>
        <span id={id}>{coming}</span>
        <button type="button" aria-describedby={id} onClick={remove}>
          {removeComing(faults.length)}
        </button>
      </p>
      <ul aria-labelledby={id}>
        {faults.slice(0, MAX_LISTED).map((fault) => (
          <li key={fault.key}>
            <span>
              <Names>{describeScheduledAction(fault, runTimeBase(run), t)}</Names>
            </span>
          </li>
        ))}
      </ul>
      {faults.length > MAX_LISTED && <p>{andMore(faults.length - MAX_LISTED)}</p>}
    </div>
  )
}
