/** The advisor's answer and errors as text, so that the page and the command say the same. */

import { describeTimeout } from '../../../locales/describe-timeout.ts'
import type { Messages } from '../../../locales/index.ts'
import type { Registry } from '../../../sim/core/scenario.ts'
import {
  type Advice,
  type CandidateResult,
  type Estimate,
  fixedTimeoutMs,
  isSafeAndFaster,
  roundRate,
} from '../advisor/advice.ts'
import { probeFillsInterval, simulatedTimes } from '../advisor/plan.ts'
import { changedSettings, defaultSettings, type Setting } from '../advisor/systems.ts'
import type { enTimeout } from '../messages/en/timeout.ts'
import type { FoundSetting } from './precedence.ts'
import type { ConfigError, ConfigWarning } from './problems.ts'
import { type Config, productName, readingOf } from './read.ts'
import { type Block, formatValue, joinBlocks, writeConfig } from './write.ts'

type AdviceMessages = ReturnType<typeof enTimeout> & Pick<Messages, 'controls' | 'format'>

export function describeConfigError(error: ConfigError, { timeout: { errors } }: AdviceMessages): string {
  if (error.code === 'too-long') return errors.tooLong(error.maximum)
  if (!('line' in error)) return errors.text[error.code]
  if (error.code === 'two-clusters') return errors.twoClusters(error.line, error.otherLine)
  if (!('setting' in error)) return errors.atLine(error.line, errors.line[error.code])
  switch (error.code) {
    case 'conflict':
      return errors.conflict(error.line, error.otherLine, error.setting.key)
    case 'some-nodes':
      return errors.someNodes(error.line, error.otherLine, error.setting.key)
    case 'misspelt':
      return errors.misspelt(error.line, error.name, error.setting.key)
    case 'placeholder':
    case 'unread':
    case 'script':
    case 'mentioned':
    case 'replaced':
    case 'edited':
      return errors[error.code](error.line, error.setting.key)
    case 'conditional':
      return errors[error.isInScript ? 'skipped' : 'conditional'](error.line, error.setting.key)
    default: {
      const { code, line, system, setting } = error
      const [minimum, maximum] = [setting.minimum, setting.maximum].map((one) =>
        formatValue(system, setting, one),
      )
      if (code === 'out-of-range')
        return errors.outOfRange(line, setting.key, String(minimum), String(maximum))
      return errors.badValue(
        line,
        setting.key,
        setting.unit === 'ms' && system.id === 'redis' ? 'count' : setting.unit,
      )
    }
  }
}

export function describeConfigWarning(warning: ConfigWarning, { timeout }: AdviceMessages): string {
  if (warning.code === 'outside') return timeout.warnings.outside(warning.line, warning.wrapper)
  return timeout.warnings[warning.code](warning.line, 'setting' in warning ? warning.setting.key : '')
}

/** Names a candidate by the settings in which it differs from the current ones. */
export function describeChange(
  one: CandidateResult,
  { current }: Advice,
  { timeout }: AdviceMessages,
): string {
  if (one === current) return timeout.current
  const { system, settings } = one
  const isOther = system !== current.system
  const changed = isOther
    ? system.settings.filter(({ param }) => param === system.timeoutParam)
    : changedSettings(system, current.settings, settings)
  const values = changed.map(
    (each) => `${each.key} = ${formatValue(system, each, Number(settings[each.param]))}`,
  )
  return [...(isOther ? [system.name] : []), ...values].join(', ')
}

const MS_PER_MINUTE = 60_000

/** A figure and, if known, its interval. */
export type Figure = readonly [value: string, interval: string]

type FigureName = keyof AdviceMessages['timeout']['figures']

/** The rows for pauses and for missed failures appear only if there are any. */
function figureNames({ question, results }: Advice): readonly FigureName[] {
  const hasPauses = question.pauseMs > 0 && question.pausesPerDay > 0
  const hasMisses = results.some(({ missedRuns }) => missedRuns > 0)
  return [
    'detection',
    ...(hasMisses ? (['missed'] as const) : []),
    ...(hasPauses ? (['paused'] as const) : []),
    'steady',
    'runs',
    'bytes',
  ]
}

