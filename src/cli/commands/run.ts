/** The `run` command: runs a scenario and reports its digest, messages and failures. */
import { Command } from 'commander'
import type { OnProgress } from '../../analysis/progress.ts'
import { createReporter, type RunReport, runScenario } from '../../analysis/run.ts'
import { DEFAULT_ROUNDS, defaultRounds, describeLeftOut, MAX_ROUNDS } from '../../analysis/run-length.ts'
import { withScriptErrors } from '../../formats/script-errors.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../sim/engine/registry.ts'
import type { Context } from '../context.ts'
import { CliError } from '../errors.ts'
import { loadFile } from '../input.ts'
import { RUN_REGISTRY, runLargeScenario } from '../large-run.ts'
import { countOption, optionalCountOption } from '../options.ts'
import { examples, printReport } from '../output.ts'
import { withProgress } from '../progress-bar.ts'
import { openThreads } from '../threads.ts'

interface Options {
  readonly rounds?: number
  readonly shards: number
  readonly trace: boolean
}

/** Beyond this, a traced round takes many seconds. */
const SLOW_TRACE_NODES = 1024

export function runCommand(context: Context): Command {
  return new Command('run')
    .summary('run a scenario and report on it')
    .description('Run a scenario. Reports its digest, its messages and when each failure was detected.')
    .argument('<scenario>', 'a scenario or a saved run, or - for standard input')
    .addOption(
      optionalCountOption(
        'rounds',
        `rounds to run (by default ${DEFAULT_ROUNDS}, or enough to show the result of the last action)`,
        MAX_ROUNDS,
      ),
    )
    .addOption(countOption('shards', 'threads to spread the nodes over', { default: 1, maximum: 64 }))
    .option('--no-trace', 'run a large cluster much faster, and leave the digest and some counts out')
    .addHelpText('after', examples('run scenario.json --rounds 100'))
    .action(async (path: string, options: Options) => {
      const { shards } = options
      const { workerFile } = context
      const { scenario } = await loadFile(path, ['scenario', 'run'], context, RUN_REGISTRY)
      if (shards > scenario.nodes)
        throw new CliError(`--shards must be at most the number of nodes, ${scenario.nodes}, not ${shards}.`)
      const rounds = options.rounds ?? defaultRounds(scenario, LOCAL_REGISTRY)
      const leftOut = describeLeftOut(scenario, rounds, LOCAL_REGISTRY)
      if (leftOut) context.stderr(`warning: ${leftOut}\n`)
      const isTraced = options.trace && scenario.nodes <= LOCAL_REGISTRY.maximumNodes
      if (isTraced && scenario.nodes > SLOW_TRACE_NODES)
        context.stderr(
          `note: Tracing ${scenario.nodes} nodes is slow. Without the digest, --no-trace is much faster.\n`,
        )
      const report = await withProgress<object>(context, (onProgress) => {
        if (!isTraced) return runLargeScenario(scenario, rounds, onProgress)
        return shards > 1 && workerFile !== undefined
          ? runInThreads(scenario, rounds, shards, workerFile, onProgress)
          : runScenario(scenario, rounds, { onProgress, addCrashes: withScriptErrors })
      })
      printReport(context, report)
    })
}

async function runInThreads(
  scenario: Scenario,
  rounds: number,
  shards: number,
  workerFile: string,
  onProgress?: OnProgress,
): Promise<RunReport> {
  const engine = openThreads(scenario, shards, workerFile)
  const { read, report } = createReporter(scenario)
  try {
    for (let round = 1; round <= rounds; round++) {
      read(await engine.advance(round))
      onProgress?.(round, rounds)
    }
  } finally {
    engine.dispose()
  }
  return withScriptErrors(report(rounds), engine.crashes, scenario)
}
