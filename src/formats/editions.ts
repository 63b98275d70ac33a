/**
 * The rules edition that a file names. Edition 7 shortened the ticks of the φ presets, so a file that names none
 * has two readings. Such a file gets the shorter ticks, and a warning for each time that has changed.
 */

import { FIXED_TIMEOUTS_EDITION } from '../migrations/default-timeouts.ts'
import { LONG_TICKS_EDITION } from '../migrations/former-defaults.ts'
import { parametersOf, TICKS_PER_ROUND } from '../sim/core/parameters/cluster-parameters.ts'
import type { Parameter, Params } from '../sim/core/parameters/parameter.ts'
import { RULES_EDITION } from '../sim/core/records/digest.ts'
import { type Registry, readAction, readEdition, type Scenario } from '../sim/core/scenario.ts'
import type { RawScenario } from '../sim/core/scenario-variation.ts'
import type { TimeBase } from '../sim/core/time/clock.ts'
import { scenarioDeclaration } from '../sim/core/user-code/custom-protocol.ts'
import { attempt, check, childOf, errorAt, type Field, MAX_WARNINGS } from './field.ts'
import { cleanNumber } from './values.ts'

/** The editions for which a file that names none may have been written. Of its defaults, only the φ presets differ between them. */
export const EARLIER_EDITIONS = [LONG_TICKS_EDITION, FIXED_TIMEOUTS_EDITION]

/** One reading of a scenario. The clean form has the actions in the order of the file. */
export interface TimedScenario {
  readonly clean: RawScenario
  readonly scenario: Scenario
}

/** A value that the two editions read as different times. */
export interface ChangedTime {
  readonly field: Field
  readonly formerMs: number
  readonly currentMs: number
  /** Whether the preset's own value has changed, rather than the meaning of a number. */
  readonly isPresetValue?: boolean
}

/** Reads the `rules` key of a file. */
export function readRules(field: Field): number {
  return check(field, readEdition(cleanNumber(field)))
}

/** Reads a field without adding to its file's warnings. Returns null if it is rejected. */
export function readQuietly<T>(field: Field, read: (field: Field) => T): T | null {
  const result = attempt(() => read({ ...field, source: { ...field.source, warnings: [] } }))
  return result.ok ? result.value : null
}

export function ticksInMs(ticks: number, { roundMs, ticksPerRound }: TimeBase): number {
  return (ticks * roundMs) / ticksPerRound
}

/** Compares the times of the actions and parameters in two readings of the scenario at `field`. */
export function changedTimes(
  field: Field,
  former: TimedScenario,
  current: TimedScenario,
  registry: Registry,
): ChangedTime[] {
  const { params, nodes } = current.scenario
  const { params: formerParams } = former.scenario
  if (Object.keys(params).every((name) => params[name] === formerParams[name])) return []

  const compare = (parent: Field, times: readonly Time[], before: Params, now: Params): ChangedTime[] =>
    times.flatMap(({ name, unit }) => {
      const inMs = (values: Params, timeBase: TimeBase): number =>
        unit === 'ticks' ? ticksInMs(Number(values[name]), timeBase) : Number(values[name])
      const [formerMs, currentMs] = [inMs(before, formerParams), inMs(now, params)]
      // A time that the file writes with a unit has as many ms in both readings, and bare ticks as many ticks.
      const isPresetValue = unit === 'ticks' && before[name] !== now[name]
      return formerMs === currentMs
        ? []
        : [{ field: childOf(parent, name), formerMs, currentMs, isPresetValue }]
    })

  const context = { faults: registry.faults, nodes }
  const formerActions = actionsOf(former)
  const inActions = actionsOf(current).flatMap((action, index) => {
    const [before, now] = [readAction(formerActions[index], context), readAction(action, context)]
    if (!before.ok || !now.ok) return []
    const fields = registry.faults.find(({ kind }) => kind === now.value.kind)?.fields ?? []
    const item = childOf(childOf(field, 'actions'), index)
    return compare(item, [{ name: 'at', unit: 'ticks' }, ...timesAmong(fields)], before.value, now.value)
  })
  const declared = parametersOf(scenarioDeclaration(current.scenario, registry))
  return [...inActions, ...compare(childOf(field, 'params'), timesAmong(declared), formerParams, params)]
}

/** Adds the warnings ahead of any others, because the page shows only the first. The file is read under `current`. */
export function warnOfChangedTimes(changes: readonly ChangedTime[], current = RULES_EDITION): void {
  for (const { field, formerMs, currentMs } of changes) {
    const { warnings } = field.source
    const earlier = warnings.filter(({ code }) => code === 'two-editions')
    if (earlier.length === MAX_WARNINGS) return
    if (earlier.some(({ values }) => values.path === field.path)) continue
    const details = { formerMs, currentMs, former: LONG_TICKS_EDITION, current }
    warnings.splice(earlier.length, 0, errorAt(field, 'two-editions', details))
  }
}

interface Time {
  readonly name: string
  readonly unit: string
}

function timesAmong(parameters: readonly Parameter[]): readonly Time[] {
  return parameters
    .filter((parameter) => parameter.kind === 'number')
    .filter(({ name, unit }) => unit === 'ms' || (unit === 'ticks' && name !== TICKS_PER_ROUND.name))
}

function actionsOf({ clean: { actions } }: TimedScenario): readonly unknown[] {
  return Array.isArray(actions) ? actions : []
}
