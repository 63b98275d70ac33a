/** Labels for a sweep's axes and values. */

import { groups } from 'd3'
import { changesFromOpening, describeField } from '../../../app/stated-settings.ts'
import { describeTimeout } from '../../../locales/describe-timeout.ts'
import type { Messages } from '../../../locales/index.ts'
import { formatSettingValue, PRESET, settingLabel, unitOf } from '../../../model/race/describe-change.ts'
import { latencyMs } from '../../../model/race/protocol-change.ts'
import { isTickDuration } from '../../../model/rounds-input.ts'
import { LOSS, steadyLoss } from '../../../sim/core/actions/steady-loss.ts'
import {
  LATENCY_MAX_TICKS,
  LATENCY_MIN_TICKS,
  parametersOf,
} from '../../../sim/core/parameters/cluster-parameters.ts'
import type { Parameter, ParameterValue } from '../../../sim/core/parameters/parameter.ts'
import type { Registry, Scenario } from '../../../sim/core/scenario.ts'
import { DECLARATIONS, systemOf } from '../../../sim/protocols/registry.ts'
import { oneDecimal } from '../../../ui/round-off.ts'
import { measureIn } from '../messages/measure.ts'
import { CLUSTER } from '../sweep/axes.ts'
import type { Cell, SweepPlan } from '../sweep/plan.ts'
import type { Row } from '../sweep/table.ts'

function parameterOf(name: string): Parameter | undefined {
  return [LOSS, ...DECLARATIONS.flatMap(parametersOf)].find((parameter) => parameter.name === name)
}

/** Whether a parameter is a length of time, in ms or in ticks. */
function isDuration(name: string): boolean {
  const parameter = parameterOf(name)
  return (parameter?.kind === 'number' && parameter.unit === 'ms') || isTickDuration(parameter)
}

/** Returns a parameter's label with the unit in which its values are typed. */
export function axisLabel(name: string, messages: Messages): string {
  if (name === CLUSTER) return messages.settings.cluster
  const unit = unitOf(parameterOf(name), messages)
  return settingLabel(name, messages) + (unit && ` (${unit})`)
}

/** Returns a parameter's title in charts and tables, where each time carries its own unit. */
export function axisTitle(name: string, messages: Messages): string {
  return isDuration(name) ? settingLabel(name, messages) : axisLabel(name, messages)
}

/** Converts a parameter's value for display: ticks become ms. */
export function plottedValue(
  name: string,
  value: number,
  { params }: Scenario,
): { readonly value: number; readonly unit: 'ms' | null } {
  const factor = isTickDuration(parameterOf(name)) ? params.roundMs / params.ticksPerRound : 1
  return { value: value * factor, unit: isDuration(name) ? 'ms' : null }
}

/** Returns an outcome's name, with its unit if one is given. */
export function outcomeTitle(outcome: string, unit: Row['unit'] | undefined, t: Messages): string {
  const measure = measureIn(t)
  const [name, label] = [measure.outcomes[outcome] ?? outcome, unit && measure.units[unit]]
  return label ? measure.valueAt(name, label) : name
}

/** Formats a measured value. */
export function formatOutcome(unit: Row['unit'], value: number, { format }: Messages): string {
  if (unit === 'ms') return format.seconds(value)
  return format.number(value < 1 ? Number(value.toPrecision(2)) : oneDecimal(value))
}

/** Formats a measured value that stands alone, and so needs its unit. */
export function describeOutcome(unit: Row['unit'], value: number, t: Messages): string {
  const [text, label] = [formatOutcome(unit, value, t), unit !== 'ms' && measureIn(t).units[unit]]
  return label ? measureIn(t).valueAt(text, label) : text
}

/** Describes the real system or the protocol, and the node count, where all cells share them. */
export function describeSweepCluster({ cells }: Pick<SweepPlan, 'cells'>, messages: Messages): string {
  const [system, ...otherSystems] = new Set(cells.map(({ scenario }) => systemOf(scenario)))
  const facts = (['protocol', 'nodes'] as const).flatMap((name) => {
    if (name === 'protocol' && system && otherSystems.length === 0) return [system]
    const [value, ...others] = new Set(cells.map(({ scenario }) => scenario[name]))
    return value === undefined || others.length > 0
      ? []
      : [messages.compare.is(settingLabel(name, messages), axisValueLabel(name, value, { cells }, messages))]
  })
  return facts.join(' · ')
}

