/** The limits of the algorithms themselves: the causes for which a list may stay wrong for good. */
import { ORIGINAL_ENTRY } from '../../src/session/original-system.ts'
import { DEAD, isFailed, LIVE, REMOVED, STALE, SUSPECT, UNKNOWN } from '../../src/sim/core/members/belief.ts'
import { perObject } from '../../src/sim/core/per-object.ts'
import { findProtocol, type Message } from '../../src/sim/core/protocol.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { MONITOR } from '../../src/sim/protocols/central.ts'
import { quorumOf } from '../../src/sim/protocols/redis/failure-detection.ts'
import { hear } from './play.ts'
import { settle, type Unsettled, type WrongEntry, withActions } from './settling.ts'

interface Limit {
  /** The entries of the protocol menu that have it. */
  readonly entries: readonly string[]
  /** The words with which docs/protocols.md names it. */
  readonly named: string
  /** Actions that bring it about among five nodes. */
  readonly example: readonly object[]
  /** Set if it takes more nodes, and bad luck. */
  readonly exampleCluster?: { readonly nodes: number; readonly seed: number }
  /** The only faults of the menu that may bring it about on their own. */
  readonly singleFaults: readonly string[]
  /** Whether the end state or the trace shows that it is the cause of a wrong entry. */
  explains(entry: WrongEntry, run: Unsettled): boolean
}

const kill = (node: number, at = 200) => ({ at, kind: 'kill', node })
const split = { at: 200, kind: 'partition', members: '0-1' }
const heal = { at: 2200, kind: 'heal' }

export const LIMITS: readonly Limit[] = [
  {
    entries: ['timestamps', ORIGINAL_ENTRY, 'heartbeats', 'phi', 'swim'],
    named: 'Groups that do not list each other can meet only at a running seed node',
    example: [
      kill(0),
      kill(1),
      kill(2),
      { at: 300, kind: 'restart', node: 3 },
      { at: 300, kind: 'restart', node: 4 },
    ],
    singleFaults: [],
    explains: (entry, run) =>
      (entry.belief === UNKNOWN || isDueToFaults(entry, run)) &&
      areApart(entry, run, (node) => [...believedIn(run, node, LIVE, SUSPECT), ...seedsIn(run, node)]),
  },
  {
    entries: ['heartbeats'],
    named: 'a dead member can keep coming back',
    example: [
      kill(1, 120),
      { at: 130, kind: 'partition', members: '0-5' },
      kill(2, 250),
      { at: 260, kind: 'freeze', node: 0 },
      { at: 310, kind: 'heal' },
      { at: 310, kind: 'thaw', node: 0 },
    ],
    exampleCluster: { nodes: 12, seed: 505 },
    singleFaults: [],
    explains: ({ member }, run) => !run.hosts[member] && wasHeardLate(member, run),
  },
  {
    entries: ['swim'],
    named: 'Two members that have declared each other dead never contact each other again',
    example: [split, heal],
    singleFaults: ['partition', 'swizzle'],
    explains({ observer, member }, run) {
      // A node that is alone joins again, so this limit does not excuse it.
      const hasGivenUp = (node: number, other: number): boolean => {
        const peers = run.hosts[node] ? believedIn(run, node, LIVE, SUSPECT) : []
        return peers.length > 0 && !peers.includes(other)
      }
      // A node that has started since then has never heard of the member, because its peers hold it dead.
      const isDead = run.wrong.some((one) => [observer, member].includes(one.member) && one.belief === DEAD)
      return isDead && hasGivenUp(observer, member) && hasGivenUp(member, observer)
    },
  },
  {
    entries: ['ring'],
    named: 'An announcement is sent only once',
    example: [split, heal],
    singleFaults: ['partition', 'swizzle', 'firewall'],
    explains({ observer, member, belief }, run) {
      const { missed, lostAbout } = historyOf(run)
      if (lostAbout.has(member)) return true
      // A running member stays dead if it misses the verdict, or if the observer misses its refutation.
      if (belief === DEAD)
        return missed.has(`${member} gone ${member}`) || missed.has(`${observer} hello ${member}`)
      return missed.has(`${observer} gone ${member}`)
    },
  },
  {
    entries: ['central'],
    named: 'While node 0 is down, no failure is detected, not even its own',
    example: [kill(MONITOR)],
    singleFaults: ['kill', 'leave'],
    explains: (_entry, run) => run.hosts[MONITOR] === null && settlesWithMonitor(run),
  },
  {
    entries: ['redis'],
    named: 'A running member that was removed stays out',
    example: [{ at: 200, kind: 'remove', node: 3, by: 0 }],
    singleFaults: ['remove'],
    explains: ({ belief }) => belief === REMOVED,
  },
  {
    entries: ['redis'],
    named: 'Without a majority, no failure is declared',
    example: [kill(0), kill(1), kill(2)],
    singleFaults: [],
    explains({ observer, member, belief }, run) {
      const masters = believedIn(run, observer, LIVE, SUSPECT, DEAD)
      const voters = masters.filter((node) => run.hosts[node] && isFailedOrSuspect(run, node, member))
      return belief === SUSPECT && !run.hosts[member] && voters.length + 1 < quorumOf(masters.length + 1)
    },
  },
  {
    entries: ['redis'],
    named: 'A new node stays out if its handshake times out',
    example: [split, { at: 210, kind: 'join', node: 5, through: 0 }, heal],
    singleFaults: [],
    explains({ observer, member, belief }, run) {
      const informants = reachedFrom(observer, (node) => (run.hosts[node] ? believedIn(run, node, LIVE) : []))
      const isApart = belief === UNKNOWN && !informants.has(member)
      return isApart && [observer, member].some((node) => wasJoinDisturbed(node, run))
    },
  },
]

