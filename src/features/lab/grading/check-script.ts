/**
 * Fuzzes an edited listing: checks the invariants in small clusters with random faults, and finds the
 * line behind each violation.
 */

import {
  type FuzzCase,
  generateFuzzCase,
  NO_STORM,
  runFuzzCase,
  shrink,
} from '../../../analysis/fuzz/fuzz-case.ts'
import { parametersOf } from '../../../sim/core/parameters/cluster-parameters.ts'
import { LATER_PARAMETERS } from '../../../sim/core/parameters/later-parameters.ts'
import type { Parameter } from '../../../sim/core/parameters/parameter.ts'
import { CRASHED } from '../../../sim/core/records/event.ts'
import { readScenario, type Scenario } from '../../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../../sim/core/user-code/custom-protocol.ts'
import { readStorm } from '../../../sim/core/user-code/message-storm.ts'
import { LOCAL_REGISTRY } from '../../../sim/engine/registry.ts'
import { followRun } from '../../../sim/engine/traced/call-replay.ts'
import {
  assertAt,
  endTickOf,
  type FinishedRun,
  faultScheduleOf,
  type Invariant,
  InvariantViolation,
  visitEvents,
} from '../../../sim/invariants/invariant.ts'
import { INVARIANTS } from '../../../sim/invariants/registry.ts'
import { protocolListingOf } from '../../../sim/script/listings/registry.ts'
import { firstDifference, sameVariables } from '../../../sim/script/replay-call.ts'
import { findTraceDivergence, type TraceDivergence } from '../../../sim/trace/queries/divergence.ts'
import { type CallStep, callBefore, lastCall } from '../../../sim/trace/queries/handler-calls.ts'
import { createTrace, type Trace } from '../../../sim/trace/trace.ts'
import { type Difference, differencesAt } from './differences.ts'

/** An invariant that some runs violate. */
interface ScriptViolation {
  readonly invariant: string
  /** The number of runs that violate it. */
  readonly runs: number
  /** The smallest violating scenario that was found, and the tick of the violation. */
  readonly scenario: Scenario
  readonly tick: number
  /**
   * Where that run first diverges from the built-in protocol, which is where the bug first shows. Null if it
   * does not.
   */
  readonly divergence: TraceDivergence | null
  /** The script line that causes the divergence. */
  readonly line: DivergentLine | null
  /** The expected and the actual values at the divergence. */
  readonly differences: readonly Difference[]
}

/** A fuzz case that violates an invariant at `tick`. */
interface FailingCase extends FuzzCase {
  readonly tick: number
}

/** The request sent to the worker. */
interface ScriptCheckRequest {
  /** Contains the script. */
  readonly scenario: Scenario
  readonly runs: number
}

/** The results after some number of runs. */
export interface ScriptCheckResult {
  readonly runs: number
  readonly broken: readonly ScriptViolation[]
  readonly isOver: boolean
}

/** A script can crash its node, unlike a built-in protocol. Scheduled crashes do not count. */
const alive: Invariant = {
  name: 'alive',
  sentence: 'no node crashes',
  check: (run) =>
    visitEvents(run, {
      down(tick, node, reason) {
        const isScheduled = run.scenario.actions.some(
          (action) => action.kind === 'crash' && action.node === node,
        )
        assertAt(reason !== CRASHED || isScheduled, tick, () => `n${node} crashes`)
      },
    }),
}

/** Runs the same case with the built-in protocol instead of the script. */
function runBuiltIn({ scenario: { code: _, ...scenario }, rounds }: FuzzCase): FinishedRun {
  return runFuzzCase({ scenario, rounds }, LOCAL_REGISTRY)
}

const same: Invariant = {
  name: 'same',
  sentence: 'the cluster behaves as it does with the built-in protocol',
  check({ scenario, rounds, chunks }) {
    const others = runBuiltIn({ scenario, rounds }).chunks
    const first = chunks.findIndex(({ digest }, round) => {
      const other = others[round]?.digest
      return digest.high !== other?.high || digest.low !== other.low
    })
    assertAt(
      first < 0,
      first * scenario.params.ticksPerRound,
      () => 'the run diverges from the built-in protocol',
    )
  },
}

/** The engine stops a run that violates this, so a finished run leaves nothing to check. */
const noStorm: Invariant = {
  name: NO_STORM,
  sentence: 'messages do not multiply without end',
  check: () => undefined,
}

export const SCRIPT_INVARIANTS: readonly Invariant[] = [noStorm, alive, ...INVARIANTS, same]