/** Describes the cluster, the round, loss and timeout, and what else differs from the playground, unless an axis shows it. */
export function describeConditions(plan: SweepPlan, registry: Registry, messages: Messages): string {
  const { cells, across, lines } = plan
  const facts = ['roundMs', LOSS.name].flatMap((name) => {
    if (name === across.name || name === lines?.name) return []
    const values = cells.flatMap(({ scenario }) =>
      name === LOSS.name ? steadyLoss(scenario) : (scenario.params[name] ?? []),
    )
    const labels = [...new Set(values)].map((value) => axisValueLabel(name, value, plan, messages))
    return labels.length > 0 ? messages.compare.is(axisTitle(name, messages), labels.join(' / ')) : []
  })
  // Compared protocols may each bring their own latency, which a reader must know.
  const latencies = new Set(
    cells.map(({ scenario }) => [...new Set(latencyMs(scenario))].map(messages.format.duration).join('–')),
  )
  // Two protocols open with different latencies, so a shared one would be stated as a change of only one of them.
  const sharesLatency =
    latencies.size === 1 && new Set(cells.map(({ scenario }) => scenario.protocol)).size > 1
  const comparesProtocols = [across.name, lines?.name].some((name) => name === CLUSTER || name === 'protocol')
  const statesLatency = sharesLatency || (latencies.size > 1 && comparesProtocols)
  if (statesLatency) facts.push(messages.compare.latency([[...latencies].join(' / ')]))
  return [
    describeSweepCluster(plan, messages),
    ...facts,
    ...describeTimeouts(plan, messages),
    ...describeChanges(
      plan,
      statesLatency ? [LATENCY_MIN_TICKS.name, LATENCY_MAX_TICKS.name] : [],
      registry,
      messages,
    ),
  ]
    .filter(Boolean)
    .join(' · ')
}

/** States the remaining settings that differ from the playground's. Those of only some cells follow these cells' name. */
function describeChanges(
  plan: SweepPlan,
  stated: readonly string[],
  registry: Registry,
  messages: Messages,
): string[] {
  const { cells, across, lines } = plan
  const shown = [across.name, lines?.name, 'roundMs', ...stated]
  // A preset sets every parameter.
  if (shown.includes(PRESET)) return []
  const changes = groups(cells, ({ scenario }) => scenario.protocol).flatMap(([protocol, own]) => {
    const changesOf = changesFromOpening(protocol, registry)
    return own.flatMap((cell) => {
      const timeout = describeTimeout(cell.scenario, registry, messages)
      return changesOf(cell.scenario)
        .filter(({ name }) => !shown.includes(name) && (name !== timeout?.name || timeout.isDerived))
        .map((parameter) => ({
          cell,
          name: parameter.name,
          text: describeField(parameter, cell.scenario, registry, messages),
        }))
    })
  })
  // A value may be one protocol's default and a change for the others. It then holds for all cells.
  const isCommon = ({ name }: { readonly name: string }): boolean =>
    new Set(cells.map(({ scenario }) => scenario.params[name])).size === 1
  const facts = groups(changes, ({ text }) => text).map(([text, alike]) => ({
    text,
    scope: cellsLabel(plan, alike.every(isCommon) ? cells : alike.map(({ cell }) => cell), messages),
  }))
  return groups(facts, ({ scope }) => scope).map(([scope, alike]) => {
    const texts = alike.map(({ text }) => text).join(' · ')
    return scope ? measureIn(messages).valueAt(scope, texts) : texts
  })
}

