/** Finds what the diagram highlights at the cursor: the step, and the timer behind the latest suspicion or verdict. */
import type { Messages } from '../../../locales/index.ts'
import type { Run } from '../../../session/session.ts'
import { isMessage } from '../../../session/steps/happenings.ts'
import type { Step } from '../../../session/steps/steps.ts'
import { LIVE, REMOVED, SUSPECT } from '../../../sim/core/members/belief.ts'
import { type EntryChange, entryChangesOf } from '../../../sim/trace/queries/entry-changes.ts'
import type { DrawnStep, Note, Spotlight } from '../../history.ts'
import { lastValue, traceKey } from '../../last-value.ts'
import { presenterFor } from '../../presenters/registry.ts'
import { stepAtCursor } from '../../simulated/current-step.ts'
import { readStep, showStep } from '../step.ts'
import { arrowOf } from './arrows.ts'
import { bracketOf, type Expiry, isExpiry } from './brackets.ts'
import { lastToHear } from './notes.ts'
import { fixedRange, maxRounds, storyMember, storyOptions, storyPair } from './options.ts'
import { raceOf, type SuspicionRace } from './suspicion-race.ts'

export interface TracedSpotlight extends Spotlight {
  /** The tick of the suspicion or verdict that the brackets explain. */
  readonly expiryTick: number | null
  readonly race: SuspicionRace | null
}

/** Returns a function that reads the current spotlight. It returns the same object until the spotlight changes. */
export function createSpotlight(run: Run, t: Messages): () => TracedSpotlight {
  const cachedChanges = lastValue<{ changes: EntryChange[]; expiries: Expiry[]; lastHeard: EntryChange[] }>()
  const cachedRace = lastValue<SuspicionRace | null>()
  const cached = lastValue<TracedSpotlight>()
  return () => {
    const [member, pair, options, fixed] = [
      storyMember(run),
      storyPair(run),
      storyOptions(run),
      fixedRange(run),
    ]
    const step = stepAtCursor(run)
    const position = Math.min(
      step?.after ?? run.shownTick,
      fixed ? fixed.fromTick + fixed.spanTicks : Infinity,
    )
    const isPast = (change: EntryChange): boolean => change.position <= position
    const to = Math.floor(position / run.trace.ticksPerRound) + 1
    const { changes, expiries, lastHeard } = cachedChanges(
      [member, pair?.observer, options, ...traceKey(run, to)],
      () => {
        if (member === null) return { changes: [], expiries: [], lastHeard: [] }
        const changes = entryChangesOf(run.trace, member, { from: to - maxRounds(run), to })
        const observers = pair ? [pair.observer] : options.lanes
        const expiries = changes.filter(isExpiry).filter(({ node }) => observers?.includes(node) ?? true)
        return { changes, expiries, lastHeard: lastToHear(run, member, changes) }
      },
    )
    // A script may use any rule.
    const isRace = pair && !run.schedule.scenario.code && presenterFor(run.protocol).suspicionOf
    const race = isRace
      ? cachedRace(
          [
            changes,
            changes.findLast(isPast),
            step ? position : Math.floor(position),
            run.details.version,
            run.player.store.get().playing,
          ],
          () => raceOf(run, t, pair, changes.filter(isPast), position),
        )
      : null
    const count = expiries.findLastIndex(isPast) + 1
    return cached([expiries, count, step, race], () => {
      const explained = expiriesToExplain(expiries.slice(0, count), step, member)
      const hasBrackets = member !== null && !options.omit?.includes('brackets')
      return {
        step: step && drawnStep(run, t, step, member),
        brackets: hasBrackets
          ? (race?.brackets ?? explained.flatMap((expiry) => bracketOf(run, t, member, expiry) ?? []))
          : [],
        witnesses: [...explained, ...lastHeard].filter(isPast).map(({ node }) => node),
        expiryTick: explained[0]?.tick ?? null,
        race,
      }
    })
  }
}

/**
 * Returns the expiry that the step causes or reverts, or else the latest one that is not a removal. If it ended a
 * suspicion, that suspicion's expiry comes second.
 */
function expiriesToExplain(past: readonly Expiry[], step: Step | null, member: number | null): Expiry[] {
  const acting = step?.happenings.findLast(({ changes }) =>
    changes.some((change) => change.member === member),
  )
  const change = acting?.changes.find((each) => each.member === member)
  const own = past.findLast(({ node }) => node === acting?.node)
  const isOwn = own && (own.position === acting?.after || (change?.to === LIVE && own.belief === change.from))
  const expiry = isOwn ? own : past.findLast(({ belief }) => belief !== REMOVED)
  if (!expiry) return []
  const { previous } = expiry
  const suspicion = past.findLast(
    ({ belief, position }) => belief === SUSPECT && position <= previous.position,
  )
  return suspicion && previous.belief === SUSPECT ? [expiry, suspicion] : [expiry]
}

function drawnStep(run: Run, t: Messages, { happenings, after }: Step, member: number | null): DrawnStep {
  const reading = readStep(run, t)
  const timeouts = reading ? showStep(run, t, reading).timeouts : []
  const notes = happenings.flatMap(({ node, tick, changes }): Note[] => {
    const label = timeouts.find(({ observer }) => observer === node)?.label
    const isOnLane = changes.some((change) => change.member === member)
    return label && !isOnLane
      ? [{ node, tick, position: after, isChange: false, kind: 'process', texts: [label] }]
      : []
  })
  return {
    position: after,
    nodes: [...new Set(happenings.flatMap((each) => (isMessage(each) ? [each.from, each.node] : each.node)))],
    events: happenings,
    arrows: happenings.flatMap((happening) => arrowOf(run, happening) ?? []),
    notes,
  }
}
