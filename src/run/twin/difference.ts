/**
 * What is different in the twin of a run. Only that is named: all else is as in the run, whatever is done to that later, and
 * at the same time, also where a tick is of another length.
 */
import { inTicks, type Variation, type Written, withPreset, withValue } from '../../core/change.ts'
import { bad, good, type Result } from '../../core/problem.ts'
import {
  type Action,
  leanScenario,
  type Registry,
  readAction,
  readScenario,
  type Scenario,
  withAction,
} from '../../core/scenario.ts'
import { withoutUnborn } from '../edit.ts'
import { leftOver, sameScenario } from '../same.ts'

export interface Difference {
  /** Made one after the other. */
  readonly changes: readonly Variation[]
  /** What is done to the run and not to its twin. */
  readonly without: readonly Action[]
  /** What is done to the twin alone, in its own ticks. */
  readonly also: readonly Action[]
}

export const NO_DIFFERENCE: Difference = { changes: [], without: [], also: [] }

/** What a change is called that takes all parameters from one of the protocol's presets. */
export const PRESET = 'preset'

/** How long a tick is in the cluster. Only with ticks of one length is the same tick the same time. */
export function msPerTick({ params }: Pick<Scenario, 'params'>): number {
  return params.roundMs / params.ticksPerRound
}

/** The scenario of the twin. What is done to nodes that it does not have is not done in it. */
export function twinOf(
  scenario: Scenario,
  { changes, without, also }: Difference,
  registry: Registry,
): Result<Scenario> {
  const kept = leftOver(scenario.actions, without)
  const lean = leanScenario(
    withoutUnborn(scenario, { ...scenario, actions: kept }, registry.faults),
    registry,
  ) as Written
  let written = lean
  for (const { name, value } of changes) {
    const changed = name === PRESET ? withPreset(written, value, registry) : withValue(written, name, value)
    if (changed === null) return bad('not-a-choice', { name, choices: String(value) })
    written = changed
  }
  const bare = readScenario({ ...written, actions: [] }, registry)
  if (!bare.ok) return bare
  const actions = (written.actions ?? []) as readonly unknown[]
  const moved = actions.flatMap((raw) => translated(raw, scenario, bare.value, registry) ?? [])
  return good([...moved, ...also].reduce((twin, action) => withThere(twin, action, registry), bare.value))
}

/** The same action at the same time in the twin; null where it has no place there. */
export function translated(
  raw: unknown,
  from: Scenario,
  to: Scenario,
  { faults, maximumNodes }: Registry,
): Action | null {
  const read = readAction(raw, { faults, nodes: maximumNodes })
  const fault = read.ok && faults.find(({ kind }) => kind === read.value.kind)
  if (!read.ok || !fault) return null
  const scale = msPerTick(from) / msPerTick(to)
  // With ticks of another length a message of the one run is none of the other's.
  const isThere = scale === 1 || fault.strikes !== 'message'
  return isThere ? inTicks(read.value, fault, scale) : null
}

/** The scenario with one more action, if it has a place for it; the action may bring the next node. */
function withThere(scenario: Scenario, action: Action, { faults, maximumNodes }: Registry): Scenario {
  const read = readAction(action, { faults, nodes: scenario.nodes, mostNodes: maximumNodes })
  return read.ok ? withAction(scenario, read.value) : scenario
}

/** What is different in a scenario, so that it is the twin of another. What follows from something else is not named. */
export function differenceOf(scenario: Scenario, twin: Scenario, registry: Registry): Difference {
  const { protocol, seed, nodes, params } = twin
  const deeds = actionsApart(scenario, twin, twin.actions, registry)
  let found: Difference = { changes: [], ...deeds }
  for (const [name, value] of Object.entries({ protocol, seed, nodes, ...params })) {
    const near = twinOf(scenario, found, registry)
    const now = near.ok && { ...near.value, ...near.value.params }[name]
    if (now !== value) found = { ...found, changes: [...found.changes, { name, value }] }
  }
  const made = twinOf(scenario, found, registry)
  if (made.ok && sameScenario(made.value, twin)) return found
  // What comes in another order has to be said in full.
  const all = Object.entries({ protocol, seed, nodes, ...params }).map(([name, value]) => ({ name, value }))
  return { changes: all, without: scenario.actions, also: twin.actions }
}

/** What is done to the one and not to the other, when these things are done to the twin. */
export function actionsApart(
  scenario: Scenario,
  twin: Scenario,
  done: readonly Action[],
  registry: Registry,
): Pick<Difference, 'without' | 'also'> {
  const pairs = scenario.actions.flatMap((action) => {
    const there = translated(action, scenario, twin, registry)
    return there ? [{ action, there }] : []
  })
  const missing = leftOver(
    pairs.map(({ there }) => there),
    done,
  )
  return {
    without: pairs.filter(({ there }) => missing.includes(there)).map(({ action }) => action),
    also: leftOver(
      done,
      pairs.map(({ there }) => there),
    ),
  }
}
