/** The `spread` command: measures the rounds until all nodes have one new timestamp. */
import { Command } from 'commander'
import { measureSpread } from '../../analysis/spread.ts'
import { STAGGER } from '../../sim/core/parameters/cluster-parameters.ts'
import { EXCHANGE, FANOUT, SNAPSHOT, SPREAD } from '../../sim/protocols/timestamps.ts'
import type { Context } from '../context.ts'
import { unwrap } from '../errors.ts'
import { nodesOption, optionFor, seedOption, trialsOption } from '../options.ts'
import { examples, printReport } from '../output.ts'
import { withProgress } from '../progress-bar.ts'

export function spreadCommand(context: Context): Command {
  return new Command('spread')
    .summary('measure how fast an update spreads')
    .description('Measure the rounds until all nodes know one new timestamp.')
    .addOption(nodesOption())
    .addOption(optionFor(EXCHANGE, 'gossip mode'))
    .addOption(optionFor(FANOUT, 'peers contacted per round'))
    .addOption(optionFor(SPREAD, 'dissemination'))
    .addOption(optionFor(SNAPSHOT, 'reply with the list as it was at the start of the round'))
    .addOption(optionFor(STAGGER, 'give each node its own phase within the round'))
    .addOption(trialsOption(400))
    .addOption(seedOption())
    .addHelpText('after', examples('spread --nodes 50 --exchange push-pull --trials 400'))
    .action(async ({ nodes, trials, seed, ...params }: { nodes: number; trials: number; seed: number }) => {
      const result = await withProgress(context, (onProgress) =>
        measureSpread(nodes, trials, seed, params, onProgress),
      )
      printReport(context, unwrap(result))
    })
}