/** Fixed, so that everyone gets the same cases and can discuss them. */
const SEED = 1

/**
 * Leaves out two settings that a script need not handle: relay, and a single seed node, which starts with nobody to
 * call. A failure under those would hide the mistake that the student is looking for.
 */
function withUsualValues(parameter: Parameter): Parameter {
  if (parameter.kind === 'choice')
    return { ...parameter, choices: parameter.choices.filter((choice) => choice !== 'relay') }
  return parameter.kind === 'number' && parameter.name === 'seeds' ? { ...parameter, minimum: 2 } : parameter
}

/** Generates fuzz case `number`, with every node running the scenario's script. */
function generateCase(about: Scenario, number: number): FuzzCase {
  const { protocol, code } = about
  const declaration = scenarioDeclaration(about, LOCAL_REGISTRY)
  // A script need not know the later parameters, so they keep the values that its own scenario has.
  const parameters = declaration.parameters.filter(({ name }) => !LATER_PARAMETERS.has(name))
  const protocols = [{ ...declaration, parameters: parametersOf({ parameters }).map(withUsualValues) }]
  const { scenario, rounds } = generateFuzzCase(SEED, number, { ...LOCAL_REGISTRY, protocols })
  // Relay is never drawn, so a script is checked with it only if its own scenario relays.
  const relay = about.params.spread === 'relay' && { spread: 'relay' }
  // Turn off the features that the listings omit for readability.
  const params = { ...about.params, ...scenario.params, ...relay, ...protocolListingOf(protocol)?.without }
  return { rounds, scenario: { ...scenario, params, ...(code && { code: { ...code, members: '' } }) } }
}

/** Checks the scenario's script against the invariants and yields the results after each run. */
export function* checkScriptInvariants({ scenario, runs }: ScriptCheckRequest): Generator<ScriptCheckResult> {
  const failing = new Map<string, FailingCase[]>()
  /** The simplest invariant comes first. A storm is reported alone. */
  const report = (exampleOf: (cases: readonly FailingCase[], invariant: Invariant) => Example) =>
    (failing.has(NO_STORM) ? [noStorm] : SCRIPT_INVARIANTS).flatMap((invariant) => {
      const cases = failing.get(invariant.name)
      return cases ? [{ invariant: invariant.name, runs: cases.length, ...exampleOf(cases, invariant) }] : []
    })
  let done = 0
  // A storm is slow to run, so the first one ends the check.
  while (done < runs && !failing.has(NO_STORM)) {
    const schedule = generateCase(scenario, done++)
    for (const [invariant, tick] of findViolations(schedule))
      failing.set(invariant, [...(failing.get(invariant) ?? []), { ...schedule, tick }])
    yield { runs: done, broken: report(([first]) => unexplained(first as FailingCase)), isOver: false }
  }
  yield { runs: done, broken: report(smallestExample), isOver: true }
}

type Example = Omit<ScriptViolation, 'invariant' | 'runs'>

function unexplained({ scenario, tick }: FailingCase): Example {
  return { scenario, tick, divergence: null, line: null, differences: [] }
}

/** Shrinking takes many runs, so only this many cases are tried. */
const MAX_SHRUNK = 5

/** Shrinks the smallest failing cases until one has values to show: a run may differ only in a node's timers. */
function smallestExample(cases: readonly FailingCase[], invariant: Invariant): Example {
  if (invariant === noStorm) return stormExample(cases[0] as FailingCase)
  const roundOf = ({ scenario, tick }: FailingCase): number => tick / scenario.params.ticksPerRound
  const bySize = cases.toSorted((a, b) => a.scenario.nodes - b.scenario.nodes || roundOf(a) - roundOf(b))
  let smallest: Example | undefined
  for (const failing of bySize.slice(0, MAX_SHRUNK)) {
    const example = explain(minimise(failing, invariant))
    if (example.differences.length > 0) return example
    smallest ??= example
  }
  return smallest as Example
}

/** Each storm takes seconds, so the only smaller case that is tried is the one without faults. */
function stormExample(failing: FailingCase): Example {
  const faultless = { ...failing, scenario: { ...failing.scenario, actions: [] } }
  const stormTick = findViolations(faultless, []).get(NO_STORM)
  const { scenario, tick } = stormTick === undefined ? failing : { ...faultless, tick: stormTick }
  return explain({ scenario, tick, rounds: tick / scenario.params.ticksPerRound })
}

