/** A table of figures, such as a chart's text alternative. */
import './table.css'
import type { ReactNode } from 'react'
import { useMessages } from './messages.ts'

/** A heading, and the cell for a row. A number is formatted for the locale. */
export type Column<Row> = readonly [heading: string, cell: (row: Row, index: number) => ReactNode]

interface Props<Row> {
  readonly rows: readonly Row[]
  /** Columns that are false or null are left out. */
  readonly columns: readonly (Column<Row> | false | null)[]
  /** How many columns name the row. */
  readonly headers?: number
  readonly caption?: string
}

export function DataTable<Row>({ rows, columns, headers = 1, caption }: Props<Row>) {
  const { format } = useMessages()
  const shown = columns.filter((column) => !!column)
  return (
    <table className="data-table">
      {caption && <caption>{caption}</caption>}
      <thead>
        <tr>
          {shown.map(([heading]) =>
            heading ? (
              <th key={heading} scope="col">
                {heading}
              </th>
            ) : (
              <td key={heading} />
            ),
          )}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: rows have no state of their own.
          <tr key={index}>
            {shown.map(([heading, cell], at) => {
              const value = cell(row, index)
              const content = typeof value === 'number' ? format.number(value) : value
              return at < headers ? (
                <th key={heading} scope="row">
                  {content}
                </th>
              ) : (
                <td key={heading}>{content}</td>
              )
            })}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
