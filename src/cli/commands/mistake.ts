/** The `mistake` command: computes the T_fail that makes false positives rare. */
import { Command } from 'commander'
import { defaultTimeoutRounds, reportFalsePositives } from '../../analysis/false-positives.ts'
import { MIN_FALSE_POSITIVE } from '../../sim/core/members/false-positive.ts'
import { LOCAL_REGISTRY } from '../../sim/engine/registry.ts'
import type { Context } from '../context.ts'
import { CliError, unwrap } from '../errors.ts'
import { lossOption } from '../loss-option.ts'
import { countOption, nodesOption, tfailOption } from '../options.ts'
import { examples, printReport } from '../output.ts'

type Options = Record<'nodes' | 'failed' | 'loss', number> & { tfailRounds?: number }

export function mistakeCommand(context: Context): Command {
  const maximum = LOCAL_REGISTRY.maximumNodes
  return new Command('mistake')
    .summary('compute the T_fail that makes false positives rare')
    .description(
      'Bound the probability of a false positive, and compute the T_fail that keeps it small (van Renesse, Minsky and Hayden 1998).',
    )
    .addOption(nodesOption({ maximum }))
    .addOption(
      countOption('failed', 'nodes that have failed', { default: 0, minimum: 0, maximum: maximum - 2 }),
    )
    .addOption(lossOption({ maximum: 99 }))
    .addOption(tfailOption())
    .addHelpText('after', examples('mistake --nodes 50 --loss 5'))
    .action(({ nodes, failed, loss, tfailRounds }: Options) => {
      if (failed > nodes - 2) throw new CliError('--failed must leave at least two nodes running.')
      const report = reportFalsePositives(
        nodes,
        failed,
        loss,
        tfailRounds ?? unwrap(defaultTimeoutRounds(nodes)),
      )
      if (report.mistake === MIN_FALSE_POSITIVE)
        context.stderr(
          `note: The probability is below ${MIN_FALSE_POSITIVE}, the smallest bound that is computed.\n`,
        )
      printReport(context, report)
    })
}
