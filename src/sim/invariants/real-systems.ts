/**
 * Invariants of the real systems (memberlist, Cassandra, Redis Cluster) and the heartbeat detectors that a
 * simulation can easily miss.
 */
import { DEAD, LIVE, REMOVED, SUSPECT } from '../core/members/belief.ts'
import { LINK_COPY } from '../core/records/event.ts'
import {
  assertAt,
  type FinishedRun,
  faultScheduleOf,
  type Invariant,
  impersonationsIn,
  visitEvents,
} from './invariant.ts'

const fullListsUseStreams: Invariant = {
  name: 'carried',
  sentence: 'memberlist sends full member lists over streams, and no stream is duplicated or corrupted',
  protocols: ['swim'],
  check(run) {
    const { params } = run.scenario
    const kinds = run.protocol.messageKinds
    const streams = new Set<string>()
    const assertNotStream = (tick: number, from: number, seq: number): void =>
      assertAt(
        !streams.has(`${from}/${seq % LINK_COPY}`),
        tick,
        () => `the stream ${from}/${seq} is duplicated or corrupted`,
      )
    visitEvents(run, {
      send(tick, from, seq, _to, _due, kind, _bytes, isStream) {
        const isList = kinds[kind]?.name.startsWith('push-pull') === true
        assertAt(
          !isList || isStream === (params.dialect !== 'paper'),
          tick,
          () => `${from}/${seq} uses the wrong transport`,
        )
        if (seq >= LINK_COPY) assertNotStream(tick, from, seq)
        if (isStream) streams.add(`${from}/${seq}`)
      },
      copied: (tick, from, seq) => assertNotStream(tick, from, seq),
      garbled: (tick, from, seq) => assertNotStream(tick, from, seq),
    })
  },
}

const noContactWithRemoved: Invariant = {
  name: 'aloof',
  sentence:
    'a memberlist node never contacts a removed member, unless asked to or another member has that address',
  protocols: ['swim'],
  check(run) {
    if (run.scenario.params.dialect === 'paper') return
    const { dialect, rejoinMs } = run.scenario.params
    // It is asked to join its seeds again and again.
    if (dialect === 'memberlist' && rejoinMs !== 0) return
    const removed = new Set<string>()
    const joins = new Set(
      faultScheduleOf(run).activeFaults.flatMap(({ action, fault }) =>
        fault.category === 'process' && fault.change(action).does === 'join'
          ? [`${action.at}/${action.node}`]
          : [],
      ),
    )
    const shared = new Set(impersonationsIn(run).map(({ as }) => as.address))
    visitEvents(run, {
      up(_tick, node) {
        for (const pair of [...removed]) if (pair.startsWith(`${node}/`)) removed.delete(pair)
      },
      judge(_tick, observer, subject, _from, to) {
        if (to === REMOVED) removed.add(`${observer}/${subject}`)
        else removed.delete(`${observer}/${subject}`)
      },
      send(tick, from, _seq, to, _due, kind) {
        if (run.protocol.messageKinds[kind]?.name !== 'push-pull' || joins.has(`${tick}/${from}`)) return
        if (shared.has(to)) return
        assertAt(!removed.has(`${from}/${to}`), tick, () => `${from} contacts ${to}, which it has removed`)
      },
    })
  },
}

const readmitsOnlyNewer: Invariant = {
  name: 'readmitted',
  sentence: 'in the SWIM paper’s dialect, a dead member returns only with a higher incarnation',
  protocols: ['swim'],
  check(run) {
    if (run.scenario.params.dialect !== 'paper') return
    const stamps = new Map<string, number>()
    const deletedAt = new Map<string, number>()
    visitEvents(run, {
      learn: (_tick, observer, subject, stamp) => stamps.set(`${observer}/${subject}`, stamp),
      judge(tick, observer, subject, from, to) {
        const pair = `${observer}/${subject}`
        const stamp = stamps.get(pair) as number
        if (to === DEAD) deletedAt.set(pair, stamp)
        if (from !== DEAD || to === REMOVED) return
        const isNewer = stamp > (deletedAt.get(pair) as number)
        assertAt(isNewer, tick, () => `${observer} readmits ${subject} at incarnation ${stamp}`)
      },
    })
  },
}