function timeoutOf({ scenario, protocol }: CandidateResult, messages: AdviceMessages) {
  return describeTimeout(scenario, { protocols: [protocol] }, messages)
}

export function figureLabels(advice: Advice, messages: AdviceMessages): readonly string[] {
  const timeouts = new Set(advice.results.flatMap((one) => timeoutOf(one, messages)?.label ?? []))
  return [...figureNames(advice).map((name) => messages.timeout.figures[name]), [...timeouts].join(' / ')]
}

/** Returns a candidate's figures, in the order of `figureLabels`. */
export function describeFigures(
  one: CandidateResult,
  advice: Advice,
  messages: AdviceMessages,
): readonly Figure[] {
  const { timeout, format } = messages
  const figure = ({ mean, interval }: Estimate, write: (value: number) => string): Figure => [
    write(mean),
    interval ? `(${write(interval.low)} – ${write(interval.high)})` : '',
  ]
  const rate = (daily: number): string => format.number(roundRate(daily))
  // Runs without a flap bound the share of runs that have one. A rate also needs the size of a burst.
  const hasSeenBurst = advice.results.some(({ paused }) => paused.mean > 0)
  const figures: Readonly<Record<FigureName, Figure>> = {
    detection: one.detectionMs ? figure(one.detectionMs, format.roughly) : [timeout.notDetected, ''],
    missed: [timeout.runsOf(one.missedRuns, one.dailyByRun.length), ''],
    paused: hasSeenBurst ? figure(one.paused, rate) : [rate(0), ''],
    steady:
      one.steady.mean > 0
        ? figure(one.steady, rate)
        : [timeout.noneIn(Math.ceil(one.watchedMs / MS_PER_MINUTE)), ''],
    runs: [timeout.runsOf(one.dailyByRun.filter((daily) => daily > 0).length, one.dailyByRun.length), ''],
    bytes: figure(one.bytes, (bytes) => format.number(Number(bytes.toPrecision(3)))),
  }
  return [...figureNames(advice).map((name) => figures[name]), [timeoutOf(one, messages)?.value ?? '–', '']]
}

export interface Answer {
  readonly sentence: string
  /** The names of each column's figures. */
  readonly labels: readonly string[]
  /** The current settings and, if there is one, the recommended or best other candidate. */
  readonly columns: readonly {
    readonly heading: string
    readonly change: string
    readonly figures: readonly Figure[]
  }[]
  /** The conditions, and whatever in the figures needs an explanation. */
  readonly notes: readonly string[]
  /** The recommended settings, to merge into the configuration. */
  readonly configuration: string
  /** Where they go, if `configuration` does not show that. */
  readonly placement: readonly string[]
}

/** A smaller increase in bandwidth is noise. */
const NOTABLE_INCREASE = 1.02