export const limitsOf = (entry: string) => LIMITS.filter(({ entries }) => entries.includes(entry))

/** Returns the wrong entries that none of the limits accounts for. */
export function unexplainedBy(limits: readonly Limit[], run: Unsettled | null): WrongEntry[] {
  return run?.wrong.filter((entry) => !limits.some((limit) => limit.explains(entry, run))) ?? []
}

/** The other members about which a running node holds one of these beliefs. */
function believedIn({ hosts }: Unsettled, node: number, ...wanted: number[]): number[] {
  const { beliefs } = hosts[node].members()
  return [...beliefs.keys()].filter((member) => member !== node && wanted.includes(beliefs[member]))
}

const isFailedOrSuspect = (run: Unsettled, node: number, member: number) =>
  believedIn(run, node, SUSPECT, DEAD).includes(member)

const seedsIn = ({ hosts }: Unsettled, node: number) => hosts[node].snapshot().seeds

function reachedFrom(first: number, next: (node: number) => readonly number[]): ReadonlySet<number> {
  const reached = new Set([first])
  for (const node of reached) for (const other of next(node)) reached.add(other)
  return reached
}

/** Whether two running nodes are in groups between which nobody calls, in either direction. */
function areApart(
  { observer, member }: WrongEntry,
  { hosts }: Unsettled,
  calledBy: (node: number) => number[],
) {
  const running = [...hosts.keys()].filter((node) => hosts[node])
  const called = hosts.map((host, node) => (host ? calledBy(node) : []))
  const linked = (node: number) =>
    running.filter((other) => called[node].includes(other) || called[other].includes(node))
  return running.includes(member) && !reachedFrom(observer, linked).has(member)
}

/**
 * Whether the observer gave the member up in the wake of an act or a lost message. For one timeout a node still calls
 * the dead, and a second one passes until its own entry is stale. After that, the survivors must hold together.
 */
function isDueToFaults({ observer, member, belief }: WrongEntry, run: Unsettled): boolean {
  const { actions, params } = run.scenario
  // φ goes on calling a stale member, and SWIM forgets the dead only when a node is alone.
  if (params.tFailMs === undefined) return belief === REMOVED
  const { verdictTicks, lossTicks } = historyOf(run)
  const verdict = verdictTicks.get(`${observer} ${member}`)
  const ticks = ((2 * Number(params.tFailMs)) / params.roundMs + 1) * params.ticksPerRound
  return [...actions.map(({ at }) => at), ...lossTicks].some(
    (tick) => tick <= verdict && verdict <= tick + ticks,
  )
}

