/** Assembles the subcommands into one program, and runs a command line. */
import { Command, CommanderError } from 'commander'
import { lessonsCommand } from '../features/course/cli/lessons.ts'
import { adviseCommand } from '../features/experiments/cli/advise.ts'
import { mergeCommand } from '../features/experiments/cli/merge.ts'
import { sweepCommand } from '../features/experiments/cli/sweep.ts'
import { gradeCommand } from '../features/lab/cli/grade.ts'
import { decodeCommand } from '../features/live/cli/decode.ts'
import { joinCommand } from '../features/live/cli/join.ts'
import { logsCommand } from '../features/logs/cli/logs.ts'
import { readStorm } from '../sim/core/user-code/message-storm.ts'
import { checkCommand } from './commands/check.ts'
import { detectCommand } from './commands/detect.ts'
import { followCommand } from './commands/follow.ts'
import { mistakeCommand } from './commands/mistake.ts'
import { rumourCommand } from './commands/rumour.ts'
import { runCommand } from './commands/run.ts'
import { schemaCommand } from './commands/schema.ts'
import { serveCommand } from './commands/serve.ts'
import { spreadCommand } from './commands/spread.ts'
import { staleCommand } from './commands/stale.ts'
import { stormCommand } from './commands/storm.ts'
import { theoryCommand } from './commands/theory.ts'
import type { Context } from './context.ts'
import { CliError, EXIT_FAILURE, EXIT_USAGE, ReportedFailure } from './errors.ts'
import { examples, withVisibleControls } from './output.ts'
import { VERSION } from './package-info.ts'

/** Every command, in the order of the help. */
const COMMANDS: readonly ((context: Context) => Command)[] = [
  serveCommand,
  runCommand,
  followCommand,
  spreadCommand,
  theoryCommand,
  staleCommand,
  mistakeCommand,
  detectCommand,
  rumourCommand,
  adviseCommand,
  sweepCommand,
  mergeCommand,
  checkCommand,
  schemaCommand,
  stormCommand,
  joinCommand,
  decodeCommand,
  logsCommand,
  lessonsCommand,
  gradeCommand,
]

export function createProgram(context: Context): Command {
  const program = new Command('gossip-playground')
    .description('Watch, break and measure gossip protocols. Without a command, it serves the page.')
    .version(VERSION, '-v, --version')
    .addHelpText('after', examples('--port 8080', 'run scenario.json --rounds 100', 'detect --help'))
    .configureOutput({ writeOut: context.stdout, writeErr: context.stderr })
    .exitOverride()
  for (const create of COMMANDS) program.addCommand(create(context).copyInheritedSettings(program))
  return program
}

/** Runs a command line and returns its exit code. Only unexpected errors are thrown. */
export async function runCli(args: readonly string[], host: Context): Promise<number> {
  const context = withVisibleControls(host)
  try {
    await createProgram(context).parseAsync(withDefaultCommand(args), { from: 'user' })
    return 0
  } catch (error) {
    // Commander has already printed its message, or the help.
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : EXIT_USAGE
    if (error instanceof ReportedFailure) return EXIT_FAILURE
    if (!(error instanceof CliError) && !readStorm(error)) throw error
    context.stderr(`error: ${(error as Error).message}\n`)
    return error instanceof CliError ? error.exitCode : EXIT_FAILURE
  }
}

/** Commander's own default command would take a misspelt command as its argument, and suggest nothing. */
function withDefaultCommand(args: readonly string[]): readonly string[] {
  const [first] = args
  const isServeOption = first?.startsWith('-') && !['-h', '--help', '-v', '--version', '--'].includes(first)
  return first === undefined || isServeOption ? ['serve', ...args] : args
}
