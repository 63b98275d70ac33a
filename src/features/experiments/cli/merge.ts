/** The `merge` command: combines a sweep's results files and prints its table. */
import { Command } from 'commander'
import type { Context } from '../../../cli/context.ts'
import { CliError } from '../../../cli/errors.ts'
import { loadFile } from '../../../cli/input.ts'
import { examples } from '../../../cli/output.ts'
import { expandPaths } from '../../../cli/paths.ts'
import { describeError } from '../../../formats/describe-error.ts'
import { RULES_EDITION } from '../../../sim/core/records/digest.ts'
import { LARGE_CLUSTER_REGISTRY } from '../../../sim/engine/registry.ts'
import { haveOwnSeeds, missingOutcomes, withoutMixedSeeds } from '../sweep/block.ts'
import { unsuitedWarnings } from '../sweep/plan.ts'
import type { Results } from '../sweep/results.ts'
import { asCsv, asJson, editionOf, sweepTable } from '../sweep/table.ts'

export function mergeCommand(context: Context): Command {
  return new Command('merge')
    .summary("print the table of a sweep's results")
    .description('Combine the results files of a sweep, one per shard, and print its table.')
    .argument('<files...>', 'the .jsonl files that "sweep" wrote, folders, patterns, or - for standard input')
    .option('--csv', 'print CSV instead of JSON')
    .addHelpText('after', examples('merge plan.1-of-2.jsonl plan.2-of-2.jsonl --csv'))
    .action(async (args: string[], { csv }: { csv?: true }) => {
      const paths = args.flatMap(resultsPaths)
      const files: Results[] = []
      for (const path of paths) files.push(await loadFile(path, ['results'], context))
      const { plan, text } = files[0] as Results
      let rules: number | undefined
      const all = files.flatMap((results, at) => {
        const path = paths[at]
        rules ??= results.found[0]?.rules
        const other = results.found.find((block) => block.rules !== rules)
        if (other)
          throw new CliError(
            `${path} has results of rules edition ${other.rules}, which cannot be merged with those of edition ${rules}. Run the sweep again.`,
          )
        if (results.plan.key !== plan.key)
          throw new CliError(`${path} and ${paths[0]} hold the results of different plans.`)
        return results.found
      })
      const found = withoutMixedSeeds(plan, all)
      if (found.length < all.length)
        context.stderr(
          'Some results are from an earlier version, in which every seed had the same trials. They are left out, so run their sweep again.\n',
        )
      const rows = sweepTable(plan, found)
      if (rows.ok && !haveOwnSeeds(plan, found))
        throw new CliError(
          'These results are from an earlier version, in which every seed had the same trials. Run the sweep again to vary the seed.',
        )
      const edition = editionOf(found)
      if (rows.ok && edition !== RULES_EDITION)
        context.stderr(
          `${paths[0]} was measured under rules edition ${edition}. This is edition ${RULES_EDITION}, which may give other results.\n`,
        )
      const missing = missingOutcomes(plan, found).join(' and ')
      if (rows.ok && missing)
        context.stderr(
          `These results are from an earlier version, and lack ${missing}. Run the sweep again for a full table.\n`,
        )
      for (const warning of unsuitedWarnings(plan, LARGE_CLUSTER_REGISTRY))
        context.stderr(`warning: ${paths[0]}: ${describeError(warning)}\n`)
      if (rows.ok)
        return context.stdout(`${csv ? asCsv(rows.value, text) : asJson(rows.value, text, edition)}\n`)
      const { code, values } = rows.error
      if (code === 'other-rules')
        throw new CliError(`The results for ${values.value} belong to another plan.`)
      const fault = code === 'missing' ? 'are missing' : 'appear twice'
      throw new CliError(
        `The results for ${values.name} ${fault}. Pass the file of every shard exactly once.`,
      )
    })
}

/** A sweep's folder also holds its plan, and perhaps copies of older results. */
function resultsPaths(arg: string): string[] {
  const files = expandPaths([arg]).filter(
    ({ path, folder }) => folder === undefined || path.endsWith('.jsonl'),
  )
  if (files.length === 0) throw new CliError(`${arg} has no .jsonl files.`)
  return files.map(({ path }) => path)
}