/** Names some of a plan's cells, by one axis if that is enough. All of them need no name. */
export function cellsLabel(plan: SweepPlan, cells: readonly Cell[], messages: Messages): string {
  if (cells.length === plan.cells.length) return ''
  for (const key of ['line', 'across'] as const) {
    const axis = key === 'line' ? plan.lines : plan.across
    const values = [...new Set(cells.map((cell) => cell[key] ?? ''))]
    if (axis && cells.length === (values.length * plan.cells.length) / axis.values.length)
      return valuesLabel(plan, axis.name, values, messages)
  }
  return cells.map((cell) => cellLabel(plan, cell, messages)).join(' / ')
}

/** States each cell's own timeout, by the axes on which it depends. Says nothing if an axis shows it. */
function describeTimeouts(plan: SweepPlan, messages: Messages): string[] {
  const { across, lines } = plan
  const cells = plan.cells.flatMap((cell) => {
    const timeout = describeTimeout(cell.scenario, { protocols: DECLARATIONS }, messages)
    const isShown = timeout && !timeout.isDerived && [across.name, lines?.name].includes(timeout.name)
    return timeout && !isShown ? [{ ...cell, ...timeout }] : []
  })
  const { is } = messages.compare
  const { valueAt } = measureIn(messages)
  const byLine = groups(cells, ({ line }) => line).flatMap(([line, inLine]) =>
    groups(inLine, ({ label }) => label).map(([label, own]) => {
      const values = groups(own, ({ value }) => value).map(([value, alike]) =>
        alike.length === across.values.length
          ? value
          : valueAt(
              value,
              valuesLabel(
                plan,
                across.name,
                alike.map((cell) => cell.across),
                messages,
              ),
            ),
      )
      return { line: line ?? '', label, text: messages.format.list(values) }
    }),
  )
  return groups(
    byLine,
    ({ label }) => label,
    ({ text }) => text,
  ).flatMap(([label, texts]) =>
    texts.map(([text, alike]) => {
      if (!lines || alike.length === lines.values.length) return is(label, text)
      return is(
        valueAt(
          label,
          valuesLabel(
            plan,
            lines.name,
            alike.map(({ line }) => line),
            messages,
          ),
        ),
        text,
      )
    }),
  )
}

/** Names some values of an axis. Numbers need the axis's title. */
export function valuesLabel(
  plan: SweepPlan,
  name: string,
  values: readonly ParameterValue[],
  messages: Messages,
): string {
  const text = values.map((value) => axisValueLabel(name, value, plan, messages)).join(' / ')
  if (typeof values[0] === 'string') return text
  const unit = isDuration(name) ? '' : unitOf(parameterOf(name), messages)
  // A cell's name stands in brackets itself, so it leaves out a symbol such as "(T_fail)".
  const label = settingLabel(name, messages).replace(/\s*[(（].*[)）]$/, '')
  return `${label} ${text}${unit && `\u00a0${unit}`}`
}

/** Names a cell by its values on the axes that have several. */
export function cellLabel(plan: SweepPlan, cell: Pick<Row, 'line' | 'across'>, messages: Messages): string {
  const { across, lines } = plan
  const label = (name: string, value: ParameterValue): string => valuesLabel(plan, name, [value], messages)
  const line = lines && cell.line !== null ? label(lines.name, cell.line) : ''
  if (line && across.values.length === 1) return line
  return [line, label(across.name, cell.across)].filter(Boolean).join(' · ')
}

/** Formats one value of an axis. A number of ticks is a range of times if the cells' ticks differ in length. */
export function axisValueLabel(
  name: string,
  value: ParameterValue,
  { cells }: Pick<SweepPlan, 'cells'>,
  messages: Messages,
): string {
  if (typeof value === 'number' && isDuration(name)) {
    const times = cells.map(({ scenario }) => plottedValue(name, value, scenario).value)
    return [...new Set([Math.min(...times), Math.max(...times)])]
      .map(messages.format.exactSeconds)
      .join(' – ')
  }
  // A comparison of protocols names its clusters after them.
  const isProtocol = name === CLUSTER && cells.some(({ scenario }) => scenario.protocol === value)
  return formatSettingValue(
    isProtocol ? 'protocol' : name,
    value,
    cells[0]?.scenario.protocol ?? '',
    messages,
  )
}
