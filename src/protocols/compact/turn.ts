/**
 * Whose state the others of a crowd see. Only one node is at work at a time, so that all share one state, which is turned to
 * whoever that is: thousands of them, each with its own, would be far apart in memory.
 */
export interface RowTurn {
  row: number
}

/**
 * An object in which each property is that of whose turn it is. What thousands have under one name stands side by side: they
 * have their turns in this order, and so a processor finds it before it asks.
 */
export function createTurned<Values extends object>(names: Values, nodes: number, turn: RowTurn): Values {
  const turned = {}
  for (const [name, value] of Object.entries(names))
    Object.defineProperty(turned, name, {
      ...(typeof value === 'number' ? numbers(nodes, turn) : anything(nodes, turn)),
      enumerable: true,
    })
  // Each name has a property, whose values are of the kind that was given.
  return turned as Values
}

function numbers(nodes: number, turn: RowTurn) {
  const column = new Float64Array(nodes)
  return {
    get: () => column[turn.row],
    set: (value: number) => {
      column[turn.row] = value
    },
  }
}

function anything(nodes: number, turn: RowTurn) {
  const column: unknown[] = new Array(nodes).fill(undefined)
  return {
    get: () => column[turn.row],
    set: (value: unknown) => {
      column[turn.row] = value
    },
  }
}
