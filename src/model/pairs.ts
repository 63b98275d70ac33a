/** The data that the matrix view needs besides a cluster's beliefs, for each kind of recording. */

import { sum } from 'd3'
import type { Messages } from '../locales/index.ts'
import { nodeName } from '../locales/node-name.ts'
import type { RoundSamples } from '../session/samples/round-samples.ts'
import type { Run, Session } from '../session/session.ts'
import { type Pair, selectPair } from '../session/view-state.ts'
import { ABSENT, LIVE } from '../sim/core/members/belief.ts'
import {
  type BeliefBlocks,
  BLOCK_KINDS,
  type BlockPosition,
  blockSide,
  OBSERVER_DOWN,
  type RoundSample,
} from '../sim/core/records/round-sample.ts'
import { type Frame, isRunning } from '../sim/trace/frame.ts'
import type { Cluster } from './cluster.ts'
import type { MemberLists } from './lists/member-lists.ts'
import { mutedOf } from './muted.ts'
import { showsStamps } from './presenters/registry.ts'
import { describeBeliefCounts } from './read-lists.ts'
import { describeBelief } from './simulated/beliefs.ts'
import { inspectNode } from './simulated/click.ts'
import { sidesShown } from './simulated/sides.ts'
import { createVerdictCheck, type VerdictCheck } from './verdicts.ts'

export interface Pairs {
  /**
   * The nodes that have a row (`observers`) and a column (`members`). A block is listed under its first node.
   */
  readonly observers: readonly number[]
  readonly members: readonly number[]
  /** An introduction that explains how to read the matrix. */
  readonly lead: string
  /** The beliefs that the user has hidden in the legend, as indexes into BELIEFS. */
  readonly hidden: ReadonlySet<number>
  describe(pair: Pair): string
  isSelected(pair: Pair): boolean
  /** Selects or deselects a pair. For real logs it selects the pair's member, and in a matrix of blocks it does nothing. */
  toggle(pair: Pair): void
  readonly entries?: Entries
  readonly blocks?: Blocks
}

/** Extra matrix data that only a full trace has, because it records every entry of every member list. */
export interface Entries {
  readonly selected: Pair | null
  /** The node from whose point of view the user is looking at the cluster, if any. */
  readonly observer: number | null
  readonly hasAges: boolean
  /** The age of an entry's stamp as a fraction of the timeout; null if the entry has no stamp. */
  age(observer: number, member: number): number | null
  /**
   * Each node's side of the partition or, without one, its group according to the nodes' beliefs. Indexed by
   * node.
   */
  sides(): Int32Array
  /** Replaces `lead` where the cells have room for their numbers. */
  readonly numbersLead: string
  /** Tests whether the other run has a different belief for a pair. Null outside a comparison. */
  readonly differs: ((pair: Pair) => boolean) | null
  describeBriefly(pair: Pair): string
}

/** The matrix of a large cluster, which has too many pairs to draw. Each cell is a square block of pairs. */
export interface Blocks {
  readonly nodes: number
  /** The number of nodes along each side of a block. */
  readonly side: number
  /** The block that is selected at first. It contains the focus member's column. */
  readonly initial: BlockPosition
  /**
   * Sampled beliefs for every block, and all pairs of the selected block. Computed only while a block is
   * selected.
   */
  readonly sample: BeliefBlocks | undefined
  readonly checkVerdict: VerdictCheck
  select(block: BlockPosition | null): void
}

/** Returns the matrix data for the recording that is shown. `other` is the other run of a comparison. */
export function readPairs(run: Session, cluster: Cluster | null, t: Messages, other?: Run): Pairs | null {
  const { simulation } = run
  if (simulation === null) return cluster && loggedPairs(cluster, t)
  if (simulation.samples) return sampledPairs(simulation, simulation.samples, t)
  return cluster && tracedPairs(simulation, cluster, t, other)
}

/** For protocols without a timeout, a stamp counts as old after this many rounds. */
const OLD_ROUNDS = 20

function tracedPairs(run: Run, cluster: Cluster, t: Messages, other?: Run): Pairs {
  const { order, lists } = cluster
  const { pair: selected, observer, muted } = run.viewState.get()
  const { tFailMs, roundMs } = run.schedule.scenario.params
  const oldMs = typeof tFailMs === 'number' ? Math.max(1, tFailMs) : OLD_ROUNDS * roundMs
  const followed = cluster.spread && (cluster.spread.isRumour ? t.matrix.rumour : t.matrix.followed)
  const stampOf = (observer: number, member: number): number => lists?.stamp(observer, member) ?? ABSENT
  const isSelected = (pair: Pair): boolean =>
    pair.observer === selected?.observer && pair.subject === selected.subject
  return {
    observers: order,
    members: lists?.members ?? order,
    lead: [t.matrix.lead, lists?.ageMs && t.matrix.fading, followed].filter(Boolean).join(t.steps.space),
    hidden: mutedOf(muted, []).beliefs,
    describe: cluster.describePair,
    isSelected,
    toggle(pair) {
      if (!isSelected(pair)) inspectNode(run, pair.observer)
      selectPair(run.viewState, isSelected(pair) ? null : pair)
    },
    entries: {
      selected,
      observer,
      hasAges: Boolean(lists?.ageMs),
      age(observer, member) {
        if (stampOf(observer, member) === ABSENT) return null
        return (lists?.ageMs?.(observer, member) ?? 0) / oldMs
      },
      sides: () => sidesShown(run),
      numbersLead: [lists && describeEntries(run, lists, t), followed].filter(Boolean).join(t.steps.space),
      differs: other ? (pair) => beliefDiffers(run.frame, other.frame, pair.observer, pair.subject) : null,
      describeBriefly: (pair) => describeBelief(run, pair, t),
    },
  }
}

