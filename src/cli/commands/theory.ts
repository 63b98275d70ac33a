/** The `theory` command: computes exactly how fast an update spreads under synchronous gossip. */
import { Command } from 'commander'
import { reportTheory } from '../../analysis/spread.ts'
import type { Exchange } from '../../sim/core/math/spread-theory.ts'
import { EXCHANGE, FANOUT } from '../../sim/protocols/timestamps.ts'
import type { Context } from '../context.ts'
import { nodesOption, optionFor } from '../options.ts'
import { examples, printReport } from '../output.ts'

export function theoryCommand(context: Context): Command {
  return new Command('theory')
    .summary('compute exactly how fast an update spreads')
    .description(
      'Compute what "spread --snapshot" measures: all nodes gossip at once and send what they knew at the start of the round.',
    )
    .addOption(nodesOption())
    .addOption(optionFor(EXCHANGE, 'gossip mode'))
    .addOption(optionFor({ ...FANOUT, maximum: 4095 }, 'peers contacted per round'))
    .addHelpText('after', examples('theory --nodes 50 --exchange push'))
    .action(({ nodes, exchange, fanout }: { nodes: number; exchange: Exchange; fanout: number }) =>
      printReport(context, reportTheory(nodes, exchange, fanout)),
    )
}
