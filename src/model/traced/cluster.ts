/** Adapts a full trace to the read model. */

import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import { isOpeningRun, showsOpening } from '../../session/opening.ts'
import { isOriginalSystem } from '../../session/original-system.ts'
import type { Run } from '../../session/session.ts'
import { deliveryAt, spreadingUpdate } from '../../session/steps/deliveries.ts'
import { followedIn } from '../../session/topic/followed.ts'
import { isAboutFailure, isTroubled, topicOf } from '../../session/topic/topic.ts'
import { ABSENT, beliefName } from '../../sim/core/members/belief.ts'
import { beliefCountsOf } from '../../sim/trace/queries/detection.ts'
import { tracedCapabilities } from '../capabilities.ts'
import { traceFacts } from '../caption/facts.ts'
import { captionOf } from '../caption/rules.ts'
import { type Cluster, isCrowded } from '../cluster.ts'
import { changesInRound, NO_CHANGES } from '../lists/changes.ts'
import type { MemberLists } from '../lists/member-lists.ts'
import { readMemberLists } from '../lists/rows.ts'
import type { FocusEntries } from '../presenters/presenter.ts'
import { presenterFor } from '../presenters/registry.ts'
import { describeNodeState } from '../simulated/actual-state.ts'
import { beliefsShown, describeBelief, describeCell } from '../simulated/beliefs.ts'
import { clickNode } from '../simulated/click.ts'
import { followingMetric, simulatedParts, unshaded } from '../simulated/cluster.ts'
import { relays } from '../simulated/relay.ts'
import { explainedObserverOf } from '../why/observer.ts'
import { causesOf } from '../why/path.ts'
import { numberedHops } from '../why/sentences.ts'
import { choosingParts, isChoosing } from './chosen-calls.ts'
import { tracedCalls, tracedMessages } from './messages.ts'
import { tracedNews } from './news.ts'
import { neededSeeds, retriedSeeds } from './seed-retries.ts'
import { tracedSpread } from './spread.ts'
import { readStep, showStep } from './step.ts'
import { topicSidesOf } from './topic-sides.ts'

