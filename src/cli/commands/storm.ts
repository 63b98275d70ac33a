/** The `storm` command: fuzzes the protocols with random faults and checks every invariant. */
import { Command } from 'commander'
import { fuzzPassed, runFuzzer } from '../../analysis/fuzz/fuzz.ts'
import { LOCAL_REGISTRY } from '../../sim/engine/registry.ts'
import { INVARIANTS } from '../../sim/invariants/registry.ts'
import type { Context } from '../context.ts'
import { CliError, EXIT_FAILURE } from '../errors.ts'
import { countOption, seedOption } from '../options.ts'
import { examples, printReport } from '../output.ts'
import { withProgress } from '../progress-bar.ts'

export function stormCommand(context: Context): Command {
  return new Command('storm')
    .summary('fuzz the protocols with random faults')
    .description(
      'Inject random faults into random clusters and check every invariant. Fails if one is violated, or if a kind of fault never occurred.',
    )
    .addOption(countOption('schedules', 'random runs', { default: 2000, maximum: 10_000_000 }))
    .addOption(seedOption())
    .addHelpText('after', examples('storm --schedules 100000 --seed 1'))
    .action(async ({ schedules, seed }: { schedules: number; seed: number }) => {
      const report = await withProgress(context, (onProgress) =>
        runFuzzer(seed, schedules, LOCAL_REGISTRY, INVARIANTS, onProgress),
      )
      printReport(context, report)
      if (fuzzPassed(report)) return
      throw new CliError(
        report.broken.length > 0
          ? 'An invariant was violated. See "broken" in the report.'
          : 'Some faults never occurred. See "missing" in the report, and raise --schedules.',
        EXIT_FAILURE,
      )
    })
}
