/** The `merge` command: combines a sweep's results files and prints its table. */
import { Command } from 'commander'
import { asCsv, asJson, sweepTable } from '../../experiments/sweep/table.ts'
import { RULES_EDITION } from '../../sim/core/digest.ts'
import type { Context } from '../context.ts'
import { CliError } from '../errors.ts'
import { loadResults } from '../input.ts'
import { examples } from '../output.ts'

export function mergeCommand(context: Context): Command {
  return new Command('merge')
    .summary("print the table of a sweep's results")
    .description('Combine the results files of a sweep, one per shard, and print its table.')
    .argument('<files...>', 'the .jsonl files that "sweep" wrote')
    .option('--csv', 'print CSV instead of JSON')
    .addHelpText('after', examples('merge plan.1-of-2.jsonl plan.2-of-2.jsonl --csv'))
    .action((paths: [string, ...string[]], { csv }: { csv?: true }) => {
      const { plan, text } = loadResults(paths[0])
      const found = paths.flatMap((path) => {
        const results = loadResults(path)
        if (results.plan.key !== plan.key)
          throw new CliError(`${path} and ${paths[0]} hold the results of different plans.`)
        const outdated = results.found.find(({ rules }) => rules !== RULES_EDITION)
        if (outdated)
          throw new CliError(
            `${path} was measured under rules edition ${outdated.rules}, and this is edition ${RULES_EDITION}. Run the sweep again.`,
          )
        return results.found
      })
      const rows = sweepTable(plan, found)
      if (rows.ok) return context.stdout(`${(csv ? asCsv : asJson)(rows.value, text)}\n`)
      const { code, values } = rows.problem
      if (code === 'other-rules')
        throw new CliError(`The results for ${values.value} belong to another plan.`)
      const fault = code === 'missing' ? 'are missing' : 'appear twice'
      throw new CliError(
        `The results for ${values.name} ${fault}. Pass the file of every shard exactly once.`,
      )
    })
}
