import { actionLabel } from '../../../locales/label.ts'
import { type CrowdState, crowd } from '../../../run/crowd/crowd.ts'
import { sameScenario, subtractActions } from '../../../run/same.ts'
import { LazyIcon } from '../../../ui/later-icon.tsx'
import { useMessages } from '../../../ui/words.ts'

interface CrowdUndoProps {
  readonly state: CrowdState
}

/** Undo and redo for a large cluster. */
export function CrowdUndo({ state }: CrowdUndoProps) {
  const { crowd: words } = useMessages()
  return (
    <>
      <UndoButton state={state} />
      {state.undone.length > 0 && (
        <button type="button" className="quiet" onClick={crowd.redo}>
          {words.redo}
        </button>
      )}
    </>
  )
}

/** Shows a text label when undoing returns to another run. */
function UndoButton({ state: { scenario, history } }: CrowdUndoProps) {
  const { acting, crowd: words, faultWords } = useMessages()
  const last = history.at(-1)
  if (last === undefined) return null
  const before = last.view.scenario
  const isSameCrowd = sameScenario({ ...before, actions: [] }, { ...scenario, actions: [] })
  const [added] = isSameCrowd ? subtractActions(scenario.actions, before.actions) : []
  const isAside = added === undefined || added.at < last.round * scenario.params.ticksPerRound
  const name = isAside
    ? words.backToRun(last.round)
    : acting.undo(actionLabel(faultWords, added, scenario.params))
  return (
    <button
      type="button"
      className={isAside ? 'quiet' : 'quiet round'}
      aria-label={name}
      title={name}
      onClick={crowd.undo}
    >
      <LazyIcon name="undo" /> {isAside && name}
    </button>
  )
}
