/** What the baseline protocols share. */

import type { SettingsOf } from '../core/cluster-parameters.ts'
import { number } from '../core/parameter.ts'
import type { Env } from '../core/protocol.ts'
import { MAX_FUTURE } from './parts/future.ts'

// Parameters of the baseline protocols. T_fail is short because heartbeats are never relayed.

export const BASELINE_PARAMETERS = [
  number('tFailMs', { unit: 'ms', default: 1000, minimum: 1, maximum: 1_000_000_000 }),
  MAX_FUTURE,
]

/** The environment of a baseline protocol's node. */
export type BaselineEnv = Env<SettingsOf<typeof BASELINE_PARAMETERS>>
