/**
 * Assembles a protocol's presenter from three layers: the default, the overrides for the kind of data that
 * its nodes hold (a table or a partial view), and the protocol's own overrides.
 */

import { REMOVED, STALE } from '../../sim/core/members/belief.ts'
import type { Holding } from '../../sim/core/members/holding.ts'
import type { Declaration } from '../../sim/core/protocol.ts'
import { allToAll, central, ring } from './baselines.ts'
import { DEFAULT_PRESENTER } from './defaults.ts'
import { progressMetric } from './metrics.ts'
import { partialView } from './partial-view/presenter.ts'
import { phi } from './phi.ts'
import type { Presenter } from './presenter.ts'
import { redis } from './redis.ts'
import { rumour } from './rumour.ts'
import { startedFrame } from './started-frame.ts'
import { swim } from './swim.ts'
import { presentKeys } from './tables/keys.ts'
import { frameWithShares, presentShares } from './tables/shares.ts'

function ofTable(table: NonNullable<Presenter['table']>): Partial<Presenter> {
  return {
    table,
    metric: (source) => progressMetric(source, table(source)),
    describeStatus: (source) => table(source).status(),
    charts: (source, sample) => table(source).charts(sample),
    retell(merge, source) {
      const { flight, kind, before, changed } = merge
      const names = changed.flatMap((row) => before.table?.rowNames[row] ?? [])
      const own = merge.isScripted ? null : table(source).describeMerge(merge)
      return { ...merge, caption: own ?? source.t.tables.received(flight.from, flight.to, kind, names) }
    },
  }
}

const TABLES = {
  keys: { ...ofTable(presentKeys), frameOf: startedFrame },
  shares: { ...ofTable(presentShares), frameOf: frameWithShares },
}

const listGossip: Partial<Presenter> = {
  isEpidemic: true,
  leavesSilently: true,
  // A node that has nobody else to call tries even a stale seed.
  whyStillCalled: (belief, params) =>
    DEFAULT_PRESENTER.whyStillCalled(belief === STALE ? REMOVED : belief, params),
}

function ofHolding(holds: Holding): Partial<Presenter> {
  if (holds.kind === 'table') return TABLES[holds.name]
  return holds.kind === 'partial-view' ? partialView : {}
}

const PRESENTERS: Readonly<Record<string, Partial<Presenter>>> = {
  timestamps: { ...listGossip, hasGoOriginal: true },
  heartbeats: listGossip,
  swim,
  phi,
  redis,
  rumour,
  'all-to-all': allToAll,
  ring,
  central,
  'peer-sampling': { sendsFirst: true },
}

export function presenterFor({ name, holds }: Pick<Declaration, 'name' | 'holds'>): Presenter {
  return { ...DEFAULT_PRESENTER, ...ofHolding(holds), ...PRESENTERS[name] }
}

export function isEpidemic(protocol: string): boolean {
  return PRESENTERS[protocol]?.isEpidemic === true
}

/** Whether the value column of a member list is the protocol's stamp. */
export function showsStamps(protocol: Pick<Declaration, 'name' | 'holds'>): boolean {
  const { table, hidesStamps } = presenterFor(protocol)
  return !table && !hidesStamps
}
