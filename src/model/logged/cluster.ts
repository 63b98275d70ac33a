/** Adapts a real cluster's logs to the read model. They hold some beliefs, few actual states and no messages. */

import type { Messages } from '../../locales/index.ts'
import type { Replay } from '../../session/incident/replay.ts'
import { DEAD, LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { isLoggedBelief, type LoggedEvent } from '../../sim/trace/incident.ts'
import { LOGGED } from '../capabilities.ts'
import { captionOf } from '../caption/rules.ts'
import { type Accusation, type ActualState, type Cluster, WHOLE_NETWORK } from '../cluster.ts'
import { NO_CHANGES } from '../lists/changes.ts'
import { bandsOf } from '../presenters/metrics.ts'
import { NO_VERDICTS } from '../verdicts.ts'
import { beliefWords, describeLoggedCell, describeMember, drawnBelief, fullName } from './text.ts'

export function readLoggedCluster(replay: Replay, t: Messages): Cluster {
  const { frame, order, shortNames, states } = replay
  const { count, selected, playing } = replay.store.get()
  const focus = replay.focus ?? order[0] ?? 0
  const name = (member: number): string => shortNames[member] ?? ''
  const belief = (observer: number, member: number): number => drawnBelief(frame.belief(observer, member))
  const { graph } = t.replay
  const words = beliefWords(t)
  const bands = bandsOf({
    beliefs: [LIVE, SUSPECT, DEAD],
    belief: (observer) => (observer === focus ? UNKNOWN : belief(observer, focus)),
    left: () => null,
    word: (held) => words[held] ?? '',
  })
  const state = (member: number): ActualState => {
    const logged = states.get(member)
    if (logged) return logged === 'paused' ? 'paused' : 'left'
    return frame.isObserver(member) ? 'logged' : 'unknown'
  }
  return {
    ...LOGGED,
    size: order.length,
    recording: replay,
    // The states are part of the key because a pause can begin or end between two events, while `count` stays
    // the same.
    moment: [replay, count, focus, [...states].join()],
    motion: playing ? 'playing' : 'still',
    label: t.replay.heading(frame.observers.length),
    position: count,
    order,
    focus,
    selected,
    click(member) {
      replay.select(member === selected ? null : member)
      if (member !== selected) replay.showPanel('events')
    },
    name,
    fullName: (member) => fullName(replay, member),
    state,
    observes: frame.isObserver,
    beliefs: [LIVE, SUSPECT, DEAD, REMOVED, UNKNOWN],
    belief,
    checkVerdict: NO_VERDICTS,
    holdsLeft: (observer, member) => frame.belief(observer, member) === 'left',
    left: () => null,
    detectsFailures: true,
    isFocusInTrouble: true,
    witnesses: frame.witnesses,
    topology: { shape: 'mesh', pairs: () => null, knowsAddress: () => false },
    metric: {
      ...bands,
      name: t.picture.arrange.belief,
      centre: focus,
      shade: () => 0,
      text: name,
      shadeKey: graph.lead,
      distanceKey: graph.bands(name(focus)),
    },
    lists: null,
    changes: () => NO_CHANGES,
    spread: null,
    network: WHOLE_NETWORK,
    messageKinds: [],
    kindsInUse: [],
    muted: [],
    messages: () => [],
    calls: () => [],
    step: null,
    merge: null,
    event: replay.current,
    accusations: () => accusationsOf(replay).drawn,
    note: () => '',
    badges: () => [],
    describeState: (member) => t.replay.states[states.get(member) ?? 'unknown'],
    describe: (member) => describeMember(replay, member, t),
    describePair: ({ observer, subject }) => describeLoggedCell(replay, observer, subject, t),
    caption: () => captionOf({ logs: { hasAllArrows: !accusationsOf(replay).isPartial } }, t),
  }
}

interface Accusations {
  readonly drawn: readonly Accusation[]
  /**
   * Whether there were too many arrows to draw, so that `drawn` has only those from or to the focus member.
   */
  readonly isPartial: boolean
}

const MAX_ARROWS = 80

/**
 * Returns an arrow for each suspect or dead belief at the cursor, plus the current event's arrow from
 * `reportOf`.
 */
export function accusationsOf({ frame, order, current, focus }: Replay): Accusations {
  const all: Accusation[] = []
  for (const to of order)
    for (const from of frame.witnesses(to)) {
      const kind = frame.belief(from, to)
      const isCurrent = from === current?.observer && to === current.subject
      if (kind === 'suspect' || kind === 'dead') all.push({ from, to, kind, isCurrent })
    }
  const isPartial = all.length > MAX_ARROWS
  const involved = (end: 'from' | 'to'): Accusation[] =>
    all.filter((each) => each[end] === focus).slice(0, MAX_ARROWS)
  const drawn = isPartial ? [...involved('to'), ...involved('from')] : all
  const report = current && reportOf(current)
  return { drawn: report ? [...drawn, report] : drawn, isPartial }
}

/**
 * Returns an arrow for an event that changes no belief, such as a failed probe, so that it is visible on the
 * graph.
 */
export function reportOf({ kind, observer, subject: to, accuser }: LoggedEvent): Accusation | null {
  const from = kind === 'accused' ? accuser : observer
  if (isLoggedBelief(kind) || from === undefined || to === null || from === to) return null
  return { from, to, kind: kind === 'accused' ? kind : 'signal', isCurrent: kind === 'accused' }
}
