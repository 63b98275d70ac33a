import type { Run } from '../../run/run.ts'
import { Icon } from '../../ui/icon.tsx'
import { useWords } from '../../ui/words.ts'
import { useLooks } from '../../views/use-run.ts'

interface Props {
  readonly run: Run
  readonly node: number
}

/** Shows the whole cluster as this node believes it to be. */
export function ObserverButton({ run, node }: Props) {
  const words = useWords().observer
  const sees = useLooks(run, (looks) => looks.observer === node)
  return (
    <button
      type="button"
      className="quiet"
      aria-pressed={sees}
      title={words.seeTitle}
      onClick={() => run.looks.set({ observer: sees ? null : node })}
    >
      <Icon name="eye" /> {words.see(node)}
    </button>
  )
}
