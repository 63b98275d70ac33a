import '../../ui/form.css'
import type { Run } from '../../run/run.ts'
import type { Comparison } from '../../run/twin/comparison.ts'
import { useMessages } from '../../ui/words.ts'
import { COMPARABLE_VIEWS, comparableViewByName, comparableViewLabel } from './pictures.ts'

interface CompareControlsProps {
  readonly run: Run
  readonly comparison: Comparison
  readonly isChoosing: boolean
  /** Toggles the form that selects the difference. */
  choose(): void
}

/** The toolbar: which view to compare, and whether actions apply to both runs. */
export function CompareControls({ run, comparison, isChoosing, choose }: CompareControlsProps) {
  const words = useMessages()
  const { compare } = words
  const { name: shown } = comparableViewByName(comparison.picture)
  const change = (part: Partial<Comparison>): void => run.viewState.set({ twin: { ...comparison, ...part } })
  return (
    <div className="compare-controls">
      <div className="choices" role="radiogroup" aria-label={compare.picture}>
        {COMPARABLE_VIEWS.map(({ name }) => (
          <label key={name}>
            <input
              type="radio"
              name="compared"
              checked={shown === name}
              onChange={() => change({ picture: name })}
            />
            <span>{comparableViewLabel(name, words)}</span>
          </label>
        ))}
      </div>
      <label className="toggle" title={compare.bothTitle}>
        <input
          type="checkbox"
          checked={comparison.both}
          onChange={(event) => change({ both: event.target.checked })}
        />
        {compare.both}
      </label>
      <button type="button" aria-expanded={isChoosing} onClick={choose}>
        {compare.change}
      </button>
      <button type="button" onClick={() => void run.compare(null)}>
        {compare.end}
      </button>
    </div>
  )
}
