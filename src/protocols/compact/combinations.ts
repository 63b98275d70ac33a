/** Interns tuples of numbers as 16-bit ids. The id of an unused tuple may be reclaimed. */
export interface TupleTable {
  numberOf(id: number, field: number): number
  /** Returns the id of the tuple that equals `other` except for one field. */
  withField(other: number, field: number, value: number): number
  /** Adjusts an id's reference count. */
  use(id: number, times: number): void
}

const MAX_IDS = 65_536

/** Creates the table. `first` permanently has id 0. */
export function createTupleTable(first: readonly number[]): TupleTable {
  const fields = first.length
  const values = new Float64Array(fields * MAX_IDS)
  const uses = new Float64Array(MAX_IDS)
  const ids = new Map<string, number>()
  /** By id and field: the result of the last change to that field. */
  const changed = new Uint16Array(fields * MAX_IDS)
  const free: number[] = []
  let next = 0

  const collect = (): void => {
    // Cached results may refer to reclaimed ids.
    changed.fill(0)
    for (const [key, id] of ids) {
      if (id === 0 || uses[id] !== 0) continue
      free.push(id)
      ids.delete(key)
    }
  }
  const add = (key: string, combination: ArrayLike<number>): number => {
    if (next === MAX_IDS && free.length === 0) collect()
    const id = next < MAX_IDS ? next++ : free.pop()
    if (id === undefined) throw new RangeError('there are more combinations than names')
    values.set(combination, id * fields)
    ids.set(key, id)
    return id
  }
  const equalsWithField = (one: number, other: number, field: number, value: number): boolean => {
    for (let i = 0; i < fields; i++)
      if (values[one * fields + i] !== (i === field ? value : values[other * fields + i])) return false
    return true
  }
  add(first.join(), first)

  return {
    numberOf: (id, field) => values[id * fields + field] as number,
    use(id, times) {
      uses[id] = (uses[id] as number) + times
    },
    withField(other, field, value) {
      const last = changed[other * fields + field] as number
      if (equalsWithField(last, other, field, value)) return last
      const combination = values.slice(other * fields, (other + 1) * fields)
      combination[field] = value
      const key = combination.join()
      const id = ids.get(key) ?? add(key, combination)
      changed[other * fields + field] = id
      return id
    },
  }
}
