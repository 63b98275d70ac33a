/** Presents anti-entropy's table: each key's value and version. */
import { max, sort } from 'd3'
import { ABSENT } from '../../../sim/core/members/belief.ts'
import { type Entry, entryIn, KEYS, TOMBSTONE, WANTED } from '../../../sim/core/members/node-table.ts'
import { cellsOf, newestEntry, nodesUp } from '../../../sim/trace/queries/node-tables.ts'
import { type Point, seriesStyle } from '../../../ui/chart/series.tsx'
import type { MessageRow } from '../../lists/member-lists.ts'
import type { SampleRounds } from '../chart.ts'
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
  const shortName = (key: number, { value, version }: Entry): string => {
    const name = KEYS[key] as string
    if (version === ABSENT) return keys.noEntry
    return value === TOMBSTONE ? keys.tombstoneOf(name) : `${name} = ${valueText(value)}`
  }
  const spreads = (): (readonly [string, string])[] => {
    const up = nodesUp(frame).length
    return newest().flatMap(({ value, version, holders }, key) => {
      const entry = shortName(key, { value, version })
      return version === ABSENT ? [] : [[entry, keys.holders(holders, up)] as const]
    })
  }
  const writtenKeys = (): number[] => [...KEYS.keys()].filter((key) => newest()[key]?.version !== ABSENT)
  /** While only one key is in use, even the short forms of a table have room for its version. */
  const onlyKey = (): number | null => {
    const [first = 0, ...others] = writtenKeys()
    return others.length === 0 ? first : null
  }
  const progress = (node: number): number => {
    const written = writtenKeys()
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
    lines(node) {
      const key = onlyKey()
      if (key === null) return [KEYS, values(node)]
      const { value, version } = entryAt(node, key)
      return [
        [KEYS[key] as string, keys.version],
        [valueText(value), versionText(version)],
      ]
    },
    brief(node) {
      const key = onlyKey()
      if (key === null) return values(node).join(' ')
      const { value, version } = entryAt(node, key)
      return version === ABSENT ? NO_ENTRY : `${valueText(value)} @${versionText(version)}`
    },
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
    charts(sample) {
      const columns = holdersByVersion(sample).map(({ key, entry, points }) => ({
        name: keys.entry(KEYS[key] as string, inWords(entry)),
        points: withText(points, shortName(key, entry)),
      }))
      const series = columns.map((column, index) => ({
        ...column,
        ...seriesStyle(index),
        mark: 'line' as const,
      }))
      return [
        {
          name: 'table',
          heading: keys.chart,
          yTitle: t.overlay.nodes,
          summary: keys.status(spreads()),
          series,
          columns,
        },
      ]
    },
  }
}

/** Names a line in the middle of its last stretch at its highest. */
function withText(points: readonly Point[], text: string): Point[] {
  const highest = max(points, ({ y }) => y)
  const last = points.findLastIndex(({ y }) => y === highest)
  const first = points.findLastIndex(({ y }, at) => at < last && y !== highest) + 1
  return points.map((point, at) => (at === Math.floor((first + last) / 2) ? { ...point, text } : point))
}

/** More lines could not be told apart. */
const MAX_VERSIONS = 7

interface Holders {
  readonly key: number
  readonly entry: Entry
  readonly points: readonly Point[]
}

/** Counts the nodes that held each of the latest versions, round by round. A line leaves out the rounds with none. */
function holdersByVersion(sample: SampleRounds): Holders[] {
  const rounds = sample((past) =>
    KEYS.map((_, key) => nodesUp(past).map((node) => entryIn(cellsOf(past, node), key))),
  )
  const versions = KEYS.flatMap((_, key) => {
    const entries = rounds.flatMap(({ value }) => value[key] ?? [])
    const distinct = [...new Map(entries.map((entry) => [entry.version, entry])).values()]
    // Having no entry is worth a line only where a tombstone may have been dropped.
    const wasDeleted = distinct.some(({ value }) => value === TOMBSTONE)
    return distinct.filter(({ version }) => version !== ABSENT || wasDeleted).map((entry) => ({ key, entry }))
  })
  const latest = sort(versions, ({ entry }) => entry.version).slice(-MAX_VERSIONS)
  // "No entry" comes last, so that a delete does not change the colours of the values.
  return sort(latest, ({ entry }) => entry.version === ABSENT).map(({ key, entry }) => {
    const points = rounds.map(({ round, value }) => ({
      x: round,
      y: value[key]?.filter(({ version }) => version === entry.version).length ?? 0,
    }))
    const isDrawn = (at: number): boolean => [at - 1, at, at + 1].some((near) => points[near]?.y)
    return { key, entry, points: points.filter((_, at) => isDrawn(at)) }
  })
}
