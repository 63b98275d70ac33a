import type { Run } from '../../run/run.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/words.ts'
import { useViewState } from '../../views/use-run.ts'

interface Props {
  readonly run: Run
  readonly node: number
}

/** Shows the whole cluster as this node believes it to be. */
export function ObserverButton({ run, node }: Props) {
  const words = useMessages().observer
  const sees = useViewState(run, (viewState) => viewState.observer === node)
  return (
    <button
      type="button"
      className="quiet"
      aria-pressed={sees}
      title={words.seeTitle}
      onClick={() => run.viewState.set({ observer: sees ? null : node })}
    >
      <Icon name="eye" /> {words.see(node)}
    </button>
  )
}
