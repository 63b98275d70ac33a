import { en } from '../../src/locales/en.ts'
import { type Cluster, isDown } from '../../src/model/cluster.ts'
import { type Pairs, readPairs } from '../../src/model/pairs.ts'
import { readWholeCluster } from '../../src/model/read.ts'
import type { Run } from '../../src/session/session.ts'
import { type MatrixSort, sortAxes } from '../../src/views/matrix/axes.ts'

/** Reads a run as the matrix view does. */
export function readMatrix(run: Run, sort: MatrixSort = 'id') {
  const cluster = readWholeCluster(run, en) as Cluster
  const pairs = readPairs(run, cluster, en) as Pairs
  return { cluster, pairs, t: en, axes: sortAxes(pairs, sort, (node) => isDown(cluster, node)) }
}
