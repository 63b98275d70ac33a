/** Labels for a sweep's axes and values. */
import { parametersOf } from '../../core/cluster-parameters.ts'
import type { ParameterValue } from '../../core/parameter.ts'
import { LOSS } from '../../core/steady-loss.ts'
import type { SweepPlan } from '../../lab/sweep/plan.ts'
import type { Messages } from '../../locales/index.ts'
import { DECLARATIONS } from '../../protocols/registry.ts'
import { nameInWords, unitOf, valueInWords } from '../../views/compare/value-words.ts'

/** Returns an axis's label, with its unit. */
export function axisInWords(name: string, words: Messages): string {
  const declared = [LOSS, ...DECLARATIONS.flatMap(parametersOf)].find((parameter) => parameter.name === name)
  const unit = unitOf(declared, words)
  return nameInWords(name, words) + (unit && ` (${unit})`)
}

/** Describes the protocol and the node count, where all cells share them. */
export function clusterInWords({ cells }: Pick<SweepPlan, 'cells'>, words: Messages): string {
  const facts = (['protocol', 'nodes'] as const).flatMap((name) => {
    const [value, ...others] = new Set(cells.map(({ scenario }) => scenario[name]))
    return value === undefined || others.length > 0
      ? []
      : [`${nameInWords(name, words)}: ${placeInWords(name, value, { cells }, words)}`]
  })
  return facts.join(' · ')
}

/** Formats one value of an axis. */
export function placeInWords(
  name: string,
  value: ParameterValue,
  { cells }: Pick<SweepPlan, 'cells'>,
  words: Messages,
): string {
  return valueInWords(name, value, cells[0]?.scenario.protocol ?? '', words)
}
