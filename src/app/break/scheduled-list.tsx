import './fault-list.css'
import type { Action } from '../../core/scenario.ts'
import type { Run } from '../../run/run.ts'
import { LazyIcon } from '../../ui/later-icon.tsx'
import { useMessages } from '../../ui/words.ts'
import { faultIcon } from '../../views/fault-icon.ts'
import { describeScheduledAction } from '../../views/timeline/span-words.ts'
import { usePlan, useRun } from '../../views/use-run.ts'
import { randomFaultsIn, removeActions } from './storm.ts'

interface ScheduledListProps {
  readonly run: Run
  edit(action: Action): void
  back(): void
}

/** Lists the scheduled actions. It is the text alternative to the timeline's lanes. */
export function ScheduledList({ run, edit, back }: ScheduledListProps) {
  const words = useMessages()
  const { menu, storm } = words.acting
  const scenario = useRun(run, (state) => state.scenario)
  const spans = usePlan(run).activeFaults
  const randomFaults = randomFaultsIn(scenario)
  return (
    <>
      {spans.length === 0 && <p className="fault-none">{menu.nothingScheduled}</p>}
      <ul className="fault-list scheduled">
        {spans.map((span, i) => {
          const name = describeScheduledAction(span, scenario.params, words)
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: an action is identified by its index.
            <li key={i}>
              <button type="button" className="bare fault" onClick={() => edit(span.action)}>
                <LazyIcon name={faultIcon(span.fault)} />
                <span>{name}</span>
              </button>
              <button
                type="button"
                className="quiet round"
                aria-label={menu.removeThis(name)}
                title={menu.remove}
                onClick={() => void removeActions(run, [span.action])}
              >
                <LazyIcon name="trash" />
              </button>
            </li>
          )
        })}
      </ul>
      <div className="dialog-foot">
        <button type="button" className="quiet" onClick={back}>
          <LazyIcon name="back" /> {menu.back}
        </button>
        {randomFaults.length > 0 && randomFaults.length < spans.length && (
          <button type="button" onClick={() => void removeActions(run, randomFaults)}>
            {storm.remove(randomFaults.length)}
          </button>
        )}
        {spans.length > 0 && (
          <button type="button" onClick={() => void removeActions(run, scenario.actions)}>
            <LazyIcon name="trash" /> {menu.removeAll(spans.length)}
          </button>
        )}
      </div>
    </>
  )
}