export function readTracedCluster(run: Run, t: Messages): Cluster {
  const { protocol, trace } = run
  const presenter = presenterFor(protocol)
  const lists = readMemberLists(run, t)
  const { frame } = lists
  const { nodes, beliefs, stamps } = frame
  const capabilities = tracedCapabilities(protocol)
  const followed = followedIn(run)
  const spread = followed && tracedSpread(run, followed)
  const reading = readStep(run, t)
  const topic = topicOf(run)
  // While the network is the topic, focus on the member that the step probes. The arrangement by age is exempt, because
  // its centre would keep changing.
  const showsProbed = topic.kind === 'network' && run.viewState.get().arrange !== 'age'
  const focus = (showsProbed ? reading?.step.probe?.target : undefined) ?? topic.member

  const stamp = (node: number): number => stamps[node * nodes + focus] as number
  let newest = ABSENT
  for (let node = 0; node < nodes; node++) newest = Math.max(newest, stamp(node))
  const belief = (observer: number, member: number): number => beliefs[observer * nodes + member] as number
  const entries: FocusEntries = {
    focus,
    lists,
    stamp,
    belief: (node) => belief(node, focus),
    newest: () => newest,
  }
  const metric = presenter.metric({ run, frame, t }, entries)
  const parts = simulatedParts(run, t)
  const isFocusInTrouble = parts.detectsFailures && (parts.network.sides !== null || isTroubled(run, focus))
  const topicSides = isFocusInTrouble ? topicSidesOf(run) : undefined
  const isUntouched = showsOpening(run)
  // Shading shows the entries for one member, which confuses a newcomer who has not selected one. The original system's
  // legend has no room to explain it, and bubbles replace it during a failure.
  const isOriginal = isOriginalSystem(run.schedule.scenario)
  const ownMetric = isFocusInTrouble || isOpeningRun(run) || isOriginal ? unshaded(metric) : metric
  const step = reading && {
    ...showStep(run, t, reading),
    ...(spreadingUpdate(run) && { followed: null }),
    isDelivery: deliveryAt(run, reading.step.after) !== null,
    before: () => ({
      ...readTracedCluster({ ...run, frame: reading.before.frame }, t),
      changes: () => NO_CHANGES,
    }),
  }
  // After a partition heals, only calls to seeds can reconnect sides that have removed each other, so badge those
  // seeds.
  const reconnectingSeeds = topicSides && parts.network.sides === null ? retriedSeeds(run) : []
  const markedSeeds = new Set([...reconnectingSeeds, ...neededSeeds(run, t)])
  const seedBadge = { icon: 'seed', text: t.picture.seedNode } as const
  const { caller } = run.player.store.get()
  const round = Math.floor(Math.max(0, frame.tick - 1) / trace.ticksPerRound)

  return {
    ...capabilities,
    ...parts,
    click: (node) => clickNode(run, node),
    ...choosingParts(run),
    moment: [
      trace,
      run.frame.tick,
      trace.wordsOf(round),
      run.schedule,
      run.details.version,
      focus,
      followed,
      caller,
      isUntouched,
      topicSides !== undefined,
    ],
    focus,
    isFocusInTrouble,
    topicSides,
    isUntouched,
    belief,
    checkVerdict: lists.checkVerdict,
    left: lists.left,
    metric: spread ? followingMetric(run, t, metric, spread) : ownMetric,
    lists,
    focusEntries: lists,
    changes: () => (isUntouched ? NO_CHANGES : (step?.changes ?? changesInRound(run, t, lists))),
    spread,
    messages: () => tracedMessages(run, lists, focus),
    calls: () => (isChoosing(run) ? [] : tracedCalls(run)),
    news: () => tracedNews(run, { focus, topicSides }),
    explained: () => explainedObserverOf(run),
    pathTo: (observer) => numberedHops(causesOf(run, observer, focus)).flat(),
    isAboutFailure: () => isAboutFailure(run),
    relays: relays(run, focus),
    isOriginal,
    retriesSeeds: () => retriedSeeds(run).length > 0,
    badges: (node) => [...parts.badges(node), ...(markedSeeds.has(node) ? [seedBadge] : [])],
    describe(node) {
      const own = lists.table?.describeNode(node) ?? describeNode(run, lists, node, t)
      if (node === focus || !parts.observes(node)) return own
      const pair = { observer: node, subject: focus }
      // A large cluster shows no cards, so add the node's entry for the focus member.
      if (isCrowded({ ...capabilities, ...parts, spread })) return `${own} · ${describeCell(run, pair, t)}`
      // Add the node's belief, because a shared bubble does not name its nodes. Omit the entry's age, which a screen
      // reader would announce continuously during playback.
      return isFocusInTrouble && !spread ? `${own} · ${describeBelief(run, pair, t)}` : own
    },
    step,
    merge: reading && !step?.isDelivery ? reading.merge : null,
    describePair: (pair) => describeCell(run, pair, t),
    caption: () => captionOf(traceFacts({ run, lists, spread, reading }, t), t),
  }
}

/** Describes a node's actual state and the others' beliefs about it. */
function describeNode(run: Run, lists: MemberLists, node: number, t: Messages): string {
  const name = nodeName(node)
  // An open tooltip may still refer to a node of the previous, larger cluster.
  if (node >= run.frame.nodes) return name
  const beliefCounts = beliefCountsOf(presenterFor(run.protocol).frameOf(run), node)
  const sentences = beliefsShown(run.protocol).flatMap((belief) => {
    const count = beliefCounts[belief] as number
    if (count === 0) return []
    const sentence = t.graph.opinions[beliefName(belief)](count)
    const isWrong = lists.members.some((other) => lists.checkVerdict(other, node, belief))
    return isWrong ? t.verdicts.wrongly(sentence) : sentence
  })
  return t.graph.node(name, describeNodeState(run, node, t), sentences)
}
