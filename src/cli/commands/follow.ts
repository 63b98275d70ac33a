/** The `follow` command: traces one handler call of a node, line by line. */
import { Command } from 'commander'
import { followNode } from '../../experiments/follow.ts'
import { LOCAL_REGISTRY } from '../../sim/engine/registry.ts'
import { protocolListingOf } from '../../sim/script/listings/registry.ts'
import type { Context } from '../context.ts'
import { CliError } from '../errors.ts'
import { loadScenario } from '../input.ts'
import { countOption } from '../options.ts'
import { examples, printReport } from '../output.ts'

export function followCommand(context: Context): Command {
  const lastNode = LOCAL_REGISTRY.maximumNodes - 1
  return new Command('follow')
    .summary('trace one call of a node, line by line')
    .description("Trace a node's first call at or after a tick through the script of its protocol.")
    .argument('<scenario>', 'a scenario or a saved run, or - for standard input')
    .addOption(countOption('node', 'node to trace', { default: 0, minimum: 0, maximum: lastNode }))
    .addOption(countOption('tick', 'tick to start at', { default: 0, minimum: 0, maximum: 1_000_000 }))
    .addHelpText('after', examples('follow scenario.json --node 3 --tick 120'))
    .action(async (path: string, { node, tick }: { node: number; tick: number }) => {
      const scenario = await loadScenario(path, context)
      const script = protocolListingOf(scenario.protocol)
      if (!script) throw new CliError(`The protocol "${scenario.protocol}" has no script to trace.`)
      const report = followNode(scenario, script, node, tick)
      if (!report) throw new CliError(`Node ${node} is not running at or after tick ${tick}.`)
      printReport(context, report)
    })
}
