/** The `follow` command: traces one handler call of a node, line by line. */
import { Command } from 'commander'
import { followNode, TIMEOUT_ROUNDS } from '../../analysis/follow.ts'
import { describeDiagnostic } from '../../formats/script-errors.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { scriptDeclaration, scriptForNode } from '../../sim/core/user-code/custom-protocol.ts'
import { LOCAL_REGISTRY } from '../../sim/engine/registry.ts'
import { listingRequirements, scriptOf } from '../../sim/script/listings/registry.ts'
import { compile } from '../../sim/script/program.ts'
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
      const report = followNode(scenario, scriptToTrace(scenario, node), node, tick)
      if (report === 'not-running')
        throw new CliError(`Node ${node} is not running at or after tick ${tick}.`)
      if (report === 'idle')
        throw new CliError(
          `Node ${node} is idle: it has no call in the ${TIMEOUT_ROUNDS} rounds from tick ${tick}.`,
        )
      printReport(context, report)
    })
}

/** Returns the script that the node runs, or a listing that gives the same run. */
function scriptToTrace(scenario: Scenario, node: number): string {
  const { protocol, code } = scenario
  const text = scriptOf(scenario)
  if (text === null) {
    const required = listingRequirements(scenario).map(({ name, value }) => `${name}=${value}`)
    const hint = required.length > 0 ? ` Its listing matches only runs with ${required.join(', ')}.` : ''
    throw new CliError(`The protocol "${protocol}" has no script to trace for this scenario.${hint}`)
  }
  if (code && node < scenario.nodes && scriptForNode(scenario, node) === undefined)
    throw new CliError(
      `Node ${node} runs the built-in protocol, so it has no script to trace. The scenario's script runs on ${code.members}.`,
    )
  const compiled = compile(text, scriptDeclaration(scenario, LOCAL_REGISTRY))
  if (compiled.ok) return text
  throw new CliError(
    `The scenario's script does not compile. ${compiled.diagnostics.map(describeDiagnostic).join(' ')}`,
  )
}
