/** The presenters, by protocol name. */
import { createElement } from 'react'
import type { Declaration } from '../../sim/core/protocol.ts'
import { lazy } from '../../ui/lazy.tsx'
import { presentKeys } from '../node-tables/keys.ts'
import { presentShares } from '../node-tables/shares.ts'
import { allToAll, central, ring } from './baselines.ts'
import { DEFAULT_PRESENTER } from './defaults.ts'
import { progressGauge } from './gauges.ts'
import { peerSampling } from './peer-sampling/presenter.ts'
import { phi } from './phi.ts'
import type { Presenter } from './presenter.ts'
import { redis } from './redis.ts'
import { rumour } from './rumour.ts'
import { swim } from './swim.ts'

const TableSummary = lazy(async () => (await import('../node-tables/table-summary.tsx')).TableSummary)

function ofTable(table: NonNullable<Presenter['table']>): Partial<Presenter> {
  return {
    table,
    Summary: ({ run }) => createElement(TableSummary, { run, present: table }),
    gauge: (source) => progressGauge(source, table(source)),
    describeStatus: (source) => table(source).status(),
    retell(merge, t) {
      const { flight, kind, before, changed } = merge
      const names = changed.flatMap((row) => before.table?.rowNames[row] ?? [])
      return { ...merge, caption: t.tables.received(flight.from, flight.to, kind, names) }
    },
  }
}

const PRESENTERS: Readonly<Record<string, Partial<Presenter>>> = {
  timestamps: { isEpidemic: true, hasGoOriginal: true },
  heartbeats: { isEpidemic: true },
  swim,
  phi,
  redis,
  rumour,
  'all-to-all': allToAll,
  ring,
  central,
  'anti-entropy': ofTable(presentKeys),
  'push-sum': ofTable(presentShares),
  'peer-sampling': peerSampling,
}

export function presenterFor({ name }: Pick<Declaration, 'name'>): Presenter {
  return { ...DEFAULT_PRESENTER, ...PRESENTERS[name] }
}
