/** The `stale` command: measures how often healthy members are marked stale. */
import { Command } from 'commander'
import { measureStaleness } from '../../analysis/false-positives.ts'
import type { Context } from '../context.ts'
import { unwrap } from '../errors.ts'
import { lossOption } from '../loss-option.ts'
import { countOption, nodesOption, seedOption, tfailOption } from '../options.ts'
import { examples, printReport } from '../output.ts'
import { withProgress } from '../progress-bar.ts'

type Options = Record<'nodes' | 'tfailRounds' | 'rounds' | 'seed' | 'loss', number>

export function staleCommand(context: Context): Command {
  return new Command('stale')
    .summary('measure how often healthy members look stale')
    .description('Measure the share of (observer, member) pairs marked stale although no node has failed.')
    .addOption(nodesOption())
    .addOption(tfailOption(5))
    .addOption(countOption('rounds', 'rounds to measure', { default: 2000, maximum: 1_000_000 }))
    .addOption(seedOption())
    .addOption(lossOption())
    .addHelpText('after', examples('stale --nodes 16 --tfail-rounds 5'))
    .action(async ({ nodes, tfailRounds, rounds, seed, loss }: Options) => {
      const result = await withProgress(context, (onProgress) =>
        measureStaleness(nodes, tfailRounds, rounds, seed, loss, onProgress),
      )
      printReport(context, unwrap(result))
    })
}
