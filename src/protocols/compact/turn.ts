/**
 * Selects the node that is running. Only one runs at a time, so all share one state object that reads the
 * current row; thousands of separate objects would be scattered in memory.
 */
export interface RowCursor {
  row: number
}

/**
 * Returns an object whose properties read and write the current row. Each property is one array, and nodes
 * run in index order, so access is sequential and prefetches well.
 */
export function createRowView<Values extends object>(
  names: Values,
  nodes: number,
  cursor: RowCursor,
): Values {
  const view = {}
  for (const [name, value] of Object.entries(names))
    Object.defineProperty(view, name, {
      ...(typeof value === 'number' ? numberColumn(nodes, cursor) : valueColumn(nodes, cursor)),
      enumerable: true,
    })
  // Every key now has an accessor of the same type.
  return view as Values
}

function numberColumn(nodes: number, cursor: RowCursor) {
  const column = new Float64Array(nodes)
  return {
    get: () => column[cursor.row],
    set: (value: number) => {
      column[cursor.row] = value
    },
  }
}

function valueColumn(nodes: number, cursor: RowCursor) {
  const column: unknown[] = new Array(nodes).fill(undefined)
  return {
    get: () => column[cursor.row],
    set: (value: unknown) => {
      column[cursor.row] = value
    },
  }
}
