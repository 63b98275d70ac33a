/**
 * Presenters for the three baseline protocols without gossip: all-to-all, central monitor and ring. Their
 * nodes know every address that they need from the start.
 */
import { DEAD, LIVE } from '../../sim/core/members/belief.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import type { MemberListRow } from '../lists/member-lists.ts'
import { DEFAULT_PRESENTER, timeoutColumns } from './defaults.ts'
import { NO_TIMEOUT, type NodePair, type Presenter, type Source } from './presenter.ts'
import { silenceTimer, timeLeft } from './timers.ts'

const MONITOR = 0

const knowsAddress = (): boolean => true

/** Whether an observer still lists another member as alive. */
function isAwaited(observer: number, { member, belief }: MemberListRow): boolean {
  return observer !== member && belief === LIVE
}

export const allToAll: Partial<Presenter> = {
  topology: ({ t }) => ({
    shape: 'mesh',
    meaning: t.picture.legend.address,
    pairs: () => null,
    knowsAddress,
  }),
}

export const central: Partial<Presenter> = {
  purposeOf: (kind) => (kind === 'request' ? 'beat' : kind),
  watches: (_source, observer) => observer === MONITOR,
  roleOf: (node, t) => (node === MONITOR ? t.lists.monitor : null),
  columns(source) {
    if (source.run.schedule.scenario.code) return DEFAULT_PRESENTER.columns(source)
    const { timeout } = timeoutColumns(source, Number(source.run.schedule.scenario.params.tFailMs))
    return {
      ...DEFAULT_PRESENTER.columns(source),
      explanation: source.t.sentences.rules[source.frame.up[MONITOR] === 1 ? 'monitor' : 'monitorDown'],
      // Only the monitor has a timeout. The others adopt its verdicts.
      timeout: (observer, member) => (observer === MONITOR && timeout?.(observer, member)) || NO_TIMEOUT,
      summary(observer, row) {
        const { trustsMonitor, reasons } = source.t.sentences
        if (row.belief === DEAD) return { reason: reasons.monitor }
        const isTold = observer !== MONITOR && row.member !== MONITOR && isAwaited(observer, row)
        return isTold ? { evidence: trustsMonitor } : {}
      },
    }
  },
  topology: ({ frame, t }) => ({
    shape: 'star',
    meaning: t.picture.legend.heartbeats,
    pairs: () => [...frame.up.keys()].flatMap((node) => (node === MONITOR ? [] : [[MONITOR, node]])),
    knowsAddress,
  }),
}

/** The members that a node calls (direction 1) or monitors (direction −1), and those that it skips as dead. */
function ringNeighbours({ run, frame }: Pick<Source, 'run' | 'frame'>, node: number, direction: number) {
  const { nodes, beliefs } = frame
  const { watchers, repair } = run.schedule.scenario.params
  const [found, skipped]: [number[], number[]] = [[], []]
  for (let step = 1; step < nodes && found.length < Number(watchers); step++) {
    const other = (node + direction * step + nodes) % nodes
    if (!repair || beliefs[node * nodes + other] !== DEAD) found.push(other)
    else skipped.push(other)
  }
  return { found, skipped }
}

export const ring: Partial<Presenter> = {
  ignoresDead: ({ repair }) => repair === true,
  watches: (source, observer, member) => ringNeighbours(source, observer, -1).found.includes(member),
  columns: (source) => ({
    ...DEFAULT_PRESENTER.columns(source),
    explanation: source.t.sentences.rules.ring,
    timeout: (observer, member) => timeLeft(source, silenceTimer(source, observer, member)),
    // Label the members that this node monitors. It gets no heartbeats from the others, so without the label
    // their old entries would look like missed failures.
    remark: (observer, member) =>
      ringNeighbours(source, observer, -1).found.includes(member) ? source.t.lists.watched : '',
    summary(observer, row) {
      const { untilTold, reasons } = source.t.sentences
      if (row.belief === DEAD) return { reason: reasons.watcher }
      const isTold =
        isAwaited(observer, row) && !ringNeighbours(source, observer, -1).found.includes(row.member)
      return isTold ? { evidence: untilTold } : {}
    },
  }),
  topology(source) {
    const { frame, t } = source
    // Include the neighbours that are skipped as dead, so that the graph can draw their links as broken.
    const pairsOf = (node: number): NodePair[] =>
      [1, -1]
        .map((direction) => ringNeighbours(source, node, direction))
        .flatMap(({ found, skipped }) => [...found, ...skipped])
        .map((other) => [node, other])
    const pairs = (): NodePair[] =>
      [...frame.up.keys()].filter((node) => isRunning(frame, node)).flatMap(pairsOf)
    return { shape: 'ring', meaning: t.picture.legend.heartbeats, pairs, knowsAddress }
  },
}
