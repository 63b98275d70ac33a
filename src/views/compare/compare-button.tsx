/** The button that switches compare mode on and off. */
import './compare-button.css'
import { useId } from 'react'
import type { Run } from '../../session/session.ts'
import { COMPARE, setComparing } from '../../session/view-state.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { useRun, useViewState } from '../use-run.ts'

/** Whether the page shows a comparison, which needs the full trace. */
export function useComparing(run: Run): boolean {
  const hasTrace = useRun(run, () => run.kind === 'trace')
  return useViewState(run, ({ view }) => view === COMPARE) && hasTrace
}

/** Discards the comparison run, if any, and shows the run alone. Undo brings the comparison back. */
export async function stopComparing(run: Run): Promise<void> {
  if (run.viewState.get().twin) await run.compare(null)
  setComparing(run.viewState, false)
}

/** In a large cluster the button is disabled, and a click shows why. */
export function CompareButton({ run }: { readonly run: Run }) {
  const { views } = useMessages()
  const isOn = useComparing(run)
  const hasTrace = useRun(run, () => run.kind === 'trace')
  const reason = views.compareNeedsTrace(run.registry.maximumNodes)
  const id = useId()
  return (
    <>
      <button
        type="button"
        className="quiet compare-button"
        aria-pressed={isOn}
        aria-disabled={!hasTrace}
        title={hasTrace ? views.compareTitle : reason}
        popoverTarget={hasTrace ? undefined : id}
        onClick={(event) => {
          // On a phone the button is in a menu, which must stay open to show the reason.
          if (!hasTrace) event.stopPropagation()
          else if (isOn) void stopComparing(run)
          else setComparing(run.viewState, true)
        }}
      >
        <Icon name="compare" /> <span>{views.names.compare}</span>
      </button>
      {!hasTrace && (
        <p id={id} popover="auto" className="menu compare-reason">
          {reason}
        </p>
      )}
    </>
  )
}
