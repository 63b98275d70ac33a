/** The `advise` command: reads a system's configuration and recommends a timeout, as the page does. */
import { availableParallelism } from 'node:os'
import { Command, Option } from 'commander'
import type { Context } from '../../../cli/context.ts'
import { CliError, unwrap } from '../../../cli/errors.ts'
import { nameOf, readBytes } from '../../../cli/input.ts'
import { lossOption } from '../../../cli/loss-option.ts'
import { countOption, optionFor, parseDecimal } from '../../../cli/options.ts'
import { alignColumns, examples, printReport } from '../../../cli/output.ts'
import { withProgress } from '../../../cli/progress-bar.ts'
import { decodeText } from '../../../formats/encoding.ts'
import { enControls } from '../../../locales/en/controls.ts'
import { createFormat } from '../../../locales/format.ts'
import { number } from '../../../sim/core/parameters/parameter.ts'
import { LOCAL_REGISTRY } from '../../../sim/engine/registry.ts'
import { type Advice, advise, type CandidateResult } from '../advisor/advice.ts'
import {
  CONDITION_RANGES,
  type Conditions,
  DEFAULT_QUESTION,
  probeOutlastsInterval,
  timeoutPlanOf,
} from '../advisor/plan.ts'
import { defaultSettings, SYSTEMS, type System } from '../advisor/systems.ts'
import {
  type Answer,
  describeAdvice,
  describeConfigError,
  describeConfigWarning,
} from '../config/describe.ts'
import type { FoundSetting } from '../config/precedence.ts'
import {
  type Config,
  errorsFor,
  mismatchOf,
  NO_CONFIG,
  productName,
  readConfig,
  readingOf,
  settingsOf,
} from '../config/read.ts'
import { formatValue } from '../config/write.ts'
import { enTimeout } from '../messages/en/timeout.ts'
import { type BlockResult, blocksOf } from '../sweep/block.ts'
import { readPlan } from '../sweep/plan.ts'
import { MIN_PAIRS } from '../sweep/sign-test.ts'
import { runBlocks } from './pool.ts'

interface Options extends Conditions {
  readonly system?: string
  readonly jobs: number
  readonly json?: true
}

const format = createFormat('en')
const messages = { ...enTimeout(format), controls: enControls, format }
const { timeout } = messages

export function adviseCommand(context: Context): Command {
  const condition = (name: Exclude<keyof Conditions, 'loss' | 'pausesPerDay'>, description: string): Option =>
    optionFor(number(name, { ...CONDITION_RANGES[name], default: DEFAULT_QUESTION[name] }), description)
  return new Command('advise')
    .summary('recommend a timeout for a real configuration')
    .description(
      "Compare a system's current gossip settings with a few alternatives, and recommend one. " +
        `With fewer than ${MIN_PAIRS} trials, no change is recommended.`,
    )
    .argument('[file]', 'a configuration, or - for standard input (default: the defaults of --system)')
    .addOption(
      new Option('--system <name>', 'the system, if not the one detected').choices(
        SYSTEMS.map(({ id }) => id),
      ),
    )
    .addOption(condition('nodes', 'cluster size'))
    .addOption(lossOption({ default: DEFAULT_QUESTION.loss, maximum: CONDITION_RANGES.loss.maximum }))
    .addOption(condition('latencyMs', 'one-way latency'))
    .addOption(condition('regionMs', 'latency between two regions (0: one region)'))
    .addOption(condition('pauseMs', 'longest pause of a process'))
    .option(
      '--pauses-per-day <n>',
      'such pauses per node and day',
      parsePauses,
      DEFAULT_QUESTION.pausesPerDay,
    )
    .addOption(condition('trials', 'runs for each setting'))
    .addOption(
      countOption('jobs', 'threads', { default: Math.min(8, availableParallelism()), maximum: 1024 }),
    )
    .option('--json', 'print one line of JSON')
    .addHelpText(
      'after',
      examples('advise consul.hcl --nodes 200 --pause-ms 15s', 'advise --system redis --json'),
    )
    .action((path: string | undefined, options: Options) => run(path, options, context))
}

function parsePauses(text: string): number {
  const { maximum } = CONDITION_RANGES.pausesPerDay
  const count = parseDecimal(text, { minimum: 0, maximum })
  if (count !== null) return count
  throw new CliError(`--pauses-per-day must be a number between 0 and ${maximum}.`)
}

