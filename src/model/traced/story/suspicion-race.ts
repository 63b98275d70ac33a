/**
 * Shows one suspicion as a race between the observer's timer and the member's refutation. It collects the probe that
 * failed, the messages that told the member of the suspicion, and those that carried the refutation back.
 *
 * This is unrelated to Compare's race between two runs (`model/race`).
 */
import { greatest } from 'd3'
import type { Messages } from '../../../locales/index.ts'
import type { Run } from '../../../session/session.ts'
import type { Pair } from '../../../session/view-state.ts'
import { isFailed, isSuspectedOrFailed, LIVE, REMOVED, SUSPECT } from '../../../sim/core/members/belief.ts'
import { clockAt } from '../../../sim/core/time/clock.ts'
import type { EntryChange } from '../../../sim/trace/queries/entry-changes.ts'
import { truthDuring } from '../../../sim/trace/queries/outages.ts'
import type { Arrow, Bracket, Note } from '../../history.ts'
import { arrowKey, arrowsAbout } from './arrows.ts'
import { bracketOf, failedProbeOf, isExpiry, pendingBracket } from './brackets.ts'
import { suspicionRaceNotes } from './notes.ts'
import { fixedRange, storyOptions } from './options.ts'

export interface SuspicionRace {
  /** The observer, the nodes that passed something on, and the member. */
  readonly lanes: readonly number[]
  readonly arrows: readonly Arrow[]
  readonly notes: readonly Note[]
  readonly brackets: readonly Bracket[]
  readonly fromTick: number
  readonly toTick: number
}

/** A change, and the message that caused it. */
interface Hop {
  readonly change: EntryChange
  readonly arrow: Arrow | undefined
}

/**
 * Returns the race of the observer's latest suspicion, or of its first in a fixed range; null if it has had none.
 * `changes` are all nodes' entry changes up to `position`.
 */
export function raceOf(
  run: Run,
  t: Messages,
  pair: Pair,
  changes: readonly EntryChange[],
  position: number,
): SuspicionRace | null {
  const { observer, subject: member } = pair
  const own = changes.filter(({ node }) => node === observer)
  const starts = own.filter(
    ({ belief, previous }) => previous?.belief === LIVE && isSuspectedOrFailed(belief),
  )
  const start = starts.find(({ tick }) => tick >= (fixedRange(run)?.fromTick ?? Infinity)) ?? starts.at(-1)
  if (!start) return null
  const end = own.find((change) => change.position > start.position && !isSuspectedOrFailed(change.belief))
  const held = own.slice(own.indexOf(start), end && own.indexOf(end))
  const verdict = held.find(({ belief }) => isFailed(belief))
  const revival = end?.belief === LIVE ? end : undefined
  const refutation = changes.find(
    ({ node, cause, stamp }) =>
      node === member && cause === 'deliver' && (revival ? stamp === revival.stamp : stamp > start.stamp),
  )
  const isDown = truthDuring(run.trace, member, start.tick) === 'down'
  const toTick = end?.tick ?? (isDown && verdict ? verdict.tick : Math.floor(position))

  const pathOf = (change: EntryChange | undefined): Hop[] =>
    change ? pathTo(run, member, changes, change) : []
  const toObserver = pathOf(start)
  const origin = toObserver[0]?.change ?? start
  const showsHelpers = isDown || storyOptions(run).lanes !== undefined
  const probe = probeArrows(run, t, member, origin, toTick, showsHelpers).filter(
    (arrow) => (arrow.position ?? 0) <= position,
  )
  const accusations = [toObserver, pathOf(verdict), pathOf(refutation)].flatMap((path) =>
    accusationArrows(t, member, path),
  )
  // If the member was down, or was revived without a refutation, the label says only that it is alive.
  const outcome = refutation && !isDown ? outcomeTexts(run, t, verdict, revival) : t.spaceTime.race.alive
  const pathBack = pathOf(revival)
  const refutationArrows = [
    ...withLabel(pathBack.slice(0, -1), []),
    ...withLabel(pathBack.slice(-1), outcome),
  ]
  const arrows = [
    ...new Map([...probe, ...accusations, ...refutationArrows].map((one) => [arrowKey(one), one])).values(),
  ]
  const others = arrows.flatMap(({ from, to }) => [from, to]).filter((node) => node !== member)

  const declared = pathOf(verdict)[0]?.change
  const keyChanges = new Set([origin, declared, ...held, refutation, revival])
  const expired = [...new Set([declared, origin])].flatMap((change) =>
    change && isExpiry(change) ? (bracketOf(run, t, member, change) ?? []) : [],
  )
  const pending = verdict ? null : pendingBracket(run, t, pair, toTick, end !== undefined)
  return {
    lanes: [...new Set([observer, ...others, member])],
    arrows,
    notes: suspicionRaceNotes(
      run,
      t,
      member,
      [...keyChanges].filter((change) => change !== undefined),
    ),
    brackets: pending ? [pending, ...expired] : expired,
    fromTick: Math.min(start.tick, ...arrows.map(({ sentTick }) => sentTick)),
    toTick,
  }
}

