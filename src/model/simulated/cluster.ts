/**
 * The parts of `Cluster` that are the same for a full trace and for round samples, such as node states and
 * faults.
 */

import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../session/session.ts'
import { readNode } from '../../session/view-state.ts'
import type { FaultSchedule } from '../../sim/core/actions/schedule.ts'
import { latestPerObject } from '../../sim/core/per-object.ts'
import { detectsFailures, kindsInUse } from '../../sim/core/protocol.ts'
import { LEFT, NOT_YET } from '../../sim/core/records/event.ts'
import { type Frame, isRunning } from '../../sim/trace/frame.ts'
import { createCuts, cutSides } from '../../sim/trace/queries/partitions.ts'
import {
  type ActualState,
  type Badge,
  type Cluster,
  type Network,
  type Spread,
  WHOLE_NETWORK,
} from '../cluster.ts'
import { idsUpTo } from '../lists/member-lists.ts'
import { type DialCircle, LIMIT, type Metric } from '../presenters/presenter.ts'
import { presenterFor } from '../presenters/registry.ts'
import { describeActualState, describeNodeState, nodeBadges, runTimeBase } from './actual-state.ts'
import { beliefsShown } from './beliefs.ts'
import { losesAllMessages } from './sides.ts'

export function simulatedParts(run: Run, t: Messages) {
  const { frame, protocol, viewState } = run
  const presenter = presenterFor(protocol)
  return {
    size: frame.nodes,
    recording: run.trace,
    position: run.shownTick / run.trace.ticksPerRound,
    motion: motionOf(run),
    label: t.graph.label,
    order: idsUpTo(frame.nodes),
    // A click may come from the picture of a larger cluster that has just been replaced.
    selected: readNode(viewState.get().selected, frame.nodes) ?? null,
    name: nodeName,
    state: (node: number) => actualState(frame, node),
    observes: (node: number) => isRunning(frame, node),
    beliefs: beliefsShown(protocol),
    detectsFailures: detectsFailures(protocol),
    topology: presenter.topology({ run, frame: presenter.frameOf(run), t }),
    network: networkAt(run.schedule, Math.floor(frame.tick)),
    messageKinds: protocol.messageKinds,
    kindsInUse: kindsInUse(protocol, run.schedule.scenario.params),
    muted: viewState.get().muted,
    accusations: () => [],
    note: (node: number) => describeActualState(frame, node, runTimeBase(run), t),
    describeState: (node: number) => describeNodeState(run, node, t),
    badges(node: number): Badge[] {
      const { clock, slow } = nodeBadges(run, node, t)
      const badges: Badge[] = []
      const role = presenter.roleOf?.(node, t)
      if (role) badges.push({ icon: null, text: role })
      if (clock) badges.push({ icon: 'clock', text: clock })
      if (slow) badges.push({ icon: 'slow', text: slow })
      return badges
    },
  }
}

export function motionOf({ player, shownTick }: Run): Cluster['motion'] {
  const { playing, cursorTick } = player.store.get()
  if (playing) return 'playing'
  return cursorTick === shownTick ? 'still' : 'stepping'
}

export function actualState(
  { up, frozen, reason }: Frame,
  node: number,
): Exclude<ActualState, 'logged' | 'unknown'> {
  if (up[node] === 1) return frozen[node] === 1 ? 'paused' : 'running'
  if (reason[node] === NOT_YET) return 'absent'
  return reason[node] === LEFT ? 'left' : 'killed'
}

export const networkAt = latestPerObject((schedule: FaultSchedule, tick: number): Network => {
  const cuts = createCuts(schedule)
  // A loss of 100% is drawn like any other loss.
  if (!cuts.any(tick) || losesAllMessages(schedule, tick)) return WHOLE_NETWORK
  // Treat every node as up, so that a killed node keeps its side and leaves no hole in the partition's
  // border.
  const sides = cutSides(schedule, tick, new Uint8Array(schedule.scenario.nodes).fill(1))
  return {
    sides: sides.includes(1) ? sides : null,
    cutLinks: cuts.linksAt(tick).map(({ low, high }) => [low, high]),
    isCut: (from, to) => cuts.isCut(from, to, tick),
  }
})

/** Removes a metric's shades, which would single out a node that has nothing to do with the topic. */
export function unshaded(metric: Metric): Metric {
  return { ...metric, shade: () => 0 }
}

/** While an update is followed, the dial's radius covers a multiple of this many rounds. */
const DIAL_ROUNDS = 4

/**
 * Adapts a metric for following an update: a node's dial distance becomes the round in which the update
 * reached it.
 */
export function followingMetric(run: Run, t: Messages, metric: Metric, spread: Spread): Metric {
  let latest = 0
  for (let node = 0; node < run.frame.nodes; node++) latest = Math.max(latest, spread.round(node) ?? 0)
  const rounds = DIAL_ROUNDS * Math.max(1, Math.ceil(latest / DIAL_ROUNDS))
  const circles = [0.5, 1].map(
    (share): DialCircle => ({ distance: share * LIMIT, label: t.picture.round(share * rounds) }),
  )
  const shading = {
    shade: (node: number) => (spread.has(node) ? 1 : 0),
    shadeKey: t.picture.shades.followed(spread.origin),
  }
  return {
    ...metric,
    // Rumour mongering keeps its own shading, which also shows the nodes that have stopped spreading the
    // rumour.
    ...(!spread.isRumour && shading),
    name: t.picture.arrange.round,
    centre: spread.origin,
    distance(node) {
      const round = spread.round(node)
      return round === null ? null : (LIMIT * round) / rounds
    },
    step: LIMIT / rounds,
    band: () => null,
    circles,
    limit: undefined,
    zones: [],
    distanceKey: t.picture.distances.spread,
  }
}
