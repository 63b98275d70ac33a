/** Invariants on beliefs and stamps that hold for every protocol under any faults. */
import { scheduledEventsOf } from '../core/actions/scheduled-events.ts'
import { DEAD, LIVE, REMOVED } from '../core/members/belief.ts'
import {
  assertAt,
  type FinishedRun,
  faultScheduleOf,
  type Invariant,
  impersonationsIn,
  visitEvents,
} from './invariant.ts'

const believesSelfAlive: Invariant = {
  name: 'selfish',
  sentence: 'a node always believes itself alive',
  check: (run) =>
    visitEvents(run, {
      judge: (tick, observer, subject, _from, to) =>
        assertAt(observer !== subject || to === LIVE, tick, () => `${observer} believes itself ${to}`),
    }),
}

const stampsNeverDecrease: Invariant = {
  name: 'forward',
  sentence:
    'a stamp never decreases between restarts, unless its member was removed, declared dead or renamed, or the clock was set back',
  check(run) {
    const { nodes } = run.scenario
    const wrongClocks = nodesWithWrongClocks(run)
    const renamed = new Set(
      impersonationsIn(run).flatMap(({ node, as }) => (as.name === undefined ? [] : [node])),
    )
    const known = new Map<string, number>()
    // SWIM's confirm deletes a member at any incarnation, and the entry then shows the confirm's.
    const confirmed = new Set<string>()
    if (run.scenario.params.dialect === 'paper')
      visitEvents(run, {
        judge(tick, observer, subject, _from, to) {
          if (to === DEAD) confirmed.add(`${tick}/${observer}/${subject}`)
        },
      })
    visitEvents(run, {
      up(_tick, node) {
        for (let subject = 0; subject < nodes; subject++) known.delete(`${node}/${subject}`)
      },
      learn(tick, observer, subject, stamp) {
        const key = `${observer}/${subject}`
        // Each name has its own incarnation numbers.
        if (renamed.has(subject) || confirmed.has(`${tick}/${key}`)) return
        const before = known.get(key) ?? Number.NEGATIVE_INFINITY
        assertAt(stamp > before, tick, () => `the stamp of ${key} goes from ${before} to ${stamp}`)
        known.set(key, stamp)
      },
      judge(_tick, observer, subject, _from, to) {
        // A removed or dead member may return with any stamp, unless stamps are timestamps and the observer's
        // clock is correct.
        const isForgotten = run.protocol.stamp !== 'timestamp' || wrongClocks.has(observer)
        if ((to === REMOVED || to === DEAD) && isForgotten) known.delete(`${observer}/${subject}`)
      },
    })
  },
}

const stampsWereIssued: Invariant = {
  name: 'invented',
  sentence: 'every stamp was issued by its member, or arrived in a corrupted message',
  check(run) {
    const { nodes } = run.scenario
    const announced = new Set<string>()
    /** The stamps announced so far, by member. */
    const stamps = Array.from({ length: nodes }, () => new Set<number>())
    // A node may forward an accusation whose incarnation it does not adopt, and with it a flipped bit.
    const mayBeForwardedFlip = (subject: number, stamp: number): boolean =>
      run.protocol.stamp === 'incarnation' &&
      garbled.size > 0 &&
      [...(stamps[subject] ?? [])].some((other) => isPowerOfTwo(Math.abs(stamp - other)))
    /** The stamps each node has held since it last started, and ever (for restarts that keep their state). */
    const known = Array.from({ length: nodes }, () => new Set<string>())
    const ever = Array.from({ length: nodes }, () => new Set<string>())
    const garbled = new Set<string>()
    const restored = statefulRestarts(run)
    const impersonating = new Set(impersonationsIn(run).map(({ node }) => node))
    const { acquainted } = run.scenario.params
    /** The initial stamp of nodes that start with full member lists. */
    let first: number | null = null
    visitEvents(run, {
      up(tick, node) {
        known[node] = restored.has(`${tick}/${node}`) ? new Set(ever[node]) : new Set()
      },
      garbled: (_tick, from, seq) => garbled.add(`${from}/${seq}`),
      learn(tick, observer, subject, stamp, from, seq) {
        const key = `${subject}/${stamp}`
        if (acquainted === true && tick === 0 && from < 0) {
          first ??= stamp
          if (stamp === first) known[observer]?.add(key)
        }
        if (observer === subject || garbled.has(`${from}/${seq}`) || mayBeForwardedFlip(subject, stamp)) {
          announced.add(key)
          stamps[subject]?.add(stamp)
        }
        // Another member's stamp must come from a message, unless the node held it before. The exception is a
        // node with two names: its stamp under one name appears once it is dead under the other.
        const hasSource =
          announced.has(key) && (from >= 0 || observer === subject || impersonating.has(subject))
        assertAt(
          hasSource || (from < 0 && known[observer]?.has(key) === true),
          tick,
          () => `${observer} learns the unissued stamp ${key} from ${from}`,
        )
        known[observer]?.add(key)
        ever[observer]?.add(key)
      },
    })
  },
}

const changesChain: Invariant = {
  name: 'continuous',
  sentence: 'each belief change starts from the previous belief',
  check(run) {
    const { nodes } = run.scenario
    const beliefs = new Map<string, number>()
    visitEvents(run, {
      down(_tick, node) {
        for (let subject = 0; subject < nodes; subject++) beliefs.delete(`${node}/${subject}`)
      },
      judge(tick, observer, subject, from, to) {
        const key = `${observer}/${subject}`
        const before = beliefs.get(key) ?? 0
        assertAt(
          from === before && to !== from,
          tick,
          () => `the belief ${key} changes from ${from} to ${to}, but was ${before}`,
        )
        beliefs.set(key, to)
      },
    })
  },
}

/** Whether a whole number is a power of two. */
function isPowerOfTwo(value: number): boolean {
  let rest = value
  while (rest > 1) rest /= 2
  return rest === 1
}

function nodesWithWrongClocks(run: FinishedRun): ReadonlySet<number> {
  return new Set(
    faultScheduleOf(run).activeFaults.flatMap(({ action, fault }) =>
      fault.category === 'clock' ? [fault.node(action)] : [],
    ),
  )
}

/** Returns the restarts that keep their state, as `tick/node`. */
function statefulRestarts(run: FinishedRun): ReadonlySet<string> {
  return new Set(
    scheduledEventsOf(faultScheduleOf(run), run.protocol.persistsState).flatMap(({ at, change }) =>
      change?.does === 'restart' && change.memory ? [`${at}/${change.node}`] : [],
    ),
  )
}

export const BELIEF_INVARIANTS = [believesSelfAlive, stampsNeverDecrease, stampsWereIssued, changesChain]
