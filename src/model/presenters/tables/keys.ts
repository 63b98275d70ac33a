/** Presents anti-entropy's table: each key's value and version. */
import { ABSENT } from '../../../sim/core/belief.ts'
import { type Entry, entryIn, KEYS, TOMBSTONE, WANTED } from '../../../sim/core/node-table.ts'
import { cellsOf, newestEntry, nodesUp } from '../../../sim/trace/queries/node-tables.ts'
import { seriesStyle } from '../../../ui/chart/series.tsx'
import type { MessageRow } from '../../lists/member-lists.ts'
import type { TablePresenter, TableSource } from './presenter.ts'

const NO_ENTRY = '–'
const TOMBSTONE_SIGN = '†'

export function presentKeys({ run, frame, t }: TableSource): TablePresenter {
  const { format } = t
  const { keys } = t.tables
  const entryAt = (node: number, key: number): Entry => entryIn(cellsOf(frame, node), key)
  const valueText = (value: number): string => {
    if (value === ABSENT) return NO_ENTRY
    return value === TOMBSTONE ? TOMBSTONE_SIGN : format.number(value)
  }
  const versionText = (version: number): string =>
    version === ABSENT ? '' : format.hundredths(Math.floor(version) / 1000)
  const values = (node: number): string[] => KEYS.map((_, key) => valueText(entryAt(node, key).value))
  // Compute the newest entries lazily: that reads every node's table, and many callers need only one node.
  let known: ReturnType<typeof newestEntry>[] | undefined
  const newest = () => (known ??= KEYS.map((_, key) => newestEntry(frame, key)))
  const inWords = ({ value, version }: Entry): string => {
    if (version === ABSENT) return keys.noEntry
    const writer = Math.round((version - Math.floor(version)) * frame.nodes)
    const time = format.seconds(Math.floor(version))
    return value === TOMBSTONE ? keys.deletedBy(writer, time) : keys.writtenBy(value, writer, time)
  }
  const spreads = (): (readonly [string, string])[] => {
    const up = nodesUp(frame).length
    return newest().flatMap(({ value, version, holders }, key) => {
      const name = KEYS[key] as string
      const entry = value === TOMBSTONE ? keys.tombstoneOf(name) : `${name} = ${valueText(value)}`
      return version === ABSENT ? [] : [[entry, keys.holders(holders, up)] as const]
    })
  }
  const progress = (node: number): number => {
    const written = [...KEYS.keys()].filter((key) => newest()[key]?.version !== ABSENT)
    const current = written.filter((key) => entryAt(node, key).version === newest()[key]?.version)
    return written.length === 0 ? 0 : current.length / written.length
  }
  return {
    about: keys.about,
    takesWrites: true,
    rowNames: KEYS,
    widths: [26, 58, 58],
    headings: () => [keys.value, keys.version],
    row(node, key) {
      const entry = entryAt(node, key)
      return { value: valueText(entry.value), detail: versionText(entry.version), inWords: inWords(entry) }
    },
    lines: (node) => [KEYS, values(node)],
    brief: (node) => values(node).join(' '),
    progress,
    isSettled: (node) => progress(node) === 1,
    settled: keys.settled,
    shading: t.picture.shades.keys,
    symbol: { sign: TOMBSTONE_SIGN, text: keys.tombstone },
    messageRows: (receiver, cells) =>
      KEYS.flatMap((name, key): MessageRow[] => {
        const { value, version } = entryIn(cells, key)
        if (value === WANTED) return [{ member: key, name, text: keys.wanted, isNew: false, isRequest: true }]
        if (version === ABSENT) return []
        const text = `${value === ABSENT ? '' : `${valueText(value)} `}@${versionText(version)}`
        return [{ member: key, name, text, isNew: version > entryAt(receiver, key).version }]
      }),
    describeMerge({ flight: { from, to, kind }, rows }) {
      const isRequest = run.protocol.messageKinds[kind]?.shape === 'ask'
      return rows?.length === 0 && !isRequest ? t.tables.empty(from, to) : null
    },
    status: () => keys.status(spreads()),
    figures: spreads,
    chart: {
      heading: keys.chart,
      columns: KEYS,
      sample: (past) =>
        KEYS.map((_, key) => newestEntry(past, key)).map(({ version, holders }) =>
          version === ABSENT ? 0 : holders,
        ),
      series: (samples) =>
        KEYS.map((name, key) => ({
          ...seriesStyle(key),
          name,
          mark: 'line' as const,
          points: samples.map(({ round, values }) => ({ x: round, y: values[key] as number })),
        })).filter(({ points }) => points.some(({ y }) => y > 0)),
    },
  }
}
