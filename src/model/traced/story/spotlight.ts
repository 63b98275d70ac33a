/** Finds what the diagram points out at the cursor: the step, and the timeout behind the latest verdict. */
import type { Messages } from '../../../locales/index.ts'
import { focusMember } from '../../../session/focus.ts'
import { followedIn } from '../../../session/followed.ts'
import type { Run } from '../../../session/session.ts'
import { isMessage, type Step } from '../../../session/steps/steps.ts'
import { LIVE, REMOVED, SUSPECT } from '../../../sim/core/belief.ts'
import { detectsFailures } from '../../../sim/core/protocol.ts'
import { type EntryChange, entryChangesOf } from '../../../sim/trace/queries/entry-changes.ts'
import { clamp } from '../../../ui/draw/geometry.ts'
import type { DrawnStep, Note, Spotlight } from '../../history.ts'
import { lastValue } from '../../last-value.ts'
import { stepAtCursor } from '../../simulated/current-step.ts'
import { readStep, showStep } from '../step.ts'
import { arrowOf } from './arrows.ts'
import { bracketOf, type Expiry, isExpiry } from './brackets.ts'
import { lastToHear } from './notes.ts'

/** The member whose story is told; null if the nodes hold nothing about members, and no update is followed. */
export function storyMember(run: Run): number | null {
  return followedIn(run)?.member ?? (detectsFailures(run.protocol) ? focusMember(run) : null)
}

/** The longest range. Reading a round takes longer the more nodes there are. */
export function maxRounds({ trace }: Run): number {
  return Math.floor(clamp(4096 / trace.nodes, 64, 240))
}

/** Returns a key that changes when any round before `toRound` is added, computed again, evicted or restored. */
export function traceKey({ trace, schedule }: Run, toRound: number): readonly unknown[] {
  const rounds = Math.min(toRound, trace.rounds)
  return [trace, schedule, rounds, trace.wordsOf(rounds - 1), trace.heldFrom(rounds)]
}

export interface TracedSpotlight extends Spotlight {
  /** When the verdict that the brackets explain was reached. */
  readonly verdictTick: number | null
}

export function createSpotlight(run: Run, t: Messages): () => TracedSpotlight {
  const cachedExpiries = lastValue<{ all: readonly Expiry[]; lastHeard: readonly EntryChange[] }>()
  const cached = lastValue<TracedSpotlight>()
  return () => {
    const member = storyMember(run)
    const step = stepAtCursor(run)
    const position = step?.after ?? run.shownTick
    const to = Math.floor(position / run.trace.ticksPerRound) + 1
    const { all, lastHeard } = cachedExpiries([member, ...traceKey(run, to)], () => {
      if (member === null) return { all: [], lastHeard: [] }
      const changes = entryChangesOf(run.trace, member, { from: to - maxRounds(run), to })
      return { all: changes.filter(isExpiry), lastHeard: lastToHear(run, member, changes) }
    })
    const count = all.findLastIndex((expiry) => expiry.position <= position) + 1
    return cached([all, count, step], () => {
      const explained = expiriesToExplain(all.slice(0, count), step, member)
      return {
        step: step && drawnStep(run, t, step, member),
        brackets:
          member === null ? [] : explained.flatMap((expiry) => bracketOf(run, t, member, expiry) ?? []),
        witnesses: [...explained, ...lastHeard]
          .filter((change) => change.position <= position)
          .map(({ node }) => node),
        verdictTick: explained[0]?.tick ?? null,
      }
    })
  }
}

/** Returns the verdict that the step makes or ends, or else the latest, and then the suspicion that it came from. */
function expiriesToExplain(past: readonly Expiry[], step: Step | null, member: number | null): Expiry[] {
  const acting = step?.happenings.findLast(({ changes }) =>
    changes.some((change) => change.member === member),
  )
  const change = acting?.changes.find((each) => each.member === member)
  const own = past.findLast(({ node }) => node === acting?.node)
  const isOwn = own && (own.position === acting?.after || (change?.to === LIVE && own.belief === change.from))
  const verdict = isOwn ? own : past.findLast(({ belief }) => belief !== REMOVED)
  if (!verdict) return []
  const { previous } = verdict
  const suspicion = past.findLast(
    ({ belief, position }) => belief === SUSPECT && position <= previous.position,
  )
  return suspicion && previous.belief === SUSPECT ? [verdict, suspicion] : [verdict]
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
