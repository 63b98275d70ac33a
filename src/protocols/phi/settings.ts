/** The parameters of the φ accrual protocol. */
import type { SettingsOf } from '../../core/cluster-parameters.ts'
import { choice, number, type Params, valueIn } from '../../core/parameter.ts'
import { FORM, PHI_BOUNDS } from '../../core/phi-parameters.ts'
import { MAX_FUTURE } from '../parts/future.ts'

const YEAR_MS = 31_536_000_000
const LONGEST_MS = 1_000_000_000

export const PHI_SETTINGS = [
  FORM,
  choice('carrier', ['gossip', 'direct'], { default: 'gossip' }),
  choice('exchange', ['push', 'push-pull'], { default: 'push-pull' }),
  number('fanout', { unit: 'count', default: 1, minimum: 1, maximum: 64 }),
  ...PHI_BOUNDS,
  {
    ...MAX_FUTURE,
    default: (earlier: Params) => (valueIn(earlier, FORM) === 'cassandra' ? YEAR_MS : 0),
    maximum: YEAR_MS,
  },
  // chitchat: the grace period for dead members.
  number('graceMs', {
    unit: 'ms',
    default: 86_400_000,
    minimum: 1,
    maximum: LONGEST_MS,
    rare: true,
    applies: (earlier) => valueIn(earlier, FORM) === 'chitchat',
  }),
  // Cassandra: how long gossip about a removed member is ignored.
  number('quarantineMs', {
    unit: 'ms',
    default: 60_000,
    minimum: 0,
    maximum: LONGEST_MS,
    rare: true,
    applies: (earlier) => valueIn(earlier, FORM) === 'cassandra',
  }),
]

export type PhiSettings = SettingsOf<typeof PHI_SETTINGS>