const noFailureBeforeTimeout: Invariant = {
  name: 'patient',
  sentence: 'no member is marked failed before it has been silent for T_fail on the monotonic clock',
  protocols: ['heartbeats', 'all-to-all'],
  check(run) {
    const { monotonicOf } = faultScheduleOf(run)
    const lastHeardMs = new Map<string, number>()
    const endedMs: number[] = []
    /** What caused the current step: state restored at start, a timer or a message. */
    let cause: 'memory' | 'clock' | 'message' = 'memory'
    visitEvents(run, {
      down(tick, node) {
        endedMs[node] = monotonicOf(node).at(tick)
      },
      up(tick, node) {
        cause = 'memory'
        // The observer's downtime does not count as silence of the other members.
        const awayMs = monotonicOf(node).at(tick) - (endedMs[node] ?? 0)
        for (const [pair, ms] of lastHeardMs)
          if (pair.startsWith(`${node}/`)) lastHeardMs.set(pair, ms + awayMs)
      },
      wake: () => {
        cause = 'clock'
      },
      deliver: () => {
        cause = 'message'
      },
      learn(tick, observer, subject) {
        if (cause !== 'memory') lastHeardMs.set(`${observer}/${subject}`, monotonicOf(observer).at(tick))
      },
      judge(tick, observer, subject, from) {
        // Only timeouts count. A member that leaves announces it in a message.
        if (cause !== 'clock' || from !== LIVE) return
        const silentMs = monotonicOf(observer).at(tick) - (lastHeardMs.get(`${observer}/${subject}`) ?? 0)
        const isLong = silentMs > Number(run.scenario.params.tFailMs)
        assertAt(isLong, tick, () => `${observer} marks ${subject} failed after ${silentMs} ms`)
      },
    })
  },
}

const countersNeverDecrease: Invariant = {
  name: 'ascending',
  sentence: 'a heartbeat counter never decreases, even across a restart',
  protocols: ['all-to-all', 'ring', 'central', 'phi'],
  check(run) {
    const drifting = driftingNodes(run)
    const counts: number[] = []
    visitEvents(run, {
      learn(tick, observer, subject, count) {
        // A slow clock can fall behind the rounds already counted.
        if (observer !== subject || drifting.has(subject)) return
        assertAt(
          count >= (counts[subject] ?? Number.NEGATIVE_INFINITY),
          tick,
          () => `the counter of ${subject} decreases to ${count}`,
        )
        counts[subject] = count
      },
    })
  },
}

const aliveOnlyAfterEcho: Invariant = {
  name: 'echoed',
  sentence: 'in Cassandra, no member is marked alive before it has answered an echo',
  protocols: ['phi'],
  check(run) {
    if (run.scenario.params.form !== 'cassandra') return
    const kinds = new Map<string, string | undefined>()
    let answered = -1
    visitEvents(run, {
      send: (_tick, from, seq, _to, _due, kind) =>
        kinds.set(`${from}/${seq}`, run.protocol.messageKinds[kind]?.name),
      up: () => {
        answered = -1
      },
      wake: () => {
        answered = -1
      },
      deliver(_tick, from, seq) {
        answered = kinds.get(`${from}/${seq % LINK_COPY}`) === 'echo-reply' ? from : -1
      },
      judge(tick, observer, subject, _from, to) {
        const hasEchoed = observer === subject || subject === answered
        assertAt(to !== LIVE || hasEchoed, tick, () => `${observer} believes ${subject} live without an echo`)
      },
    })
  },
}