/** Whether the lists settle once the central monitor is restarted. */
const settlesWithMonitor = perObject(({ scenario, tick }: Unsettled) => {
  const restart = { at: tick, kind: 'restart', node: MONITOR }
  return settle(withActions({ scenario }, [...scenario.actions, restart])) === null
})

/**
 * Whether a member's counter first returned to a node that had removed it because another node had got it too late. A node
 * sends a counter for T_fail, and keeps it for T_cleanup.
 */
function wasHeardLate(member: number, run: Unsettled): boolean {
  const { tFailMs, tCleanupMs, roundMs, ticksPerRound } = run.scenario.params
  const marginTicks = ((Number(tCleanupMs) - Number(tFailMs)) / roundMs) * ticksPerRound
  const learned = historyOf(run).learned.filter((one) => one.member === member)
  const lastStamp = Math.max(...learned.map(({ stamp }) => stamp))
  const last = learned.filter(({ stamp }) => stamp === lastStamp)
  const returns = last.findIndex(
    ({ process }, index) => last.findIndex((one) => one.process === process) < index,
  )
  return returns > 0 && last[returns - 1].tick - last[0].tick > marginTicks
}

/** Whether a message between a new node and its contact was lost, one of them stopped, or the contact is such a node. */
function wasJoinDisturbed(node: number, run: Unsettled): boolean {
  const { actions } = run.scenario
  const join = actions.find((action) => action.kind === 'join' && action.node === node)
  if (!join) return false
  const pair = [node, join.through]
  const hasStopped = actions.some(
    (action) =>
      action.at >= join.at &&
      ['kill', 'leave', 'restart', 'freeze'].includes(action.kind) &&
      pair.includes(action.node),
  )
  const { lossyLinks } = historyOf(run)
  const hasLost = lossyLinks.has(pair.join(' ')) || lossyLinks.has(pair.toReversed().join(' '))
  return hasStopped || hasLost || wasJoinDisturbed(join.through, run)
}

/** Plays the run again, with its events. */
const historyOf = perObject(({ scenario, hosts, tick: endTick }: Unsettled) => {
  const { entries, messageKinds } = findProtocol(scenario, LOCAL_REGISTRY)
  const lossTicks = new Set<number>()
  /** The ring's announcements, and the members about which the network has lost one. */
  const sent: Message[] = []
  const lostAbout = new Set<number>()
  /** As `sender receiver`. */
  const lossyLinks = new Set<string>()
  const onTransmit = (message: Message, isLost: boolean): void => {
    if (isLost) lossTicks.add(message.sentTick)
    if (isLost) lossyLinks.add(`${message.from} ${message.to}`)
    if (!['gone', 'hello', 'back'].includes(messageKinds[message.kind].name)) return
    sent.push(message)
    if (isLost) for (const { member } of entries(message.body, message.kind)) lostAbout.add(member)
  }
  /** By observer and member: when it was last marked stale, or removed without that. */
  const verdictTicks = new Map<string, number>()
  /** By node: the messages that its current process has read. */
  const read: Set<string>[] = []
  const startTicks: number[] = []
  const learned: { tick: number; process: string; member: number; stamp: number }[] = []
  hear(createLocalEngine({ scenario, registry: LOCAL_REGISTRY, onTransmit }).run(endTick), {
    up(tick, node) {
      read[node] = new Set()
      startTicks[node] = tick
    },
    learn(tick, observer, member, stamp) {
      if (!hosts[member])
        learned.push({ tick, process: `${observer} ${startTicks[observer]}`, member, stamp })
    },
    deliver: (_tick, from, seq, to) => read[to].add(`${from} ${seq}`),
    judge(tick, observer, member, from, to) {
      if (isFailed(to) && from !== STALE) verdictTicks.set(`${observer} ${member}`, tick)
    },
  })
  /** As `receiver kind member`: the ring's announcements whose latest copy the receiver has not read. */
  const missed = new Set<string>()
  for (const { from, seq, to, kind, body } of sent)
    for (const { member } of entries(body, kind)) {
      const key = `${to} ${messageKinds[kind].name} ${member}`
      if (read[to]?.has(`${from} ${seq}`)) missed.delete(key)
      else missed.add(key)
    }
  return { verdictTicks, lossTicks, lossyLinks, learned, lostAbout, missed }
})
