/** Labels for a sweep's axes and values. */

import type { SweepPlan } from '../../experiments/sweep/plan.ts'
import type { Messages } from '../../locales/index.ts'
import { parametersOf } from '../../sim/core/cluster-parameters.ts'
import type { ParameterValue } from '../../sim/core/parameter.ts'
import { LOSS } from '../../sim/core/steady-loss.ts'
import { DECLARATIONS } from '../../sim/protocols/registry.ts'
import { formatSettingValue, settingLabel, unitOf } from '../../views/compare/describe-change.ts'

/** Returns an axis's label, with its unit. */
export function axisLabel(name: string, words: Messages): string {
  const declared = [LOSS, ...DECLARATIONS.flatMap(parametersOf)].find((parameter) => parameter.name === name)
  const unit = unitOf(declared, words)
  return settingLabel(name, words) + (unit && ` (${unit})`)
}

/** Describes the protocol and the node count, where all cells share them. */
export function describeSweepCluster({ cells }: Pick<SweepPlan, 'cells'>, words: Messages): string {
  const facts = (['protocol', 'nodes'] as const).flatMap((name) => {
    const [value, ...others] = new Set(cells.map(({ scenario }) => scenario[name]))
    return value === undefined || others.length > 0
      ? []
      : [`${settingLabel(name, words)}: ${axisValueLabel(name, value, { cells }, words)}`]
  })
  return facts.join(' · ')
}

/** Formats one value of an axis. */
export function axisValueLabel(
  name: string,
  value: ParameterValue,
  { cells }: Pick<SweepPlan, 'cells'>,
  words: Messages,
): string {
  return formatSettingValue(name, value, cells[0]?.scenario.protocol ?? '', words)
}
