/**
 * Divides a round into the steps of the Next step button. A step is a message that arrives, or a timer that changes
 * a belief or makes a node send. `filter.ts` decides which of them are shown.
 */
import { detectsFailures } from '../../sim/core/protocol.ts'
import { type Act, actsOf } from '../../sim/trace/queries/acts.ts'
import type { Trace } from '../../sim/trace/trace.ts'
import type { Topic } from '../topic/topic.ts'
import { createFilter, type Grouping } from './filter.ts'
import { frameAtStart, type Happening, happeningsOf, isMessage, type StepSource } from './happenings.ts'

export interface Step extends Pick<Grouping, 'probe' | 'isSequel'> {
  /** The position from which the step is shown to start, and the one at which the cursor stops. */
  readonly before: number
  readonly after: number
  /** Either all are messages, or none is. */
  readonly happenings: readonly [Happening, ...Happening[]]
}

interface CachedSteps {
  /** A round that is computed again has new words. */
  readonly words: Uint32Array
  readonly topic: Topic | null
  readonly steps: readonly Step[]
}

/** The picture asks for the step at the cursor on every frame. */
const cache = new WeakMap<Trace, readonly CachedSteps[]>()
const MAX_CACHED = 4

/** Returns a round's steps in order. Without a topic, everything is a step. */
export function stepsOf(source: StepSource, round: number, topic: Topic | null): readonly Step[] {
  const { trace } = source
  if (!trace.holds(round)) return []
  const words = trace.wordsOf(round)
  const cached = cache.get(trace) ?? []
  const known = cached.find(
    (each) =>
      each.words === words && each.topic?.member === topic?.member && each.topic?.kind === topic?.kind,
  )
  if (known) return known.steps
  const steps = readSteps(source, round, topic)
  cache.set(trace, [{ words, topic, steps }, ...cached].slice(0, MAX_CACHED))
  return steps
}

/** Returns the step that ends at a position. A link, or a change of focus, may lead to one that is not followed. */
export function stepAt(source: StepSource, position: number, topic: Topic | null): Step | null {
  const round = Math.ceil(position / source.trace.ticksPerRound) - 1
  const find = (followed: Topic | null) =>
    stepsOf(source, round, followed).find(({ after }) => after === position)
  return round < 0
    ? null
    : (find(topic) ?? find(topicAbout(topic?.member)) ?? find(null) ?? scriptWakeAt(source, round, position))
}

export function topicAbout(member: number | undefined): Topic | null {
  return member === undefined ? null : { kind: 'member', member }
}

/** Next step skips a round that changes no belief, but a script's mistake may be just what that round leaves undone. */
function scriptWakeAt(source: StepSource, round: number, position: number): Step | null {
  if (!source.schedule.scenario.code || !source.trace.holds(round)) return null
  const wake = actsOf(source.trace, round).find(({ kind, after }) => kind === 'wake' && after === position)
  return wake
    ? { before: wake.before, after: wake.after, happenings: [{ ...wake, retries: [], sends: [] }] }
    : null
}

/** The tick in which an observer changed its belief about a node. If either is left out, any will do. */
export interface BeliefMoment {
  readonly tick: number
  readonly node?: number
  readonly observer?: number
  /** The new belief, since one can change twice in a tick. */
  readonly to?: number | null
}

/** Returns the last step that makes such a change, while that node is followed. */
export function stepOfChange(source: StepSource, { tick, node, observer, to }: BeliefMoment): Step | null {
  const makesChange = (happening: Happening): boolean =>
    happening.tick === tick &&
    happening.node === (observer ?? happening.node) &&
    happening.changes.some(
      (change) => change.member === (node ?? change.member) && change.to === (to ?? change.to),
    )
  const steps = stepsOf(source, Math.floor(tick / source.trace.ticksPerRound), topicAbout(node))
  return steps.findLast(({ happenings }) => happenings.some(makesChange)) ?? null
}

/**
 * Returns the position at which an action has taken effect, but none of the steps after it has. That is the end of
 * its tick, unless the tick has steps, as when a resumed node reads the messages that have waited.
 */
export function positionAfterAction(source: StepSource, tick: number, topic: Topic | null): number {
  const round = Math.floor(tick / source.trace.ticksPerRound)
  const acts = actsOf(source.trace, round).filter((act) => act.tick === tick)
  const action = acts.findLast(({ kind }) => PROCESS_ACTS.has(kind))
  const start = action?.after ?? tick
  const next = stepsOf(source, round, topic).find(({ after }) => after > start)
  if (!next || next.after > tick + 1) return tick + 1
  // A fault of the network has no act of its own, and is drawn only once its tick has begun.
  return action ? start : (tick + Math.min(next.after, acts[0]?.after ?? next.after)) / 2
}

const PROCESS_ACTS: ReadonlySet<Act['kind']> = new Set(['up', 'down', 'freeze', 'resume'])

interface Group {
  readonly grouping: Grouping
  readonly happenings: [Happening, ...Happening[]]
}

function readSteps(source: StepSource, round: number, topic: Topic | null): Step[] {
  const { trace } = source
  const ofRound = happeningsOf(source, round)
  const groupingOf = createFilter(source, topic, frameAtStart(trace, round * trace.ticksPerRound), ofRound)
  const groups: Group[] = []
  const byKey = new Map<string | null, Group>()
  let latest: Group | null = null
  for (const happening of ofRound.happenings) {
    // Only a failure detector's timers reach verdicts. The other protocols' stories are in their messages.
    if (!isMessage(happening) && !detectsFailures(source.protocol) && topic?.kind !== 'observer') continue
    const grouping = groupingOf(happening)
    if (grouping === null) continue
    // A group is shown at its end, which must not come after a step that answers it.
    if (grouping.probe && grouping.key === null)
      for (const [key, open] of byKey) if (open.grouping.probe === grouping.probe) byKey.delete(key)
    let group = grouping.key === null ? undefined : byKey.get(grouping.key)
    if (group && (!grouping.adjacent || group === latest)) group.happenings.push(happening)
    else {
      group = { grouping, happenings: [happening] }
      groups.push(group)
      byKey.set(grouping.key, group)
    }
    latest = group
  }
  const endOf = (group: Group | undefined): number => group?.happenings.at(-1)?.after ?? 0
  groups.sort((a, b) => endOf(a) - endOf(b))
  // A step never starts before the previous one ends, or the picture would jump back.
  return groups.map((group, i) => ({
    before: Math.max(group.happenings[0].before, endOf(groups[i - 1])),
    after: endOf(group),
    happenings: group.happenings,
    probe: group.grouping.probe,
    isSequel: group.grouping.isSequel,
  }))
}