const quarantineIgnoresUpdates: Invariant = {
  name: 'quarantined',
  sentence: 'in Cassandra, updates about a removed member are ignored during its quarantine',
  protocols: ['phi'],
  check(run) {
    const { form, quarantineMs } = run.scenario.params
    if (form !== 'cassandra') return
    const { monotonicOf } = faultScheduleOf(run)
    const removedMs = new Map<string, number>()
    visitEvents(run, {
      up(_tick, node) {
        for (const pair of [...removedMs.keys()]) if (pair.startsWith(`${node}/`)) removedMs.delete(pair)
      },
      judge(tick, observer, subject, _from, to) {
        const pair = `${observer}/${subject}`
        const nowMs = monotonicOf(observer).at(tick)
        const sinceMs = nowMs - (removedMs.get(pair) ?? Number.NEGATIVE_INFINITY)
        assertAt(
          sinceMs > Number(quarantineMs),
          tick,
          () => `${observer} accepts an update about ${subject} after ${sinceMs} ms`,
        )
        if (to === REMOVED) removedMs.set(pair, nowMs)
        else removedMs.delete(pair)
      },
    })
  },
}

function driftingNodes(run: FinishedRun): ReadonlySet<number> {
  return new Set(
    faultScheduleOf(run).activeFaults.flatMap(({ action, fault }) =>
      fault.category === 'clock' && fault.drift ? [fault.node(action)] : [],
    ),
  )
}

export const REAL_SYSTEM_INVARIANTS = [
  fullListsUseStreams,
  noContactWithRemoved,
  readmitsOnlyNewer,
  noFailureBeforeTimeout,
  countersNeverDecrease,
  aliveOnlyAfterEcho,
  quarantineIgnoresUpdates,
]

const failNeedsTwoReports: Invariant = {
  name: 'voted',
  sentence: 'in Redis Cluster, no member is flagged FAIL before two nodes have flagged it PFAIL',
  protocols: ['redis'],
  check(run) {
    const suspecters = Array.from({ length: run.scenario.nodes }, () => new Set<number>())
    visitEvents(run, {
      judge(tick, observer, subject, _from, to) {
        if (to !== SUSPECT && to !== DEAD) return
        const all = suspecters[subject]?.add(observer).size ?? 0
        assertAt(to === SUSPECT || all > 1, tick, () => `${observer} flags ${subject} FAIL on its own`)
      },
    })
  },
}

const oneProcessPerName: Invariant = {
  name: 'unique',
  sentence: 'a memberlist node never lists two processes with the same name at once',
  protocols: ['swim'],
  check(run) {
    if (run.scenario.params.dialect === 'paper') return
    const conflicts = nameConflicts(run)
    const listed = new Set<string>()
    visitEvents(run, {
      up(_tick, node) {
        for (const pair of [...listed]) if (pair.startsWith(`${node}/`)) listed.delete(pair)
      },
      judge(tick, observer, subject, _from, to) {
        if (to === LIVE || to === SUSPECT) listed.add(`${observer}/${subject}`)
        else listed.delete(`${observer}/${subject}`)
        for (const [one, other] of conflicts)
          assertAt(
            observer === one ||
              observer === other ||
              !(listed.has(`${observer}/${one}`) && listed.has(`${observer}/${other}`)),
            tick,
            () => `${observer} lists ${one} and ${other}, which have the same name`,
          )
      },
    })
  },
}

/**
 * Returns [newcomer, owner] pairs: a node that first started under the name of one that was never renamed.
 */
function nameConflicts(run: FinishedRun): readonly (readonly [number, number])[] {
  const { absent } = faultScheduleOf(run)
  const identities = impersonationsIn(run)
  const isRenamed = (node: number): boolean => identities.some((identity) => identity.node === node)
  const timesOf = (node: number): number => identities.filter((identity) => identity.node === node).length
  return identities.flatMap(({ node, as: { name } }) =>
    name !== undefined && absent.has(node) && timesOf(node) === 1 && !isRenamed(name)
      ? [[node, name] as const]
      : [],
  )
}

export const AGREEMENT_INVARIANTS = [failNeedsTwoReports, oneProcessPerName]
