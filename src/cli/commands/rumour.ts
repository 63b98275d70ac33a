/** The `rumour` command: measures the residue, traffic and delay of rumour mongering. */
import { Command, type Option } from 'commander'
import { measureRumour } from '../../analysis/rumour.ts'
import { onOrOff } from '../../sim/core/parameters/parameter.ts'
import { EXCHANGE, K } from '../../sim/protocols/rumour.ts'
import type { Context } from '../context.ts'
import { CliError, unwrap } from '../errors.ts'
import { nodesOption, optionFor, seedOption, trialsOption } from '../options.ts'
import { examples, printReport } from '../output.ts'
import { withProgress } from '../progress-bar.ts'

type Options = Record<'nodes' | 'k' | 'trials' | 'seed', number> &
  Record<'feedback' | 'blind' | 'counter' | 'coin', boolean> & { exchange: string }

export function rumourCommand(context: Context): Command {
  const variant = (name: string, description: string): Option =>
    optionFor(onOrOff(name, { default: false }), description)
  return new Command('rumour')
    .summary('measure rumour mongering')
    .description(
      'Measure the residue s, the traffic m and the last delivery of a rumour (Demers et al. 1987). The default variant is --feedback --counter.',
    )
    .addOption(nodesOption({ default: 1000 }))
    .addOption(optionFor(EXCHANGE, 'gossip mode'))
    .addOption(optionFor(K, 'how long a node stays interested'))
    .addOption(variant('feedback', 'count only contacts that knew the rumour already'))
    .addOption(variant('blind', 'count every contact'))
    .addOption(variant('counter', 'lose interest after k contacts'))
    .addOption(variant('coin', 'lose interest with probability 1/k per contact'))
    .addOption(trialsOption(200))
    .addOption(seedOption())
    .addHelpText('after', examples('rumour --nodes 1000 --blind --coin --k 2'))
    .action(async ({ nodes, trials, seed, exchange, k, feedback, blind, counter, coin }: Options) => {
      if (feedback && blind) throw new CliError('Use either --feedback or --blind, not both.')
      if (counter && coin) throw new CliError('Use either --counter or --coin, not both.')
      const params = { exchange, k, feedback: !blind, interest: coin ? 'coin' : 'counter' }
      const result = await withProgress(context, (onProgress) =>
        measureRumour(nodes, trials, seed, params, onProgress),
      )
      printReport(context, unwrap(result))
    })
}
