/** Fuzzes a user's protocol script: checks the invariants in small clusters with random faults. */
import { teachingTextOf } from '../../code/texts/registry.ts'
import { CRASHED } from '../../core/event.ts'
import { declarationIn } from '../../core/own-protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import { LOCAL_REGISTRY } from '../../fleet/registry.ts'
import { type Parting, partingOf } from '../../trace/questions/parting.ts'
import { createTrace, type Trace } from '../../trace/trace.ts'
import { BrokenLaw, endOf, type FinishedRun, hearAll, insist, type Law, planIn } from '../laws/law.ts'
import { LAWS } from '../laws/registry.ts'
import { drawSchedule, type Schedule } from './draw.ts'
import { type TellingLine, tellingLineOf } from './telling-line.ts'
import { playSchedule, shrink } from './trial.ts'

/** An invariant that some runs violate. */
export interface LawBreach {
  readonly law: string
  /** The number of runs that violate it. */
  readonly runs: number
  /** A minimal violating scenario, and the tick of the violation. */
  readonly scenario: Scenario
  readonly tick: number
  /**
   * Where that run first diverges from the built-in protocol, which is where the bug first shows. Null if it
   * does not.
   */
  readonly parting: Parting | null
  /** The script line that causes the divergence. */
  readonly line: TellingLine | null
}

/** A violation with the fuzz case that found it. */
interface FoundViolation extends LawBreach {
  readonly schedule: Schedule
}

/** The request sent to the worker. */
export interface TryOrder {
  /** Contains the script. */
  readonly scenario: Scenario
  readonly runs: number
  /** Leaves out clock faults, so that the script need not handle a clock that is set back. */
  readonly hasTrueClocks: boolean
}

/** The results after some number of runs. */
export interface TextVerdict {
  readonly runs: number
  readonly broken: readonly LawBreach[]
  readonly isOver: boolean
}

/** A script can crash its node, unlike a built-in protocol. Scheduled crashes do not count. */
const alive: Law = {
  name: 'alive',
  sentence: 'no node crashes',
  check: (run) =>
    hearAll(run, {
      down(tick, node, reason) {
        const isScheduled = run.scenario.actions.some(
          (action) => action.kind === 'crash' && action.node === node,
        )
        insist(reason !== CRASHED || isScheduled, tick, () => `n${node} crashes`)
      },
    }),
}

/** Runs the same case with the built-in protocol instead of the script. */
function runBuiltIn({ scenario: { code: _, ...scenario }, rounds }: Schedule): FinishedRun {
  return playSchedule({ scenario, rounds }, LOCAL_REGISTRY)
}

const same: Law = {
  name: 'same',
  sentence: 'the cluster does the same as by the protocol as it is',
  check({ scenario, rounds, chunks }) {
    // A user-defined protocol has no built-in version to compare with.
    if (scenario.code?.declares) return
    const others = runBuiltIn({ scenario, rounds }).chunks
    const first = chunks.findIndex(({ digest }, round) => {
      const other = others[round]?.digest
      return digest.high !== other?.high || digest.low !== other.low
    })
    insist(first < 0, first * scenario.params.ticksPerRound, () => 'something else happens')
  },
}

export const TEXT_LAWS: readonly Law[] = [alive, ...LAWS, same]

/** Fixed, so that everyone gets the same cases and can discuss them. */
const SEED = 1

/** Generates fuzz case `number`, with every node running the scenario's script. */
function generateCase(about: Scenario, number: number, hasTrueClocks: boolean): Schedule {
  const { protocol, code } = about
  const protocols = [declarationIn(about, LOCAL_REGISTRY)]
  const faults = LOCAL_REGISTRY.faults.filter(({ question }) => !hasTrueClocks || question !== 'clock')
  const { scenario, rounds } = drawSchedule(SEED, number, { ...LOCAL_REGISTRY, protocols, faults })
  // Turn off the features that the listings omit for readability.
  const params = { ...scenario.params, ...teachingTextOf(protocol)?.without }
  return { rounds, scenario: { ...scenario, params, ...(code && { code: { ...code, members: '' } }) } }
}

/** Checks the scenario's script against the invariants and yields the results after each run. */
export function* tryText({ scenario, runs, hasTrueClocks }: TryOrder): Generator<TextVerdict> {
  const broken = new Map<string, FoundViolation>()
  for (let number = 0; number < runs; number++) {
    const schedule = generateCase(scenario, number, hasTrueClocks)
    for (const [law, tick] of findViolations(schedule)) {
      const known = broken.get(law)
      const first = known ?? { law, runs: 0, scenario: schedule.scenario, tick, schedule, ...NO_DIVERGENCE }
      broken.set(law, { ...first, runs: first.runs + 1 })
    }
    yield { runs: number + 1, broken: inOrder(broken), isOver: false }
  }
  for (const [law, found] of broken) {
    const laws = TEXT_LAWS.filter(({ name }) => name === law)
    const minimal = shrink(found.schedule, LOCAL_REGISTRY, laws, law)
    const tick = findViolations(minimal, laws).get(law) ?? found.tick
    broken.set(law, { ...found, scenario: minimal.scenario, tick, ...locateDivergence(minimal) })
  }
  yield { runs, broken: inOrder(broken), isOver: true }
}

/** Sorts the violations, simplest invariant first. */
function inOrder(broken: ReadonlyMap<string, FoundViolation>): readonly LawBreach[] {
  return TEXT_LAWS.flatMap(({ name }) => {
    const found = broken.get(name)
    if (!found) return []
    const { schedule: _, ...known } = found
    return [known]
  })
}

const NO_DIVERGENCE = { parting: null, line: null }

/** Finds where a run diverges from the built-in protocol, and the line responsible. */
function locateDivergence(schedule: Schedule): Pick<LawBreach, 'parting' | 'line'> {
  if (schedule.scenario.code?.declares) return NO_DIVERGENCE
  const run = playSchedule(schedule, LOCAL_REGISTRY)
  const trace = traceOf(run)
  const parting = partingOf(trace, traceOf(runBuiltIn(schedule)), endOf(run))
  return { parting, line: parting && tellingLineOf(schedule.scenario, trace, parting) }
}

function traceOf(run: FinishedRun): Trace {
  const { scenario, protocol, chunks } = run
  const trace = createTrace({
    nodes: scenario.nodes,
    ticksPerRound: scenario.params.ticksPerRound,
    notes: protocol.notes?.length,
    absent: planIn(run).absent,
  })
  for (const chunk of chunks) trace.append(chunk)
  return trace
}

/** Returns the invariants that a case violates, each with the tick of its violation. */
function findViolations(schedule: Schedule, laws = TEXT_LAWS): ReadonlyMap<string, number> {
  const run = playSchedule(schedule, LOCAL_REGISTRY)
  const broken = new Map<string, number>()
  for (const { name, protocols, check } of laws) {
    if (protocols && !protocols.includes(schedule.scenario.protocol)) continue
    try {
      check(run)
    } catch (error) {
      broken.set(name, error instanceof BrokenLaw ? error.tick : 0)
    }
  }
  return broken
}