export function describeAdvice(
  advice: Advice,
  registry: Registry,
  messages: AdviceMessages,
  config?: Config,
): Answer {
  const { timeout, format } = messages
  const { question, conclusion, current, alternative, recommended } = advice
  const other = alternative ?? current
  const time = ({ detectionMs }: CandidateResult): string =>
    detectionMs ? format.roughly(detectionMs.mean) : timeout.notDetected
  const measured = timeout.conclusions[conclusion]({
    change: alternative && describeChange(alternative, advice, messages),
    runs: Math.min(current.dailyByRun.length, other.dailyByRun.length),
    rateBefore: format.number(roundRate(current.falsePositives.mean)),
    rateAfter: other.falsePositives.mean > 0 ? format.number(roundRate(other.falsePositives.mean)) : null,
    timeBefore: time(current),
    timeAfter: time(other),
    pauseMs: question.pausesPerDay > 0 ? question.pauseMs : 0,
    loss: question.loss,
  })
  const mayBeLuck =
    recommended.lacksMargin && fixedTimeoutMs(recommended) !== null && recommended.paused.mean === 0
  const sentence = mayBeLuck ? timeout.withoutMargin(measured, question.pauseMs) : measured
  const shown = alternative ? [current, alternative] : [current]
  const columns = shown.map((one) => ({
    heading:
      one === current ? timeout.current : one === recommended ? timeout.recommended : timeout.alternative,
    change: one === current ? '' : describeChange(one, advice, messages),
    figures: describeFigures(one, advice, messages),
  }))
  const roundings = (['latencyMs', 'regionMs', 'pauseMs'] as const).flatMap((name) => {
    const times = [...new Set(shown.map(({ scenario }) => simulatedTimes(scenario)[name]))]
    return times.flatMap((ms, column) => {
      const heading = times.length > 1 ? columns[column]?.heading : undefined
      return ms === question[name] ? [] : [timeout.notes.rounded(heading ?? '', name, question[name], ms)]
    })
  })
  const isBelowDefault = conclusion === 'no-false-positives' && isSafeAndFaster(other, current)
  const notes = [
    ...(probeFillsInterval(current.settings) ? [timeout.notes.noIndirectProbes] : []),
    timeout.notes.conditions(productName(question.system, config), question),
    ...describeVaried(advice, messages),
    ...(current.falsePositives.mean === 0 ? [timeout.notes.notReproduced] : []),
    ...(shown.some(({ missedRuns }) => missedRuns > 0) ? [timeout.notes.missed] : []),
    timeout.notes.intervals,
    ...(isBelowDefault ? [timeout.notes.belowDefault(describeChange(other, advice, messages))] : []),
    ...(recommended.bytes.mean > current.bytes.mean * NOTABLE_INCREASE ? [timeout.notes.moreTraffic] : []),
    ...(question.system.timeoutParam === null ? [timeout.notes.fixedTimeout(question.system.name)] : []),
    ...roundings,
  ]
  const defaults = defaultSettings(current.system, registry)
  const blocks = writeConfig(current.system, recommended.settings, current.settings, defaults, config)
  const found = config && readingOf(config, current.system)?.found
  const changed = changedSettings(current.system, current.settings, recommended.settings)
  const isAssumed = found?.length === 0 && Object.keys(question.settings).length === 0
  const placement = describePlacement(blocks, changed, found ?? [], messages)
  // Without a text, as after a reload, the block is in Loki's own syntax.
  const mayMissChart = current.system.id === 'loki' && found === undefined && changed.length > 0
  return {
    sentence: isAssumed ? timeout.assumingDefaults(sentence) : sentence,
    labels: figureLabels(advice, messages),
    columns,
    notes,
    configuration: joinBlocks(blocks),
    placement: mayMissChart ? [...placement, timeout.inLokiChart] : placement,
  }
}

/** Says which settings the advice covers. There are none until an alternative has a run. */
function describeVaried({ current, varied }: Advice, { timeout, format }: AdviceMessages): readonly string[] {
  if (varied.length === 0) return []
  const fixed = current.system.settings.filter((one) => !varied.includes(one))
  const list = (settings: readonly Setting[]): string => format.list(settings.map(({ key }) => key))
  return [timeout.notes.varied(list(varied), list(fixed))]
}

/** Names the lists and strings to edit, and the changes that are needed in several places. */
export function describePlacement(
  blocks: readonly Block[],
  changed: readonly Setting[],
  found: readonly FoundSetting[],
  { timeout, format }: AdviceMessages,
): readonly string[] {
  const inside = blocks.flatMap(({ keys, within }) =>
    within && keys.length > 0 ? timeout.within(format.list(keys), within) : [],
  )
  const repeated = changed.flatMap((setting) => {
    // A new setting is written once, but another that is repeated suggests several groups of nodes.
    const model = found.find((one) => one.setting === setting) ?? found.find(({ lines }) => lines.length > 1)
    if (!model || model.lines.length < 2) return []
    const lines = format.list(model.lines.map(String))
    return model.setting === setting
      ? timeout.repeated(setting.key, lines)
      : timeout.otherRepeated(setting.key, model.setting.key, lines)
  })
  const isConsulChart =
    inside.length > 0 && blocks.some(({ within }) => within?.endsWith('server.extraConfig'))
  return [...inside, ...(isConsulChart ? [timeout.consulClients] : []), ...repeated]
}
