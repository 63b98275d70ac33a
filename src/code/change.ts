/** What is different between two moments of what a node keeps. */
import { copyValue, type Fields, isTable, kindOf, type Value } from './value.ts'

/** Something that has changed. */
export interface ValueChange {
  /** What it is called: `memberList[3]`, `probe.target`. */
  readonly path: string
  /** What stood there; undefined when there was no such place. */
  readonly before: Value | undefined
  /** What stands there now; undefined when the place is gone. */
  readonly after: Value | undefined
}

type Tell = (change: ValueChange) => void

/**
 * A copy of a value as it is now. Of what has not changed since the last copy it is that very copy, so that a long row of
 * them takes little room; what has changed is told, down to the single entry.
 * @throws when values lie too deep within each other.
 */
export function refresh(
  copied: Value | undefined,
  now: Value | undefined,
  path = '',
  tell: Tell = () => undefined,
): Value | undefined {
  if (copied === now) return copied
  if (copied !== undefined && now !== undefined && kindOf(copied) === kindOf(now)) {
    if (isTable(copied) && isTable(now)) return refreshTable(copied, now, path, tell)
    if (Array.isArray(copied) && Array.isArray(now)) return refreshList(copied, now, path, tell)
    if (kindOf(now) === 'record') return refreshRecord(copied as Fields, now as Fields, path, tell)
  }
  const after = now === undefined ? now : copyValue(now, { start: 0, end: 0 }, () => undefined)
  tell({ path, before: copied, after })
  return after
}

function refreshTable(copied: Float64Array, now: Float64Array, path: string, tell: Tell): Float64Array {
  let isSame = copied.length === now.length
  for (let at = 0; at < Math.max(copied.length, now.length); at++) {
    if (copied[at] === now[at]) continue
    isSame = false
    tell({ path: `${path}[${at}]`, before: copied[at], after: now[at] })
  }
  return isSame ? copied : now.slice()
}

function refreshList(copied: readonly Value[], now: readonly Value[], path: string, tell: Tell): Value[] {
  const entries = Array.from({ length: Math.max(copied.length, now.length) }, (_, at) =>
    refresh(copied[at], now[at], `${path}[${at}]`, tell),
  )
  const isSame = copied.length === now.length && entries.every((entry, at) => entry === copied[at])
  // Behind the end of the list that is now there is nothing.
  return isSame ? (copied as Value[]) : (entries.slice(0, now.length) as Value[])
}

function refreshRecord(copied: Fields, now: Fields, path: string, tell: Tell): Fields {
  const names = [...new Set([...Object.keys(copied), ...Object.keys(now)])]
  const fields = names.map(
    (name) => [name, refresh(copied[name], now[name], `${path}.${name}`, tell)] as const,
  )
  const isSame = fields.every(([name, field]) => field === copied[name])
  return isSame ? copied : (Object.fromEntries(fields.filter(([, field]) => field !== undefined)) as Fields)
}
