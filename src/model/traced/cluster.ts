/** Adapts a full trace to the read model. */

import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../session/session.ts'
import { deliveryAt, spreadingUpdate } from '../../session/steps/deliveries.ts'
import { followedIn } from '../../session/subject/followed.ts'
import { isAboutFailure, subjectOf } from '../../session/subject/subject.ts'
import { ABSENT, beliefName } from '../../sim/core/members/belief.ts'
import { beliefCountsOf } from '../../sim/trace/queries/detection.ts'
import { tracedCapabilities } from '../capabilities.ts'
import { traceFacts } from '../caption/facts.ts'
import { captionOf } from '../caption/rules.ts'
import type { Cluster } from '../cluster.ts'
import { changesInRound, NO_CHANGES } from '../lists/changes.ts'
import type { MemberLists } from '../lists/member-lists.ts'
import { readMemberLists } from '../lists/rows.ts'
import type { FocusEntries } from '../presenters/presenter.ts'
import { presenterFor } from '../presenters/registry.ts'
import { describeNodeState } from '../simulated/actual-state.ts'
import { beliefsShown, describeCell } from '../simulated/beliefs.ts'
import { followingMetric, simulatedParts } from '../simulated/cluster.ts'
import { choosingParts, isChoosing } from './chosen-calls.ts'
import { focusProbe } from './focus-probe.ts'
import { tracedCalls, tracedMessages } from './messages.ts'
import { retriesSeeds } from './seed-retries.ts'
import { tracedSpread } from './spread.ts'
import { readStep, showStep } from './step.ts'

export function readTracedCluster(run: Run, t: Messages): Cluster {
  const { protocol, trace } = run
  const presenter = presenterFor(protocol)
  const lists = readMemberLists(run, t)
  const { frame } = lists
  const { nodes, beliefs, stamps } = frame
  const capabilities = tracedCapabilities(protocol)
  const followed = followedIn(run)
  const spread = followed && tracedSpread(run, followed)
  const focus = subjectOf(run).member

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
  const reading = readStep(run, t)
  const step = reading && {
    ...showStep(run, t, reading),
    ...(spreadingUpdate(run) && { followed: null }),
    isDelivery: deliveryAt(run, reading.step.after) !== null,
    before: () => ({
      ...readTracedCluster({ ...run, frame: reading.before.frame }, t),
      changes: () => NO_CHANGES,
    }),
  }
  const { caller } = run.player.store.get()
  const round = Math.floor(Math.max(0, frame.tick - 1) / trace.ticksPerRound)

  return {
    ...capabilities,
    ...simulatedParts(run, t),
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
    ],
    focus,
    belief,
    checkVerdict: lists.checkVerdict,
    left: lists.left,
    metric: spread ? followingMetric(run, t, metric, spread) : metric,
    lists,
    changes: () => step?.changes ?? changesInRound(run, t, lists),
    spread,
    messages: () => tracedMessages(run, lists, focus),
    calls: () => (isChoosing(run) ? [] : tracedCalls(run)),
    probe: () => (isChoosing(run) ? [] : focusProbe(run, focus, t)),
    isAboutFailure: () => isAboutFailure(run),
    retriesSeeds: () => retriesSeeds(run),
    describe: (node) => lists.table?.describeNode(node) ?? describeNode(run, lists, node, t),
    step,
    merge: reading && !step?.isDelivery ? reading.merge : null,
    describePair: (pair) => describeCell(run, pair, t),
    caption: () => captionOf(traceFacts({ run, lists, spread, reading }, t), t),
  }
}

/** Describes a node's actual state and the others' beliefs about it, or one observer's belief. */
function describeNode(run: Run, lists: MemberLists, node: number, t: Messages): string {
  const { observer } = run.viewState.get()
  const name = nodeName(node)
  // An open tooltip may still refer to a node of the previous, larger cluster.
  if (node >= run.frame.nodes) return name
  if (observer !== null && node !== observer)
    return `${name}: ${describeCell(run, { observer, subject: node }, t)}`
  const opinions = beliefCountsOf(presenterFor(run.protocol).frameOf(run), node)
  const sentences = beliefsShown(run.protocol).flatMap((belief) => {
    const count = opinions[belief] as number
    if (count === 0) return []
    const sentence = t.graph.opinions[beliefName(belief)](count)
    const isWrong = lists.members.some((other) => lists.checkVerdict(other, node, belief))
    return isWrong ? t.verdicts.wrongly(sentence) : sentence
  })
  return t.graph.node(name, describeNodeState(run, node, t), sentences)
}
