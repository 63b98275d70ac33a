/** Builds the labels on the lanes: each node's stamp and belief for a member, and its starts, stops and pauses. */

import { bisectRight, groups } from 'd3'
import type { Messages } from '../../../locales/index.ts'
import type { Run } from '../../../session/session.ts'
import { ABSENT, isSuspectedOrFailed, LIVE, SUSPECT } from '../../../sim/core/members/belief.ts'
import { classifyBelief } from '../../../sim/core/members/truth.ts'
import { clockAt } from '../../../sim/core/time/clock.ts'
import { changesBelief, type EntryChange } from '../../../sim/trace/queries/entry-changes.ts'
import { outagesAt, truthDuring } from '../../../sim/trace/queries/outages.ts'
import { wasOutOfDate } from '../../../sim/trace/queries/verdicts.ts'
import { detectionFormat } from '../../figures/detection.ts'
import type { Note } from '../../history.ts'
import { readMemberLists } from '../../lists/rows.ts'
import { showsStamps } from '../../presenters/registry.ts'
import { hasMeaningfulAge } from '../../presenters/stamps.ts'
import { exitReasonKey } from '../../simulated/actual-state.ts'
import { isExpiry } from './brackets.ts'
import { storyOptions } from './options.ts'

/** Whether an observer's belief is a false positive during a tick. A verdict that a restart has outdated is not one. */
export function isWrongAt(
  { trace }: Run,
  observer: number,
  member: number,
  belief: number,
  tick: number,
): boolean {
  if (classifyBelief(truthDuring(trace, member, tick), belief) !== 'false-alarm') return false
  return !wasOutOfDate(trace, observer, member, tick)
}

/** Returns the labels for the changes of each node's entry for the member. */
export function entryNotes(run: Run, t: Messages, member: number, changes: readonly EntryChange[]): Note[] {
  const { notes: labels } = t.spaceTime
  const { stampText, stateText } = readMemberLists(run, t)
  const hasStamps = showsStamps(run.protocol)
  const isIncarnation = run.protocol.stamp === 'incarnation'
  const expired = new Set(changes.filter(isExpiry).map(({ previous }) => previous))
  // Formatting is slow, and most nodes hold the same few stamps.
  const values = new Map(
    [...new Set(changes.map(({ stamp }) => stamp))].map((stamp) => [stamp, stampText(stamp)]),
  )

  const accusationOf = ({ node, tick, belief }: EntryChange): Pick<Note, 'belief' | 'isWrong' | 'texts'> => {
    const state = stateText(belief)
    if (!isWrongAt(run, node, member, belief, tick))
      return { belief, texts: [labels.belief(member, state), state] }
    const wrongly = t.verdicts.label(state)
    return { belief, isWrong: true, texts: [labels.belief(member, wrongly), wrongly, state] }
  }
  const notesOf = (change: EntryChange): Note[] => {
    const { node, tick, position, stamp, belief, previous, cause } = change
    const value = hasStamps && stamp !== ABSENT ? (values.get(stamp) as string) : null
    const at = { node, tick, position, value, isChange: previous !== null }
    if (isSuspectedOrFailed(belief) && node !== member && belief !== previous?.belief)
      return [{ ...at, kind: 'verdict', ...accusationOf(change) }]
    if (belief === LIVE && previous && isSuspectedOrFailed(previous.belief))
      return [
        {
          ...at,
          kind: 'turn',
          texts: [
            labels.aliveAgain(value && isIncarnation ? `#${value}` : value),
            labels.aliveAgain(null),
            value ?? stateText(LIVE),
          ],
        },
      ]
    if (value === null || stamp === previous?.stamp)
      return belief === LIVE && node !== member && !previous
        ? [{ ...at, kind: 'value', texts: [stateText(LIVE)] }]
        : []
    if (isIncarnation && node === member && cause === 'deliver')
      return [{ ...at, kind: 'turn', texts: labels.refutes(value) }]
    const texts = isIncarnation ? [t.picture.incarnation(stateText(belief), value), `#${value}`] : [value]
    return [{ ...at, kind: expired.has(change) && !isIncarnation ? 'evidence' : 'value', texts }]
  }
  const lastHeard = lastToHear(run, member, changes).map(({ node, tick, position, stamp }): Note => {
    const value = stampText(stamp)
    return {
      node,
      tick,
      position,
      value,
      isChange: true,
      kind: 'turn',
      texts: labels.heardLast(value),
    }
  })
  const notes = changes.flatMap(notesOf)
  if (!storyOptions(run).omit?.includes('values')) return [...notes, ...lastHeard]
  // The stamps are omitted, so label only the start of each observer's lane, with its belief.
  return notes.flatMap((note) => {
    if (note.kind !== 'value') return note
    return note.isChange || note.node === member
      ? []
      : { ...note, value: null, texts: [labels.belief(member, stateText(LIVE))] }
  })
}

