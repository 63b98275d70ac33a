/**
 * Describes a comparison run by its differences from the main run. Everything else follows the main
 * run, including later edits, at the same simulated time even if the tick length differs.
 */

import { startingSize } from '../../sim/core/actions/schedule.ts'
import { isSteady, LOSS } from '../../sim/core/actions/steady-loss.ts'
import { ok, type Result } from '../../sim/core/result.ts'
import { recordKey, sameScenario } from '../../sim/core/same-scenario.ts'
import {
  type Action,
  checkSupported,
  isRecord,
  MAXIMUM_ACTIONS,
  type Registry,
  readAction,
  readScenario,
  type Scenario,
  withAction,
  withoutDefaults,
} from '../../sim/core/scenario.ts'
import {
  isVariation,
  type RawScenario,
  rescaleAction,
  type Variation,
  withChanges,
} from '../../sim/core/scenario-variation.ts'
import { type ActionEdit, pruneLateJoiners } from '../commands/edit-actions.ts'
import { subtractActions } from '../equality.ts'

export interface Comparison extends Difference {
  /** Whether an action on one run applies to both. */
  readonly both: boolean
  /** Whether to show only the two pictures, without controls, figures or marks of difference. */
  readonly brief?: true
  /** Whether a brief comparison shows the comparison run second. By default it is the earlier run, and comes first. */
  readonly second?: true
}

const MAX_CHANGES = 100

/** Creates a comparison from a difference, keeping the `both` setting of `before`. */
export function comparisonOf(difference: Difference, before: Comparison | null = null): Comparison {
  return { ...difference, both: before?.both ?? true }
}

/** Reads a comparison from untrusted input, omitting invalid parts. */
export function readComparison(raw: object | null, registry: Registry): Comparison | null {
  if (!isRecord(raw)) return null
  const { changes, without, also, both, brief, second } = raw
  return {
    changes: listOf(changes, MAX_CHANGES)
      .filter(isVariation)
      .map(({ name, value }) => ({ name, value })),
    without: readActions(without, registry),
    also: readActions(also, registry),
    both: both !== false,
    ...(brief === true && { brief }),
    ...(second === true && { second }),
  }
}

function readActions(raw: unknown, { faults, maximumNodes }: Registry): readonly Action[] {
  return listOf(raw, MAXIMUM_ACTIONS).flatMap((item) => {
    const read = readAction(item, { faults, nodes: maximumNodes })
    return read.ok ? [read.value] : []
  })
}

function listOf(raw: unknown, limit: number): readonly unknown[] {
  return Array.isArray(raw) ? raw.slice(0, limit) : []
}

/** An edit of the main run, to be carried over to the comparison run. */
interface Revision {
  readonly before: Scenario
  readonly after: Scenario
  readonly edits: readonly ActionEdit[]
  /** The actions that the edits added, in order. */
  readonly added: readonly Action[]
  /** Whether it is meant for the main run only, even if `both` is set. */
  readonly isAlone?: boolean
}

/**
 * Returns the comparison after an edit of the main run, which also applies to the comparison run if `both` is
 * set.
 */
export function afterRevision(
  comparison: Comparison,
  { before, after, edits, added, isAlone }: Revision,
  registry: Registry,
): Comparison {
  const second = comparisonScenario(before, comparison, registry)
  if (!second.ok) return comparison
  const there = (action: Action | null): Action | null =>
    action && translateAction(action, before, second.value, registry)
  let done = second.value.actions
  const additions = [...added]
  for (const { old, next } of comparison.both && !isAlone ? edits : []) {
    const put = next === null ? null : there(additions.shift() ?? null)
    const at = old === null ? -1 : indexOfAction(done, there(old))
    // An action that the comparison run omits stays omitted when it is edited.
    if (old !== null && at < 0) continue
    done = [...done.filter((_, i) => i !== at), ...(put ? [put] : [])]
  }
  return withOwnActions(comparison, after, { ...second.value, actions: done }, registry)
}

/** Returns the comparison that gives the comparison run the actions of `second`. */
export function withOwnActions(
  comparison: Comparison,
  scenario: Scenario,
  second: Scenario,
  registry: Registry,
): Comparison {
  const { changes } = comparison
  if (!changes.some(({ name }) => name === LOSS.name))
    return { ...comparison, ...diffActions(scenario, second, second.actions, registry) }
  // That change replaces the steady loss. Listing its action as well would apply the loss twice.
  const bare = comparisonScenario({ ...scenario, actions: [] }, { ...NO_DIFFERENCE, changes }, registry)
  const faults = { ...scenario, actions: scenario.actions.filter((action) => !isSteady(action)) }
  const done = subtractActions(second.actions, bare.ok ? bare.value.actions : [])
  return { ...comparison, ...diffActions(faults, second, done, registry) }
}

/** Returns the index of an equal action, or −1. */
export function indexOfAction(actions: readonly Action[], wanted: Action | null): number {
  return wanted === null ? -1 : actions.findIndex((action) => recordKey(action) === recordKey(wanted))
}

export interface Difference {
  /** Applied in order. */
  readonly changes: readonly Variation[]
  /** The main run's actions that the comparison run omits. */
  readonly without: readonly Action[]
  /** The comparison run's own actions, in its own ticks. */
  readonly also: readonly Action[]
}

