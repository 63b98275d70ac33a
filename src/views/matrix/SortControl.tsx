import '../../ui/form.css'
import { useId } from 'react'
import { useWords } from '../../ui/words.ts'
import { SORTS, type Sort } from './order.ts'

interface SortControlProps {
  readonly sort: Sort
  change(sort: Sort): void
}

/** Selects the order of rows and columns. */
export function SortControl({ sort, change }: SortControlProps) {
  const { matrix } = useWords()
  const name = useId()
  return (
    <div className="matrix-sort" role="radiogroup" aria-label={matrix.sort}>
      <span className="word" aria-hidden="true">
        {matrix.sort}
      </span>
      <div className="choices">
        {SORTS.map((each) => (
          <label key={each}>
            <input type="radio" name={name} checked={sort === each} onChange={() => change(each)} />
            <span>{matrix.sorts[each]}</span>
          </label>
        ))}
      </div>
    </div>
  )
}