/** Follows an update back from sender to sender, and returns its hops from where it began. */
function pathTo(run: Run, member: number, changes: readonly EntryChange[], change: EntryChange): Hop[] {
  const round = Math.floor(change.tick / run.trace.ticksPerRound)
  const arrivals = change.cause === 'deliver' ? arrowsAbout(run, member, { from: round, to: round + 1 }) : []
  const arrow = arrivals.find(({ position }) => position === change.position)
  if (!arrow || arrow.from === member) return [{ change, arrow }]
  // The member's refutation is caused by an accusation of its previous incarnation. Other nodes copy the sender's
  // entry.
  const isSource = ({ belief, stamp }: EntryChange): boolean =>
    change.node === member
      ? isSuspectedOrFailed(belief) && stamp === change.stamp - 1
      : belief === change.belief && stamp === change.stamp
  const source = changes.findLast(
    (one) =>
      one.node === arrow.from &&
      one.tick <= arrow.sentTick &&
      one.position < change.position &&
      isSource(one),
  )
  return [...(source ? pathTo(run, member, changes, source) : []), { change, arrow }]
}

/**
 * Returns a path's arrows, with `texts` on the slowest one only. That arrow is the longest, so it has the most room.
 */
function withLabel(path: readonly Hop[], texts: readonly string[]): Arrow[] {
  const arrows = path.flatMap(({ arrow }) => arrow ?? [])
  const slowest = greatest(arrows, ({ sentTick, endTick }) => endTick - sentTick)
  return arrows.map((arrow) => ({ ...arrow, texts: arrow === slowest ? texts : [] }))
}

function accusationArrows(t: Messages, member: number, path: readonly Hop[]): Arrow[] {
  const { suspected, dead } = t.spaceTime.race
  const belief = path.find(({ change }) => change.node !== member)?.change.belief
  const isKnown = belief !== undefined && belief !== REMOVED
  const texts = isKnown ? (belief === SUSPECT ? suspected : dead)(member) : []
  return withLabel(path, texts).map((arrow) => ({ ...arrow, accuses: true }))
}

function outcomeTexts(
  run: Run,
  t: Messages,
  verdict?: EntryChange,
  revival?: EntryChange,
): readonly string[] {
  const { race } = t.spaceTime
  if (!verdict || !revival) return race.inTime
  return race.tooLate(t.format.exactSeconds(clockAt(revival.tick - verdict.tick, run.schedule.timeBase)))
}

/**
 * Returns the arrows of the probe that caused a suspicion. Unless `showsHelpers`, these are only the ping and its
 * ack.
 */
function probeArrows(
  run: Run,
  t: Messages,
  member: number,
  suspicion: EntryChange,
  toTick: number,
  showsHelpers: boolean,
): Arrow[] {
  const failed = failedProbeOf(run, member, suspicion)
  if (!failed) return []
  const { prober, startTick } = failed
  const { ticksPerRound } = run.trace
  const rounds = { from: Math.floor(startTick / ticksPerRound), to: Math.floor(toTick / ticksPerRound) + 1 }
  const all = arrowsAbout(run, member, rounds).filter(
    ({ probe }) => probe?.prober === prober && probe.startTick === startTick,
  )
  const ping = all.find(({ sentTick }) => sentTick === startTick)
  const ack = all.find(({ from, to }) => from === member && to === prober)
  const requests = all.filter(({ from, to }) => from === prober && to !== member)
  return all
    .filter((arrow) => showsHelpers || arrow === ping || arrow === ack)
    .map((arrow) => {
      if (requests.includes(arrow))
        return {
          ...arrow,
          role: 'probe',
          texts:
            arrow === requests.at(-1)
              ? t.spaceTime.race.asks(new Set(requests.map(({ to }) => to)).size)
              : [],
        }
      const isLate = arrow === ack && arrow.end === 'arrived' && arrow.endTick > suspicion.tick
      return { ...arrow, role: 'probe', ...(isLate && { texts: t.spaceTime.race.lateAck }) }
    })
}
