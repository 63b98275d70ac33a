/** The `detect` command: measures how long failure detection takes. */
import { Command, Option } from 'commander'
import { MAX_COPIED_NODES } from '../../analysis/cluster.ts'
import { type DetectOptions, detect, NETWORK } from '../../analysis/detect.ts'
import { DEFAULT_ROUNDS } from '../../analysis/run-length.ts'
import { parametersOf } from '../../sim/core/parameters/cluster-parameters.ts'
import { choice, type Params } from '../../sim/core/parameters/parameter.ts'
import { type Declaration, findProtocol } from '../../sim/core/protocol.ts'
import { presetsOf } from '../../sim/core/scenario-variation.ts'
import { LOCAL_REGISTRY } from '../../sim/engine/registry.ts'
import { timestamps } from '../../sim/protocols/timestamps.ts'
import type { Context } from '../context.ts'
import { CliError, unwrap } from '../errors.ts'
import { lossOption } from '../loss-option.ts'
import {
  countOption,
  nodesOption,
  optionalCountOption,
  optionFor,
  parseValue,
  seedOption,
  trialsOption,
} from '../options.ts'
import { examples, printReport } from '../output.ts'
import { withProgress } from '../progress-bar.ts'

interface Options extends Omit<DetectOptions, 'protocol' | 'preset' | 'params'> {
  readonly protocol: string
  readonly preset?: string
  readonly param?: readonly string[]
}

export function detectCommand(context: Context): Command {
  const names = LOCAL_REGISTRY.protocols.map(({ name }) => name)
  const presets = presetsOf(LOCAL_REGISTRY.protocols)
  return new Command('detect')
    .summary('measure failure detection')
    .description(
      'Kill a node at a random moment, many times. Measures the periods until the others suspect, detect and remove it.',
    )
    .addOption(optionFor(choice('protocol', names, { default: timestamps.name }), 'protocol'))
    .addOption(
      new Option('--preset <name>', 'a protocol with named settings, which --param can override').choices(
        presets.map(({ name }) => name),
      ),
    )
    .addOption(nodesOption())
    .addOption(trialsOption(100))
    .addOption(seedOption())
    .addOption(
      optionalCountOption(
        'rounds',
        `rounds before a trial times out (by default ${DEFAULT_ROUNDS}, or enough for the timeouts)`,
        100_000,
      ),
    )
    .addOption(
      countOption(
        'quietRounds',
        'rounds without failures in which messages and false positives are counted',
        { default: 200, maximum: 1_000_000 },
      ),
    )
    .addOption(lossOption())
    .option(
      '--param <name=value>',
      'a parameter of the protocol; repeatable',
      (setting, earlier: string[] = []) => [...earlier, setting],
    )
    .addHelpText('after', notes)
    .addHelpText(
      'after',
      examples('detect --protocol swim --nodes 8 --param dialect=memberlist', 'detect --preset consul'),
    )
    .action(async ({ param = [], preset: named, ...options }: Options, command: Command) => {
      const preset = presets.find(({ name }) => name === named)
      const protocol = preset?.protocol ?? findProtocol(options, LOCAL_REGISTRY)
      if (protocol.name !== options.protocol && command.getOptionValueSource('protocol') === 'cli')
        throw new CliError(`The preset ${named} belongs to ${protocol.name}, not to ${options.protocol}.`)
      const params = Object.fromEntries(param.map((setting) => parseParam(protocol, setting)))
      const result = await withProgress(context, (onProgress) =>
        detect({ ...options, protocol, preset: preset?.params, params }, onProgress),
      )
      const report = unwrap(result)
      printReport(context, report)
      if (report.unhealthy > 0)
        context.stderr(
          `warning: The times leave out ${report.unhealthy} of ${report.trials} trials, in which the cluster was not healthy before the kill: a running member was presumed dead, or the victim was suspected or not yet known. Try less loss or a longer timeout.\n`,
        )
    })
}

function parseParam(protocol: Declaration, setting: string): [string, unknown] {
  const [, name, text] = /^([^=]*)=(.*)$/s.exec(setting) ?? []
  if (name === undefined || text === undefined)
    throw new CliError(`--param ${setting} is missing a value. Write --param name=value.`)
  const parameters = parametersOf(protocol)
  const parameter = parameters.find((candidate) => candidate.name === name)
  if (parameter) return [name, parseValue(parameter, text)]
  const known = parameters.map((candidate) => candidate.name).join(', ')
  throw new CliError(`${protocol.name} has no parameter "${name}". Its parameters are ${known}.`)
}

function notes(): string {
  const format = (params: Params): string =>
    Object.entries(params)
      .map(([name, value]) => `${name}=${value}`)
      .join(' ')
  const protocols = LOCAL_REGISTRY.protocols.map(({ name, measured, parameters }) => {
    const defaults = measured ? ` (here with ${format(measured)})` : ''
    return `  ${name}${defaults}: ${parameters.map((parameter) => parameter.name).join(' ')}`
  })
  return `
Times are in periods since the kill. allDetected and falsePositivesPerNodeHour
count as the playground does: a member is given up when it is marked stale,
declared dead or removed. "Suspicion" and "alarms" also count suspects, and
"dead" and "deaths" leave stale members out. firstDetection is the first
suspicion in whole periods, as the SWIM paper counts: 1 is the first.

A trial counts only if the cluster is healthy before the kill: every node
believes the victim live, and no running member is presumed dead. "unhealthy"
counts the other trials.

Above ${MAX_COPIED_NODES} nodes, timestamps and SWIM kill several nodes in one run (at most
0.1% per period), sample once per period and count no false positives. SWIM's
members then know each other from the start.

Parameters (without --preset, ${format(NETWORK)}):
${protocols.join('\n')}`
}
