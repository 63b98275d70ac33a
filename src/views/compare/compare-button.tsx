/** The button that switches compare mode on and off. */
import './compare-button.css'
import { useCapabilities } from '../../model/capabilities.ts'
import { useViewState } from '../../model/use-run.ts'
import type { SessionHandle } from '../../session/session.ts'
import { COMPARE, setComparing, type ViewStateStore } from '../../session/view-state.ts'
import { perObject } from '../../sim/core/per-object.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { whyUnsupported } from '../registry.ts'

/** Whether the page shows a comparison, which needs the full trace. */
export function useComparing(run: SessionHandle): boolean {
  const { hasTrace, showsTruth } = useCapabilities(run)
  return useViewState(run, ({ view }) => view === COMPARE) && hasTrace && showsTruth
}

/** Discards the comparison run, if any, and shows the run alone. Undo brings the comparison back. */
export async function stopComparing(run: SessionHandle): Promise<void> {
  if (run.viewState.get().twin) await run.compare(null)
  setComparing(run.viewState, false)
}

/** Whether the button has asked for the chooser, which then takes the focus. When a link opens the chooser, the focus stays. */
export const chooserRequestOf = perObject((_: ViewStateStore) => ({ isPending: false }))

interface Props {
  readonly run: SessionHandle
  /** True if the button is in the row above the stage, and false if it is in a menu. */
  readonly isInRow: boolean
  /** Called when the disabled button is clicked, as in a large cluster, to show the reason. */
  explain(): void
}

export function CompareButton({ run, isInRow, explain }: Props) {
  const { views } = useMessages()
  const isOn = useComparing(run)
  const reason = whyUnsupported(COMPARE, useCapabilities(run), views)
  const start = (): void => {
    chooserRequestOf(run.viewState).isPending = !run.viewState.get().twin
    setComparing(run.viewState, true)
  }
  const toggle = (): unknown => (isOn ? stopComparing(run) : start())
  return (
    <button
      type="button"
      className="quiet compare-button"
      data-over-stage={isInRow || undefined}
      aria-pressed={isOn}
      aria-disabled={reason !== undefined}
      title={reason ?? views.compareTitle}
      onClick={reason ? explain : toggle}
    >
      <Icon name="compare" /> <span>{views.names.compare}</span>
    </button>
  )
}
