/** Snapshots a script's values and reports what changed between two snapshots. */
import { copyValue, type Fields, isTable, type Value, valueKind } from './value.ts'

/** One changed value. */
export interface ValueChange {
  /** Its path, such as `memberList[3]` or `probe.target`. */
  readonly path: string
  /** Undefined if the entry did not exist. */
  readonly before: Value | undefined
  /** Undefined if the entry no longer exists. */
  readonly after: Value | undefined
}

type OnChange = (change: ValueChange) => void

/**
 * Returns a snapshot of `now` that shares unchanged parts with the previous one, so a long series takes
 * little memory. Reports each changed entry to `onChange`. Throws if values are nested too deeply.
 */
export function snapshotValue(
  copied: Value | undefined,
  now: Value | undefined,
  path = '',
  onChange: OnChange = () => undefined,
): Value | undefined {
  if (copied === now) return copied
  if (copied !== undefined && now !== undefined && valueKind(copied) === valueKind(now)) {
    if (isTable(copied) && isTable(now)) return snapshotTable(copied, now, path, onChange)
    if (Array.isArray(copied) && Array.isArray(now)) return snapshotList(copied, now, path, onChange)
    if (valueKind(now) === 'record') return snapshotRecord(copied as Fields, now as Fields, path, onChange)
  }
  const after = now === undefined ? now : copyValue(now, { start: 0, end: 0 }, () => undefined)
  onChange({ path, before: copied, after })
  return after
}

function snapshotTable(
  copied: Float64Array,
  now: Float64Array,
  path: string,
  onChange: OnChange,
): Float64Array {
  let isSame = copied.length === now.length
  for (let at = 0; at < Math.max(copied.length, now.length); at++) {
    if (copied[at] === now[at]) continue
    isSame = false
    onChange({ path: `${path}[${at}]`, before: copied[at], after: now[at] })
  }
  return isSame ? copied : now.slice()
}

function snapshotList(
  copied: readonly Value[],
  now: readonly Value[],
  path: string,
  onChange: OnChange,
): Value[] {
  const entries = Array.from({ length: Math.max(copied.length, now.length) }, (_, at) =>
    snapshotValue(copied[at], now[at], `${path}[${at}]`, onChange),
  )
  const isSame = copied.length === now.length && entries.every((entry, at) => entry === copied[at])
  // Drop the entries beyond the list's new length.
  return isSame ? (copied as Value[]) : (entries.slice(0, now.length) as Value[])
}

function snapshotRecord(copied: Fields, now: Fields, path: string, onChange: OnChange): Fields {
  const names = [...new Set([...Object.keys(copied), ...Object.keys(now)])]
  const fields = names.map(
    (name) => [name, snapshotValue(copied[name], now[name], `${path}.${name}`, onChange)] as const,
  )
  const isSame = fields.every(([name, field]) => field === copied[name])
  return isSame ? copied : (Object.fromEntries(fields.filter(([, field]) => field !== undefined)) as Fields)
}