/** Removes the faults, and then the nodes, that the violation does not need. */
function minimise(failing: FailingCase, invariant: Invariant): FailingCase {
  const { scenario, rounds } = shrink(failing, LOCAL_REGISTRY, [invariant], invariant.name)
  for (let nodes = 2; nodes <= scenario.nodes; nodes++) {
    // A fault may name a node that the smaller cluster lacks.
    const read = readScenario({ ...scenario, nodes }, LOCAL_REGISTRY)
    const tick = read.ok
      ? findViolations({ scenario: read.value, rounds }, [invariant]).get(invariant.name)
      : undefined
    if (read.ok && tick !== undefined) return { scenario: read.value, rounds, tick }
  }
  return failing
}

/** Finds where a run diverges from the built-in protocol, the values that differ, and the line responsible. */
function explain(failing: FailingCase): Example {
  const { scenario, tick } = failing
  const run = runFuzzCase(failing, LOCAL_REGISTRY)
  const [trace, expected] = [traceOf(run), traceOf(runBuiltIn(failing))]
  const divergence = findTraceDivergence(trace, expected, endTickOf(run))
  if (divergence === null) return unexplained(failing)
  const node = (divergence.first ?? divergence.second)?.node ?? 0
  return {
    scenario,
    tick,
    divergence,
    line: findDivergentLine(scenario, trace, divergence),
    differences: differencesAt(expected, trace, divergence.tick, node),
  }
}

function runUnlessStorm(fuzzCase: FuzzCase): FinishedRun | { readonly stormTick: number } {
  try {
    return runFuzzCase(fuzzCase, LOCAL_REGISTRY)
  } catch (error) {
    const storm = readStorm(error)
    if (storm === null) throw error
    return { stormTick: storm.values.tick }
  }
}

function traceOf(run: FinishedRun): Trace {
  const { scenario, protocol, chunks } = run
  const trace = createTrace({
    nodes: scenario.nodes,
    ticksPerRound: scenario.params.ticksPerRound,
    notes: protocol.notes?.length,
    absent: faultScheduleOf(run).absent,
  })
  for (const chunk of chunks) trace.append(chunk)
  return trace
}

/** Returns the invariants that a case violates, each with the tick of its violation. */
function findViolations(schedule: FuzzCase, invariants = SCRIPT_INVARIANTS): ReadonlyMap<string, number> {
  const run = runUnlessStorm(schedule)
  if ('stormTick' in run) return new Map([[NO_STORM, run.stormTick]])
  const broken = new Map<string, number>()
  for (const { name, protocols, check } of invariants) {
    if (protocols && !protocols.includes(schedule.scenario.protocol)) continue
    try {
      check(run)
    } catch (error) {
      broken.set(name, error instanceof InvariantViolation ? error.tick : 0)
    }
  }
  return broken
}

/** The script line at which a bug shows, and the node that runs it. */
interface DivergentLine extends CallStep {
  readonly node: number
}

/**
 * Violating runs are usually short. In a long one, only this many calls before the divergence are searched.
 */
const MAX_CALLS = 200

/**
 * Returns the line at which a script first differs from the built-in listing before their runs diverge, or
 * null.
 */
function findDivergentLine(
  scenario: Scenario,
  trace: Trace,
  divergence: TraceDivergence,
): DivergentLine | null {
  const listing = protocolListingOf(scenario.protocol)
  const node = (divergence.first ?? divergence.second)?.node
  if (!scenario.code || !listing || node === undefined) return null
  const { code, ...builtIn } = scenario
  const run = followRun(scenario, code.text, LOCAL_REGISTRY)
  const referenceRun = followRun(builtIn, listing.text, LOCAL_REGISTRY)
  let found: DivergentLine | null = null
  let call = lastCall(trace, divergence.tick + 1, node)
  for (let calls = 0; call !== null && calls < MAX_CALLS; calls++) {
    const [steps, referenceSteps] = [run.follow(call)?.steps, referenceRun.follow(call)?.steps]
    // A call that only one run reaches is the result of an earlier difference.
    if (steps?.[0] && referenceSteps?.[0]) {
      const step = firstDifference({ text: code.text, steps }, { text: listing.text, steps: referenceSteps })
      if (step !== null) found = { node, position: call.position, step }
      // The node's state may have differed before that became visible, so go back until it matches.
      if (found && sameVariables(steps[0].globals, referenceSteps[0].globals)) break
    }
    call = callBefore(trace, call, node)
  }
  return found
}

/** The worker sends each interim `ScriptCheckResult` as an event. */
export type ScriptCheckCalls = { check(request: ScriptCheckRequest): void }