/** Whether an observer that is running in both frames has different beliefs about a member. */
export function beliefDiffers(here: Frame, there: Frame, observer: number, member: number): boolean {
  if (observer === member || Math.max(observer, member) >= Math.min(here.nodes, there.nodes)) return false
  if (!isRunning(here, observer) || !isRunning(there, observer)) return false
  return here.beliefs[observer * here.nodes + member] !== there.beliefs[observer * there.nodes + member]
}

/** Says what the number and the bar of an entry are. */
function describeEntries({ protocol }: Run, { headings, drains }: MemberLists, t: Messages): string {
  const { matrix } = t
  const value = showsStamps(protocol) ? matrix.stamps[protocol.stamp] : matrix.value(headings.value)
  if (!drains) return value
  return value + t.steps.space + matrix.timeLeft
}

/**
 * The matrix for real logs. Only members whose log was loaded have a row. Selecting a cell selects its
 * column's member, so that the panel lists that member's events.
 */
function loggedPairs({ order, observes, selected, click, describePair }: Cluster, t: Messages): Pairs {
  const observers = order.filter(observes)
  return {
    observers,
    members: order,
    lead: t.replay.matrix.lead(order.length - observers.length),
    hidden: new Set(),
    describe: describePair,
    isSelected: ({ subject }) => subject === selected,
    toggle: ({ subject }) => click(subject),
  }
}

function sampledPairs(run: Run, samples: RoundSamples, t: Messages): Pairs {
  const { nodes } = run.schedule.scenario
  const side = blockSide(nodes)
  const starts = Array.from({ length: Math.ceil(nodes / side) }, (_, block) => block * side)
  const { current } = samples
  const sample = current?.blocks
  const lead = sample ? describeBlocks(sample, current, t) : t.largeCluster.blocks.sampling
  const initial = { row: 0, column: Math.min(Math.floor(samples.member / side), starts.length - 1) }
  return {
    observers: starts,
    members: starts,
    lead,
    hidden: mutedOf(run.viewState.get().muted, []).beliefs,
    describe: () => lead,
    // The block under the matrix's cursor is always the selected one, so there is nothing to toggle.
    isSelected: () => true,
    toggle: () => undefined,
    blocks: {
      nodes,
      side,
      initial,
      sample,
      checkVerdict: createVerdictCheck(run, run.frame),
      select: samples.selectBlock,
    },
  }
}

/** Names the first and the last node of a block. */
export function blockRange(block: number, side: number, nodes: number): readonly [string, string] {
  return [nodeName(block * side), nodeName(Math.min(nodes, (block + 1) * side) - 1)]
}

function describeBlocks(blocks: BeliefBlocks, round: RoundSample, t: Messages): string {
  const { side, place, pairs, asked, counts } = blocks
  const { all, selected, sampled } = t.largeCluster.blocks
  const nodes = round.up.length
  const percent = t.format.percent(withKnownExceptions(liveShare(counts), round))
  const observers = blockRange(place.row, side, nodes).join('–')
  const members = blockRange(place.column, side, nodes).join('–')
  const block = selected(observers, members, describeBeliefCounts(pairs, t))
  return `${all(percent)} ${block} ${sampled(side, asked)}`
}

/**
 * The blocks skip most members, and so may miss the one that has failed. Keeps their share from reading as all or
 * none if the round's other figures show an exception.
 */
function withKnownExceptions(share: number, { up, beliefs, live }: RoundSample): number {
  const pairs = up.length ** 2
  const livePairs = Math.round(live * pairs)
  // The total can be a round old, so a first detection shows only in the focus member's column.
  const isAccused = beliefs.some((belief, observer) => up[observer] === 1 && belief !== LIVE)
  if (share === 1 && (isAccused || livePairs < sum(up) * up.length)) return 1 - 1 / pairs
  return share === 0 ? livePairs / pairs : share
}

/** Returns the share of sampled pairs in which the member is believed alive. */
export function liveShare(counts: Uint8Array): number {
  let [live, all] = [0, 0]
  counts.forEach((count, at) => {
    if (at % BLOCK_KINDS === OBSERVER_DOWN) return
    all += count
    if (at % BLOCK_KINDS === LIVE) live += count
  })
  return all === 0 ? 0 : live / all
}
