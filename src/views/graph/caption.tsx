/**
 * The caption below the graph: it describes a merge, the phase of a stepped round, or the focus member's
 * status.
 */

import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { ABSENT, LIVE } from '../../sim/core/belief.ts'
import { LEFT, NOT_YET } from '../../sim/core/event.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { countUp, isRunning } from '../../sim/trace/frame.ts'
import { detectionCountsOf } from '../../sim/trace/queries/detection.ts'
import { isInFlight } from '../../sim/trace/queries/in-flight-message.ts'
import { informedIn } from '../../sim/trace/queries/metrics.ts'
import { readEvents } from '../../sim/trace/reader.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { recentFlights } from '../cluster/traced-messages.ts'
import { focusMember } from '../lists/focus.ts'
import { type Merge, mergeOf } from '../lists/merge.ts'
import { readMemberLists } from '../lists/rows.ts'
import { hasMeaningfulAge } from '../stamp.ts'
import { useRefresh } from '../use-refresh.ts'
import { usePlayer } from '../use-run.ts'

export type Phase = 'pick' | 'send' | 'merge' | 'reply'

export interface GraphCaption {
  readonly phase: Phase | null
  readonly text: string
}

export function graphCaption(run: Run, t: Messages): GraphCaption {
  const merge = mergeOf(run, t)
  if (merge) return { phase: null, text: mergeInWords(merge, t) }
  const { lastMove, cursorTick } = run.player.store.get()
  const phase = lastMove === 'slow-round' && run.shownTick < cursorTick ? phaseOf(run, t) : null
  return phase ?? { phase: null, text: focusInWords(run, t) }
}

function mergeInWords(merge: Merge, { narration }: Messages): string {
  const { flight, kind, isLost, rows, merged, changes, changed } = merge
  const { from, to } = flight
  if (isLost) return narration.lost(from, to, merged.frame.up[to] !== 1)
  if (merged.table) return merged.table.describeMerge(from, to, kind, changed)
  if (merged.drains && rows !== null && rows.length > 0) {
    // A receiver may ignore a newer entry: one in a pull request, or one that is too old or too far ahead.
    const newer = rows.filter(({ isNew }) => isNew).map(({ member }) => member)
    const ignored = newer.filter((member) => !changed.includes(member)).length
    if (ignored > 0) return narration.ignored(from, to, kind, newer.length, ignored)
    if (newer.length === changed.length) return narration.merged(from, to, changed.length)
  }
  const [member] = changed
  const old = member === undefined ? null : changes(to, member)
  if (changed.length !== 1 || old === null) return narration.received(from, to, kind, changed.length)
  const row = merged.row(to, old.member)
  const isState = old.state !== row.state
  return narration.updated(
    from,
    to,
    kind,
    old.member,
    isState ? old.state : old.value,
    isState ? row.state : row.value,
  )
}

/** What the tick that is being drawn is about; null if nothing happens in it. */
function phaseOf(run: Run, { narration }: Messages): GraphCaption | null {
  const { trace, shownTick, frame, protocol } = run
  const now = Math.floor(shownTick)
  const senders = new Set<number>()
  const updated = new Set<string>()
  let deliveries = 0
  let isDelivery = false
  const update = (tick: number, observer: number, member: number): void => {
    if (tick === now && isDelivery) updated.add(`${observer} ${member}`)
  }
  const actAlone = (): void => {
    isDelivery = false
  }
  readEvents(trace.wordsOf(Math.floor(now / trace.ticksPerRound)), {
    tick: (tick) => tick <= now,
    up: actAlone,
    wake: actAlone,
    deliver(tick) {
      isDelivery = true
      if (tick === now) deliveries++
    },
    send(tick, from) {
      if (tick === now && !isDelivery) senders.add(from)
    },
    learn: update,
    judge: update,
    cell: (tick, node, cell) => update(tick, node, cell % (protocol.table?.rows ?? 1)),
  })
  if (deliveries > 0) return { phase: 'merge', text: narration.merging(deliveries, updated.size) }
  if (senders.size > 0) return { phase: 'pick', text: narration.picking(senders.size) }
  const flights = recentFlights(run).filter((flight) => isInFlight(flight, frame, shownTick))
  if (flights.length === 0) return null
  return flights.every(({ kind }) => protocol.messageKinds[kind]?.shape === 'answer')
    ? { phase: 'reply', text: narration.replying(flights.length) }
    : { phase: 'send', text: narration.sending(flights.length) }
}

function focusInWords(run: Run, t: Messages): string {
  const { frame, protocol } = run
  const { narration } = t
  const running = [...frame.up.keys()].filter((node) => isRunning(frame, node))
  if (frame.tick === 0) return narration.start
  if (protocol.table) return readMemberLists(run, t).table?.status() ?? ''
  if (!detectsFailures(protocol)) return narration.informed(informedIn(frame), countUp(frame))
  const focus = focusMember(run)
  const lists = readMemberLists(run, t)
  const others = running.filter((node) => node !== focus)
  const { truth, believers, detected, suspicious, observers } = detectionCountsOf(frame, focus)
  if (truth === 'down' && frame.reason[focus] === NOT_YET) return narration.notJoined(focus)
  if (truth === 'down' && frame.reason[focus] === LEFT) return narration.left(focus, believers, observers)
  if (truth !== 'up') {
    const waits = others.flatMap((node) =>
      frame.beliefs[node * frame.nodes + focus] === LIVE ? (lists.row(node, focus).leftMs ?? []) : [],
    )
    const nextMs = waits.length > 0 ? Math.min(...waits) : null
    return narration.failed({
      node: focus,
      isFrozen: truth === 'frozen',
      believers,
      noticed: detected,
      suspicious,
      observers,
      nextMs,
    })
  }
  const own = frame.stamps[focus * frame.nodes + focus] as number
  if (detected > 0) return narration.falsePositive(focus, detected, observers)
  const held = others.map((node) => frame.stamps[node * frame.nodes + focus] as number)
  if (!hasMeaningfulAge(protocol) || held.length === 0 || [own, ...held].includes(ABSENT))
    return narration.listed(focus, believers, observers)
  const stamp = t.stamps[protocol.stamp].of(own)
  // After a restart, a clock jump or a flipped bit.
  const higher = held.filter((value) => value > own).length
  if (higher > 0) return narration.outdone(focus, stamp, higher, observers)
  return narration.held(focus, stamp, lists.stampText(Math.min(...held)), lists.stampText(Math.max(...held)))
}

/** One line under the graph that says what is happening in it. Only a step by message is announced. */
export function Caption({ run }: { readonly run: Run }) {
  useRefresh(run)
  const t = useMessages()
  const isAnnounced = usePlayer(run, (state) => state.lastMove === 'message')
  const { phase, text } = graphCaption(run, t)
  return (
    <p className="graph-caption" aria-live={isAnnounced ? 'polite' : 'off'}>
      {phase && <b>{t.narration.phases[phase]}</b>} <Names>{text}</Names>
    </p>
  )
}
