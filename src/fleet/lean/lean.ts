/**
 * The fleet for whoever asks what becomes of a cluster, and not how: it writes no trace and waits for no thread, so it goes
 * from one tick at which something happens straight to the next. What it comes to is what the other fleets come to.
 */
import type { ProcessChange } from '../../core/fault.ts'
import { type Incident, incidentsOf } from '../../core/incident.ts'
import { planOf } from '../../core/plan.ts'
import { findProtocol, type Message } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { NodeRange } from '../../core/shards.ts'
import type { Span } from '../../core/span.ts'
import type { Checkpoint } from '../checkpoint.ts'
import { type Coming, createComing } from '../conductor/coming.ts'
import type { NodeRecord } from '../node/node-record.ts'
import type { FleetRegistry } from '../registry.ts'
import { createFlights } from './flights.ts'
import { createLeanHost } from './lean-host.ts'
import { createLeanRoster, type LeanReader } from './lean-roster.ts'

export interface LeanFleet {
  /** Settles all ticks before `tick`. */
  run(tick: number): void
  /** By node; null where it is down. */
  readonly hosts: readonly (LeanReader | null)[]
  /** What messages carry that nobody has read yet. */
  bodies(): Iterable<unknown>
  /** Goes on under a scenario that agrees with the old one up to now, and of which all is lean. */
  follow(scenario: Scenario): void
}

/** The same tick by tick, for one that has only some of the nodes and keeps step with those that have the others. */
export interface LeanShard extends LeanFleet {
  /** When something happens here next, if no message comes. */
  nextTick(): number
  settle(tick: number): void
  /** Takes what a node elsewhere has sent in the tick that was settled last. */
  receive(message: Message): void
  /** Who ends by itself when a tick begins. No plan tells that to those elsewhere. */
  quitters(tick: number): readonly number[]
  /** A process elsewhere has ended, and so its streams break off. */
  hangUp(node: number): void
}

export interface LeanOptions {
  /** Which nodes run here, and who takes their messages to the others; left out, all run here. */
  readonly part?: NodeRange & { forward(message: Message): void }
  /** Of what is scheduled, all must be `isLean`. */
  readonly scenario: Scenario
  readonly registry: FleetRegistry
  /** None of its nodes may be paused. */
  readonly from?: Checkpoint
  /** Who wants to know what a node does; left out, nobody. */
  recordOf?(node: number): NodeRecord
  /** Who wants to know only of what is sent, and whether it is lost on the way. */
  overhear?(message: Message, isLost: boolean): void
}

/**
 * Whether the lean fleet knows all that is scheduled: what befalls links, and that processes end, start again or pause. A
 * text by which nodes live may fail, and needs the whole fleet.
 */
export function isLean(scenario: Scenario, { faults }: Pick<FleetRegistry, 'faults'>): boolean {
  return scenario.code === undefined && planOf(scenario, faults).spans.every(isKnown)
}

/** The same of one thing that is scheduled. */
export function isKnown({ fault, action }: Span): boolean {
  if (fault.question === 'life') return ['kill', 'freeze', 'restart'].includes(fault.change(action).does)
  return !['pace', 'clock', 'flight'].includes(fault.question)
}

/** A fleet that is run by calling it. */
export function createLeanFleet(options: LeanOptions): LeanShard {
  const { scenario, registry, from, part, recordOf, overhear } = options
  const { nodes } = scenario
  const { first, end } = part ?? { first: 0, end: nodes }
  const isHere = (node: number): boolean => node >= first && node < end
  const plan = planOf(scenario, registry.faults)
  const snapshots = structuredClone(from?.hosts)
  const held = snapshots?.flatMap((host) => host?.inbox ?? [])
  const flights = createFlights(nodes, held)
  /** What is sent to a node that is down is lost, even if it comes up meanwhile. */
  const post = (message: Message): void => {
    if (processes[message.to]) flights.put(message)
    else if (!isHere(message.to)) part?.forward(message)
  }
  const host = createLeanHost({ plan, protocol: findProtocol(scenario, registry), recordOf, post, overhear })
  const processes = Array.from({ length: nodes }, (_, node) => {
    const snapshot = snapshots?.[node]
    return snapshot === null || !isHere(node) ? null : host.start(node, snapshot)
  })
  const roster = createLeanRoster(host, processes, flights.hangUp)
  let settled = from?.conductor.now ?? 0
  let incidents = createComing(incidentsOf(plan), settled)

  const nextTick = (): number => Math.min(incidents.nextTick, flights.nextTick(), roster.nextTick())
  const settle = (tick: number): void => {
    roster.endDue(tick)
    for (const change of changesAt(incidents, tick))
      if (isHere(change.node)) roster.strike(change, tick)
      else if (change.does !== 'freeze') flights.hangUp(change.node)
    roster.goOnDue(tick)
    flights.open(tick)
    // Nobody hears of another within a tick. So each does all that it has to do at once, in the order in which they lie in memory.
    for (let node = first; node < end; node++) {
      for (let message = flights.takeFor(node); message; message = flights.takeFor(node))
        roster.read(message, tick)
      roster.wakeDue(node, tick)
    }
  }

  return {
    hosts: roster.hosts,
    nextTick,
    settle,
    receive: post,
    quitters: roster.quitters,
    hangUp: flights.hangUp,
    run(until) {
      for (let tick = nextTick(); tick < until; tick = nextTick()) settle(tick)
      settled = until
      roster.elapse(until - 1)
    },
    *bodies() {
      yield* flights.bodies()
      for (const { body } of roster.held()) yield body
    },
    follow(next) {
      const plan = planOf(next, registry.faults)
      incidents = createComing(incidentsOf(plan), settled)
      host.follow(plan)
    },
  }
}

/** What happens to processes at a tick. */
function changesAt(incidents: Coming<Incident>, tick: number): readonly ProcessChange[] {
  const changes: ProcessChange[] = []
  for (let incident = incidents.take(tick); incident !== null; incident = incidents.take(tick))
    if (incident.change) changes.push(incident.change)
  // Whoever would end at the tick at which it starts does not live, and so leaves nothing behind.
  return changes.map((change, i) =>
    change.does === 'restart' && changes.slice(i + 1).some((later) => endsWho(change, later))
      ? { ...change, does: 'kill' }
      : change,
  )
}

function endsWho({ node }: ProcessChange, later: ProcessChange): boolean {
  return later.node === node && later.does !== 'freeze'
}
