/** The page's statements about node tables, and the same derived from the witness. */

import { tableOf } from '../../../src/sim/core/members/holding.ts'
import { ClusterSummary } from '../../../src/views/panel/cluster-summary.tsx'
import { TableView } from '../../../src/views/table/table-view.tsx'
import type { Witness } from '../witness.ts'
import { plain, type TextCheck, textsOf } from './render.tsx'

const HUNDREDTHS = new Intl.NumberFormat('en', { minimumFractionDigits: 2, maximumFractionDigits: 2 })
const NONE = Number.NEGATIVE_INFINITY
const upIn = ({ nodes, truth }: Witness): number[] => nodes.filter((node) => truth[node] !== 'down')

/** Two decimals, or one digit and an exponent for an amount that would read as zero. */
const amount = (value: number): string =>
  value === 0 || value >= 0.1
    ? HUNDREDTHS.format(value)
    : value >= 0.001
      ? value.toPrecision(2)
      : value.toExponential(1)

function keyFigures(witness: Witness): string[] {
  const up = upIn(witness)
  return ['a', 'b', 'c'].flatMap((name, key) => {
    const versions = up.map((node) => witness.cells[node][3 + key] ?? NONE)
    const newest = Math.max(...versions)
    if (newest === NONE) return []
    const value = witness.cells[up[versions.indexOf(newest)]][key]
    const holders = versions.filter((version) => version === newest).length
    return `${value < 0 ? `${name}’s tombstone` : `${name} = ${value}`} = ${holders} of ${up.length} node${up.length === 1 ? '' : 's'}`
  })
}

function shareFigures(witness: Witness): string[] {
  const add = (shares: readonly (readonly number[])[]): number[] =>
    [0, 1].map((cell) => shares.reduce((total, share) => total + (share[cell] ?? 0), 0))
  const both = ([sum, weight]: number[]): string => `${amount(sum)} / ${amount(weight)}`
  const ratio = (share: number[]): string =>
    both(share) + (share[1] > 0 ? ` ≈ ${amount(share[0] / share[1])}` : '')
  const [atNodes, inFlight] = [add(witness.cells), add([...witness.carried.values()])]
  const joined = witness.nodes.filter((node) => witness.truth[node] !== 'down' || witness.reason[node] !== 4)
  return [
    `At the nodes = ${both(atNodes)}`,
    `In flight = ${both(inFlight)}`,
    `Total = ${ratio(add([atNodes, inFlight]))}`,
    `At the start = ${ratio(add(joined.map((node) => [(10 + 11 * node) % 19, 1])))}`,
  ]
}

const summary: TextCheck = {
  name: 'the summary of the tables',
  says: (run, t) => textsOf(<ClusterSummary run={run} />, t, /<dt>(.*?)<\/dt><dd[^>]*>(.*?)<\/dd>/g).slice(1),
  should: (witness, run) =>
    (tableOf(run.protocol)?.name === 'keys' ? keyFigures : shareFigures)(witness).map(plain),
}

const rows: TextCheck = {
  name: 'each node’s values in the Table view',
  says: (run, t) => textsOf(<TableView run={run} />, t, /<td>(.*?)(?: \(.*?)?<\/td>/g),
  should: (witness, run) =>
    witness.cells.flatMap((cells, node) => {
      if (witness.truth[node] === 'down') return ['–', '–', '–']
      if (tableOf(run.protocol)?.name === 'shares')
        return [cells[0], cells[1], cells[0] / cells[1]].map(amount)
      return [0, 1, 2]
        .map((key) => cells[key] ?? NONE)
        .map((value) => (value === NONE ? 'no entry' : value < 0 ? 'tombstone' : `${value}`))
    }),
}

export const TABLE_CHECKS: readonly TextCheck[] = [summary, rows]
