import '../../ui/form.css'
import { useId } from 'react'
import { useMessages } from '../../ui/words.ts'
import { type MatrixSort, SORTS } from './order.ts'

interface SortControlProps {
  readonly sort: MatrixSort
  change(sort: MatrixSort): void
}

/** Selects the order of rows and columns. */
export function SortControl({ sort, change }: SortControlProps) {
  const { matrix } = useMessages()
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
