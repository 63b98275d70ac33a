/** Describes how a twin differs from its run. */
import type { Variation } from '../../core/change.ts'
import { parametersOf } from '../../core/cluster-parameters.ts'
import { LOSS } from '../../core/steady-loss.ts'
import type { Messages } from '../../locales/index.ts'
import { actionLabel } from '../../locales/label.ts'
import type { Run } from '../../run/run.ts'
import type { Difference } from '../../run/twin/difference.ts'
import { runTimeBase } from '../moment.ts'
import { isTickDuration } from '../rounds-input.ts'
import { formatSettingValue, settingLabel, unitOf } from './value-words.ts'

/** Further differences are only counted. */
const MAX_NAMED = 2

/** Describes one change, with its unit. */
export function describeChange({ name, value }: Variation, run: Run, words: Messages): string {
  const parameter = [LOSS, ...parametersOf(run.protocol)].find((one) => one.name === name)
  if (isTickDuration(parameter) && typeof value === 'number') {
    const { ticksPerRound, roundMs } = runTimeBase(run)
    return words.compare.is(settingLabel(name, words), words.time.duration(value / ticksPerRound, roundMs))
  }
  const unit = unitOf(parameter, words)
  // A seed is an identifier, so it has no thousands separators.
  const formatted =
    name === 'seed'
      ? String(value)
      : formatSettingValue(name, value, run.store.get().scenario.protocol, words)
  return words.compare.is(settingLabel(name, words), `${formatted} ${unit}`.trim())
}

/** Describes all differences, for the twin's heading. */
export function describeDifference(difference: Difference, run: Run, words: Messages): string {
  const { compare, faultWords } = words
  const { changes, without, also } = difference
  const { actions, params } = run.store.get().scenario
  const isNothingDone = without.length > 1 && without.length === actions.length
  const named = [
    ...changes.map((change) => describeChange(change, run, words)),
    ...(isNothingDone
      ? [compare.noFaults]
      : without.map((action) => compare.without(actionLabel(faultWords, action, params)))),
    ...also.map((action) => compare.with(actionLabel(faultWords, action, params))),
  ]
  if (named.length === 0) return compare.nothing
  const rest = named.length - MAX_NAMED
  return (rest > 1 ? [...named.slice(0, MAX_NAMED), compare.more(rest)] : named).join(' · ')
}
