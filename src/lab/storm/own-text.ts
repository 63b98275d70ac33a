/** What somebody has made of a protocol, held to the laws in small clusters with random faults. */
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

/** A law that some runs break. */
export interface LawBreach {
  readonly law: string
  /** How many of the runs break it. */
  readonly runs: number
  /** One that does, with as few faults as it takes, and since when. */
  readonly scenario: Scenario
  readonly tick: number
  /** Where it parts from the same run by the protocol as it is: there the mistake shows first. Null where there is none. */
  readonly parting: Parting | null
  /** The line that does it. */
  readonly line: TellingLine | null
}

/** The same, with the schedule in which it was found. */
interface Found extends LawBreach {
  readonly schedule: Schedule
}

/** What a thread is given. */
export interface TryOrder {
  /** It carries the text. */
  readonly scenario: Scenario
  readonly runs: number
  /** Whether no clock is ever wrong: then a text need not think of one that is set back. */
  readonly hasTrueClocks: boolean
}

/** What is known of a text after some runs. */
export interface TextVerdict {
  readonly runs: number
  readonly broken: readonly LawBreach[]
  readonly isOver: boolean
}

/** A text can end its node, which no protocol of ours does; what a schedule says is nobody's mistake. */
const alive: Law = {
  name: 'alive',
  sentence: 'no node crashes',
  check: (played) =>
    hearAll(played, {
      down(tick, node, reason) {
        const isMeant = played.scenario.actions.some(
          (action) => action.kind === 'crash' && action.node === node,
        )
        insist(reason !== CRASHED || isMeant, tick, () => `n${node} crashes`)
      },
    }),
}

/** The same without the text. */
function playAsItIs({ scenario: { code: _, ...scenario }, rounds }: Schedule): FinishedRun {
  return playSchedule({ scenario, rounds }, LOCAL_REGISTRY)
}

const same: Law = {
  name: 'same',
  sentence: 'the cluster does the same as by the protocol as it is',
  check({ scenario, rounds, chunks }) {
    // One's own protocol is as the text has it.
    if (scenario.code?.declares) return
    const others = playAsItIs({ scenario, rounds }).chunks
    const first = chunks.findIndex(({ digest }, round) => {
      const other = others[round]?.digest
      return digest.high !== other?.high || digest.low !== other.low
    })
    insist(first < 0, first * scenario.params.ticksPerRound, () => 'something else happens')
  },
}

export const TEXT_LAWS: readonly Law[] = [alive, ...LAWS, same]

/** The schedules are the same for everybody, so that two can talk about what they see. */
const SEED = 1

/** The schedule of a number, in which all nodes live by the text of a scenario. */
function drawForText(about: Scenario, number: number, hasTrueClocks: boolean): Schedule {
  const { protocol, code } = about
  const protocols = [declarationIn(about, LOCAL_REGISTRY)]
  const faults = LOCAL_REGISTRY.faults.filter(({ question }) => !hasTrueClocks || question !== 'clock')
  const { scenario, rounds } = drawSchedule(SEED, number, { ...LOCAL_REGISTRY, protocols, faults })
  // What the texts leave out, to be readable, is nobody's mistake.
  const params = { ...scenario.params, ...teachingTextOf(protocol)?.without }
  return { rounds, scenario: { ...scenario, params, ...(code && { code: { ...code, members: '' } }) } }
}

/** Holds the text of a scenario to the laws, run after run, and says after each what is known. */
export function* tryText({ scenario, runs, hasTrueClocks }: TryOrder): Generator<TextVerdict> {
  const broken = new Map<string, Found>()
  for (let number = 0; number < runs; number++) {
    const schedule = drawForText(scenario, number, hasTrueClocks)
    for (const [law, tick] of lawsBroken(schedule)) {
      const known = broken.get(law)
      const first = known ?? { law, runs: 0, scenario: schedule.scenario, tick, schedule, ...NO_PARTING }
      broken.set(law, { ...first, runs: first.runs + 1 })
    }
    yield { runs: number + 1, broken: inOrder(broken), isOver: false }
  }
  for (const [law, found] of broken) {
    const laws = TEXT_LAWS.filter(({ name }) => name === law)
    const least = shrink(found.schedule, LOCAL_REGISTRY, laws, law)
    const tick = lawsBroken(least, laws).get(law) ?? found.tick
    broken.set(law, { ...found, scenario: least.scenario, tick, ...partingIn(least) })
  }
  yield { runs, broken: inOrder(broken), isOver: true }
}

/** The plainest first. */
function inOrder(broken: ReadonlyMap<string, Found>): readonly LawBreach[] {
  return TEXT_LAWS.flatMap(({ name }) => {
    const found = broken.get(name)
    if (!found) return []
    const { schedule: _, ...known } = found
    return [known]
  })
}

const NO_PARTING = { parting: null, line: null }

/** Where a run parts from the same by the protocol as it is, and by which line. */
function partingIn(schedule: Schedule): Pick<LawBreach, 'parting' | 'line'> {
  if (schedule.scenario.code?.declares) return NO_PARTING
  const played = playSchedule(schedule, LOCAL_REGISTRY)
  const trace = traceOf(played)
  const parting = partingOf(trace, traceOf(playAsItIs(schedule)), endOf(played))
  return { parting, line: parting && tellingLineOf(schedule.scenario, trace, parting) }
}

function traceOf(played: FinishedRun): Trace {
  const { scenario, protocol, chunks } = played
  const trace = createTrace({
    nodes: scenario.nodes,
    ticksPerRound: scenario.params.ticksPerRound,
    notes: protocol.notes?.length,
    absent: planIn(played).absent,
  })
  for (const chunk of chunks) trace.append(chunk)
  return trace
}

/** The laws that a schedule breaks, each with the tick since which it does. */
function lawsBroken(schedule: Schedule, laws = TEXT_LAWS): ReadonlyMap<string, number> {
  const played = playSchedule(schedule, LOCAL_REGISTRY)
  const broken = new Map<string, number>()
  for (const { name, protocols, check } of laws) {
    if (protocols && !protocols.includes(schedule.scenario.protocol)) continue
    try {
      check(played)
    } catch (error) {
      broken.set(name, error instanceof BrokenLaw ? error.tick : 0)
    }
  }
  return broken
}