async function run(path: string | undefined, options: Options, context: Context): Promise<void> {
  const { system: id, jobs, json, ...conditions } = options
  const config = path === undefined ? NO_CONFIG : await loadConfig(path, id, context)
  const system = systemToAdvise(config, id)
  if (system === undefined)
    throw new CliError('Give a configuration file, or --system to start from its defaults.')
  const other = mismatchOf(config, system)
  if (other)
    throw new CliError(
      `The file configures ${productName(other, config)}, not ${system.name}. Use --system ${other.id}, or leave the file out.`,
    )
  const reading = readingOf(config, system)
  for (const { system: also } of config.systems.filter((one) => one !== reading))
    context.stderr(`note: The file also has ${productName(also, config)}. Use --system ${also.id} for it.\n`)
  const settings = settingsOf(config, system)
  if (probeOutlastsInterval({ ...defaultSettings(system, LOCAL_REGISTRY), ...settings }))
    throw new CliError(timeout.errors.probeTimeout)

  const raw = timeoutPlanOf({ ...conditions, system, settings }, LOCAL_REGISTRY)
  const plan = unwrap(readPlan(raw, LOCAL_REGISTRY))
  const blocks = blocksOf(plan)
  const results: BlockResult[] = []
  const { signal } = new AbortController()
  await withProgress(context, (onProgress) =>
    runBlocks(
      blocks,
      { text: JSON.stringify(raw), jobs, workerFile: context.workerFile, signal },
      (result) => {
        results.push(result)
        onProgress?.(results.length, blocks.length)
      },
    ),
  )
  const advice = advise(plan, results, LOCAL_REGISTRY)
  if (advice === null) throw new Error('the sweep gave no results')
  const answer = describeAdvice(advice, LOCAL_REGISTRY, messages, config)
  const found = reading?.found ?? []
  if (json) printReport(context, { ...conditions, ...reportOf(advice, answer, found) })
  else context.stdout(`${textOf(advice, answer, found, productName(system, config))}\n`)
}

function systemToAdvise(config: Config, id: string | undefined): System | undefined {
  return SYSTEMS.find((one) => one.id === id) ?? config.systems[0]?.system
}

async function loadConfig(path: string, systemId: string | undefined, context: Context): Promise<Config> {
  const bytes = unwrap(await readBytes(path, context, false), nameOf(path))
  const config = readConfig(unwrap(decodeText(bytes), nameOf(path)), systemId)
  const errors = errorsFor(config, systemToAdvise(config, systemId)).map((one) =>
    describeConfigError(one, messages),
  )
  if (errors.length > 0) throw new CliError(`${nameOf(path)}: ${errors.join(' ')}`)
  for (const warning of config.warnings) context.stderr(`note: ${describeConfigWarning(warning, messages)}\n`)
  return config
}

function textOf(
  { question: { system }, conclusion, moreTrials, current, recommended }: Advice,
  answer: Answer,
  found: readonly FoundSetting[],
  name: string,
): string {
  const { sentence, labels, columns, notes, configuration, placement } = answer
  const recognised = found.map(({ setting, value, exact, line }) => {
    const source = exact === null ? timeout.fromLine(line) : timeout.roundedFrom(line, exact)
    return `  ${setting.key} = ${formatValue(system, setting, value)} (${source})`
  })
  const rows = [
    ['', ...columns.map(({ heading }) => heading)],
    ['', ...columns.map(({ change }) => change)],
    ...labels.map((label, row) => [label, ...columns.map(({ figures }) => figures[row]?.join(' ') ?? '')]),
  ]
  // Without an alternative, the row of changes is empty.
  const table = alignColumns(rows).filter(Boolean)
  const more = conclusion === 'unclear' && moreTrials ? [`For more runs, add --trials ${moreTrials}.`] : []
  const heading = found.length > 0 ? timeout.recognised(name, found.length) : `${name}: default settings.`
  const label = recommended === current ? timeout.unchanged : timeout.configuration
  return [
    [heading, ...recognised],
    [sentence, ...more],
    table,
    notes,
    [...placement, `${label}:`, configuration],
  ]
    .map((lines) => lines.join('\n'))
    .join('\n\n')
    .replaceAll('\u00a0', ' ')
}

function reportOf(
  advice: Advice,
  { sentence, notes, configuration, placement }: Answer,
  found: readonly FoundSetting[],
): object {
  const resultOf = ({
    system,
    settings,
    dailyByRun,
    detectionMs,
    missedRuns,
    falsePositives,
    paused,
    steady,
    bytes,
  }: CandidateResult) => ({
    settings: Object.fromEntries(system.settings.map(({ key, param }) => [key, settings[param]])),
    runs: dailyByRun.length,
    detectionMs,
    missedRuns,
    falsePositivesPerDay: falsePositives,
    fromPausesPerDay: paused,
    withoutPausePerDay: steady,
    bytesPerNodeAndSecond: bytes,
  })
  return {
    system: advice.question.system.id,
    recognised: found.map(({ setting, value, line }) => ({ key: setting.key, value, line })),
    verdict: advice.conclusion,
    sentence,
    notes,
    configuration,
    placement,
    current: resultOf(advice.current),
    recommended: resultOf(advice.recommended),
    candidates: advice.results.slice(1).map(resultOf),
    varied: advice.varied.map(({ key }) => key),
  }
}