export const NO_DIFFERENCE: Difference = { changes: [], without: [], also: [] }

/** The name of a change that applies one of the protocol's presets. */
export const PRESET = 'preset'

/** The simulated length of a tick. Two runs' ticks are comparable only if this is equal. */
export function msPerTick({ params }: Pick<Scenario, 'params'>): number {
  return params.roundMs / params.ticksPerRound
}

/** Builds the comparison run's scenario. Actions on nodes that it lacks are dropped. */
export function comparisonScenario(
  scenario: Scenario,
  { changes, without, also }: Difference,
  registry: Registry,
): Result<Scenario> {
  const kept = subtractActions(scenario.actions, without)
  const compact = withoutDefaults(
    pruneLateJoiners(scenario, { ...scenario, actions: kept }, registry.faults),
    registry,
  ) as RawScenario
  // Another protocol or preset gets the default timeout for the starting size, so that adding a node changes nothing.
  const written = withChanges(
    { ...compact, nodes: startingSize(scenario, registry.faults) },
    changes,
    registry,
  )
  if (!written.ok) return written
  const start = readScenario({ ...written.value, actions: [] }, registry)
  if (!start.ok) return start
  const isResized = changes.some(({ name }) => name === 'nodes')
  const bare = isResized ? start : readScenario({ ...start.value, nodes: compact.nodes }, registry)
  if (!bare.ok) return bare
  const actions = (written.value.actions ?? []) as readonly unknown[]
  const moved = actions.flatMap((raw) => translateAction(raw, scenario, bare.value, registry) ?? [])
  return ok(
    [...moved, ...also].reduce((second, action) => withActionIfValid(second, action, registry), bare.value),
  )
}

/** Returns the main run's actions that the comparison run's settings rule out, whether or not it also omits them. */
export function unsharedActions(
  scenario: Scenario,
  { changes }: Difference,
  registry: Registry,
): readonly Action[] {
  const second = comparisonScenario(scenario, { ...NO_DIFFERENCE, changes }, registry)
  if (!second.ok) return []
  const shared = new Set(second.value.actions.map(recordKey))
  return scenario.actions.filter((action) => {
    const there = translateAction(action, scenario, second.value, registry)
    // Steady loss is compared as a setting.
    return !isSteady(action) && !(there && shared.has(recordKey(there)))
  })
}

/** Converts an action to the same time in another scenario. Returns null if it does not apply there. */
export function translateAction(
  raw: unknown,
  from: Scenario,
  to: Scenario,
  { faults, maximumNodes }: Registry,
): Action | null {
  const read = readAction(raw, { faults, nodes: maximumNodes })
  const fault = read.ok && faults.find(({ kind }) => kind === read.value.kind)
  if (!read.ok || !fault) return null
  const scale = msPerTick(from) / msPerTick(to)
  // With another tick length, the two runs have no messages in common.
  const isThere = scale === 1 || fault.targetKind !== 'message'
  return isThere ? rescaleAction(read.value, fault, scale) : null
}

/** Adds an action if it is valid for the scenario. The action may add a node. */
function withActionIfValid(scenario: Scenario, action: Action, registry: Registry): Scenario {
  const { faults, maximumNodes } = registry
  const read = readAction(action, { faults, nodes: scenario.nodes, maxNodes: maximumNodes })
  if (!read.ok) return scenario
  const next = withAction(scenario, read.value)
  return checkSupported(next, registry).ok ? next : scenario
}

/** Returns the difference that turns `scenario` into `second`, omitting values that follow from others. */
export function differenceOf(scenario: Scenario, second: Scenario, registry: Registry): Difference {
  const { protocol, seed, nodes, params } = second
  const actionDiff = diffActions(scenario, second, second.actions, registry)
  let found: Difference = { changes: [], ...actionDiff }
  const settings = Object.entries({ protocol, seed, nodes, ...params })
  // A timeout's default follows settings that come after it, so it is checked again once they have changed.
  for (const [name, value] of [...settings, ...settings]) {
    const near = comparisonScenario(scenario, found, registry)
    const now = near.ok && { ...near.value, ...near.value.params }[name]
    const isListed = found.changes.some((change) => change.name === name)
    if (now !== value && !isListed) found = { ...found, changes: [...found.changes, { name, value }] }
  }
  const made = comparisonScenario(scenario, found, registry)
  if (made.ok && sameScenario(made.value, second)) return found
  // If that does not reproduce the comparison run, as when actions are in another order, list everything.
  const all = settings.map(([name, value]) => ({ name, value }))
  return { changes: all, without: scenario.actions, also: second.actions }
}

/** Returns the actions that only one of the runs has, given the comparison run's actions `done`. */
function diffActions(
  scenario: Scenario,
  second: Scenario,
  done: readonly Action[],
  registry: Registry,
): Pick<Difference, 'without' | 'also'> {
  const pairs = scenario.actions.flatMap((action) => {
    const there = translateAction(action, scenario, second, registry)
    return there ? [{ action, there }] : []
  })
  const missing = subtractActions(
    pairs.map(({ there }) => there),
    done,
  )
  return {
    without: pairs.filter(({ there }) => missing.includes(there)).map(({ action }) => action),
    also: subtractActions(
      done,
      pairs.map(({ there }) => there),
    ),
  }
}