/** Says on the member's lane how long it took until all had detected each of its crashes. */
export function detectionNotes(
  run: Run,
  t: Messages,
  member: number,
  changes: readonly EntryChange[],
): Note[] {
  const { trace, schedule } = run
  return outagesAt(trace, changes.at(-1)?.position ?? 0).flatMap(
    ({ node, kind, tick, detectedTick }): Note[] => {
      const last = changes.findLast((change) => change.tick === detectedTick && changesBelief(change))
      if (node !== member || kind !== 'crash' || !last) return []
      const texts = t.spaceTime.notes.detected(
        detectionFormat(run, t)(clockAt(last.tick - tick, schedule.timeBase)),
      )
      return [{ node, tick: last.tick, position: last.position, isChange: true, kind: 'process', texts }]
    },
  )
}

/**
 * Returns the labels for the key changes of a suspicion race. Only the refutation shows an incarnation number,
 * because the race's legend does not explain them.
 */
export function suspicionRaceNotes(
  run: Run,
  t: Messages,
  member: number,
  keyChanges: readonly EntryChange[],
): Note[] {
  const { race, notes } = t.spaceTime
  const { stateText } = readMemberLists(run, t)
  const textsOf = ({ node, belief, isWrong, value, texts }: Note): readonly string[] => {
    if (node === member) return race.refutes(value ?? '')
    if (belief === undefined) return [notes.aliveAgain(null), stateText(LIVE)]
    if (belief !== SUSPECT) return texts
    return [isWrong ? race.wronglySuspects(member) : race.suspects(member), stateText(belief)]
  }
  return entryNotes(run, t, member, keyChanges)
    .filter(({ kind }) => kind !== 'value')
    .map((note) => ({ ...note, isRace: true, texts: textsOf(note) }))
}

/**
 * Returns the last deliveries of a new stamp of a member that is down. Each takes the position of the first verdict,
 * because only then is it known to be the last.
 */
export function lastToHear(
  { protocol, trace, events }: Run,
  member: number,
  changes: readonly EntryChange[],
): EntryChange[] {
  if (!hasMeaningfulAge(protocol)) return []
  // Treat each of the member's processes separately.
  const starts = events.flatMap((event) => (event.kind === 'up' && event.node === member ? event.tick : []))
  return groups(changes, ({ tick }) => bisectRight(starts, tick)).flatMap(([, ofProcess]) => {
    const arrivals = ofProcess.filter((change) => change.cause === 'deliver' && !changesBelief(change))
    const lastTick = arrivals.at(-1)?.tick ?? Infinity
    const verdict = ofProcess.find(
      (change) => isExpiry(change) && truthDuring(trace, member, change.tick) === 'down',
    )
    if (!verdict || verdict.tick < lastTick) return []
    const last = arrivals.filter(({ tick }) => tick === lastTick)
    return last.length > MAX_TIED ? [] : last.map((arrival) => ({ ...arrival, position: verdict.position }))
  })
}

/** If more nodes than this get the last stamp in the same tick, none of them is labelled. */
const MAX_TIED = 3

/** Returns the labels for nodes that start, stop, pause or resume. */
export function processNotes({ events }: Run, t: Messages): Note[] {
  const { notes: labels } = t.spaceTime
  return events.flatMap((event): Note[] => {
    const { tick } = event
    const note = (node: number, kind: Note['kind'], text: string): Note[] => [
      { node, tick, position: tick + FIRST_ACT, isChange: true, kind, texts: [text] },
    ]
    if (event.kind === 'down') return note(event.node, 'stop', t.ends[exitReasonKey(event.reason)])
    if (event.kind === 'froze') return note(event.node, 'process', labels.paused)
    if (event.kind === 'resumed') return note(event.node, 'process', labels.resumed)
    return event.kind === 'up' && tick > 0 ? note(event.node, 'process', labels.started) : []
  })
}

/** An offset in ticks. Faults come first in their tick, so their labels appear as soon as the tick has begun. */
const FIRST_ACT = 1e-6
