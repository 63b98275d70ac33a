import { type RawScenario, rescaleAction, type Variation, withPreset, withValue } from '../../core/change.ts'
import { err, ok, type Result } from '../../core/problem.ts'
import {
  type Action,
  type Registry,
  readAction,
  readScenario,
  type Scenario,
  withAction,
  withoutDefaults,
} from '../../core/scenario.ts'
import { pruneLateJoiners } from '../edit.ts'
import { sameScenario, subtractActions } from '../same.ts'

export interface Difference {
  /** Applied in order. */
  readonly changes: readonly Variation[]
  /** The main run's actions that the twin omits. */
  readonly without: readonly Action[]
  /** The twin's own actions, in its own ticks. */
  readonly also: readonly Action[]
}

export const NO_DIFFERENCE: Difference = { changes: [], without: [], also: [] }

/** The name of a change that applies one of the protocol's presets. */
export const PRESET = 'preset'

/** The simulated length of a tick. Two runs' ticks are comparable only if this is equal. */
export function msPerTick({ params }: Pick<Scenario, 'params'>): number {
  return params.roundMs / params.ticksPerRound
}

/** Builds the twin's scenario. Actions on nodes that it lacks are dropped. */
export function twinOf(
  scenario: Scenario,
  { changes, without, also }: Difference,
  registry: Registry,
): Result<Scenario> {
  const kept = subtractActions(scenario.actions, without)
  const compact = withoutDefaults(
    pruneLateJoiners(scenario, { ...scenario, actions: kept }, registry.faults),
    registry,
  ) as RawScenario
  let written = compact
  for (const { name, value } of changes) {
    const changed = name === PRESET ? withPreset(written, value, registry) : withValue(written, name, value)
    if (changed === null) return err('not-a-choice', { name, choices: String(value) })
    written = changed
  }
  const bare = readScenario({ ...written, actions: [] }, registry)
  if (!bare.ok) return bare
  const actions = (written.actions ?? []) as readonly unknown[]
  const moved = actions.flatMap((raw) => translateAction(raw, scenario, bare.value, registry) ?? [])
  return ok(
    [...moved, ...also].reduce((twin, action) => withActionIfValid(twin, action, registry), bare.value),
  )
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
  const isThere = scale === 1 || fault.strikes !== 'message'
  return isThere ? rescaleAction(read.value, fault, scale) : null
}

/** Adds an action if it is valid for the scenario. The action may add a node. */
function withActionIfValid(scenario: Scenario, action: Action, { faults, maximumNodes }: Registry): Scenario {
  const read = readAction(action, { faults, nodes: scenario.nodes, maxNodes: maximumNodes })
  return read.ok ? withAction(scenario, read.value) : scenario
}

/** Returns the difference that turns `scenario` into `twin`, omitting values that follow from others. */
export function differenceOf(scenario: Scenario, twin: Scenario, registry: Registry): Difference {
  const { protocol, seed, nodes, params } = twin
  const actionDiff = diffActions(scenario, twin, twin.actions, registry)
  let found: Difference = { changes: [], ...actionDiff }
  for (const [name, value] of Object.entries({ protocol, seed, nodes, ...params })) {
    const near = twinOf(scenario, found, registry)
    const now = near.ok && { ...near.value, ...near.value.params }[name]
    if (now !== value) found = { ...found, changes: [...found.changes, { name, value }] }
  }
  const made = twinOf(scenario, found, registry)
  if (made.ok && sameScenario(made.value, twin)) return found
  // If that does not reproduce the twin, as when actions are in another order, list everything.
  const all = Object.entries({ protocol, seed, nodes, ...params }).map(([name, value]) => ({ name, value }))
  return { changes: all, without: scenario.actions, also: twin.actions }
}

/** Returns the actions that only one of the runs has, given the twin's actions `done`. */
export function diffActions(
  scenario: Scenario,
  twin: Scenario,
  done: readonly Action[],
  registry: Registry,
): Pick<Difference, 'without' | 'also'> {
  const pairs = scenario.actions.flatMap((action) => {
    const there = translateAction(action, scenario, twin, registry)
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
