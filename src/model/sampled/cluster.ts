/** Adapts a large cluster's round samples to the read model. They hold only the beliefs about the focus member. */

import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../session/session.ts'
import { followedIn, spreadsRumour } from '../../session/topic/followed.ts'
import { ABSENT, UNKNOWN } from '../../sim/core/members/belief.ts'
import type { RoundSample } from '../../sim/core/records/round-sample.ts'
import { SAMPLED } from '../capabilities.ts'
import { sampleFacts } from '../caption/facts.ts'
import { captionOf } from '../caption/rules.ts'
import { type Cluster, LOST_AT, type Overview, type ShownMessage } from '../cluster.ts'
import { NO_CHANGES } from '../lists/changes.ts'
import type { MemberLists } from '../lists/member-lists.ts'
import { presenterFor } from '../presenters/registry.ts'
import { describeStamp } from '../presenters/stamps.ts'
import { memberListsOf } from '../read-lists.ts'
import { describeNodeState } from '../simulated/actual-state.ts'
import { describeVerdict } from '../simulated/beliefs.ts'
import { clickNode } from '../simulated/click.ts'
import { followingMetric, simulatedParts, unshaded } from '../simulated/cluster.ts'
import { newestStamp, stampIndexIn } from './counts.ts'
import { observerCounts, type SampledRun } from './failures.ts'
import { wasAccusedRecently } from './false-positives.ts'
import { spreadInSamples } from './spread.ts'
import { describeStatus } from './status.ts'

export function readSampledCluster(run: Run, t: Messages): Cluster | null {
  const { samples, frame, protocol } = run
  const sample = samples?.current
  if (!samples || !sample || sample.up.length !== frame.nodes) return null
  const focus = sample.member
  const sampled = { samples, schedule: run.schedule, events: run.events }
  const counts = countsIn(sampled, sample)
  const lists = memberListsOf(run, t)
  const followed = followedIn(run)
  const spread = followed && spreadInSamples(run, followed)
  const stamp = spread?.stamp ?? null
  const belief = (node: number): number => sample.beliefs[node] as number
  const metric = presenterFor(protocol).metric(
    { run, frame, t },
    {
      focus,
      lists,
      belief,
      stamp: (node) => lists.stamp(node, focus),
      newest: () => newestStamp(sample),
    },
  )
  const parts = simulatedParts(run, t)
  const isAccused = counts.detected > 0 || wasAccusedRecently(sampled, sample)
  const isFocusInTrouble =
    parts.detectsFailures && (parts.network.sides !== null || !parts.observes(focus) || isAccused)
  const ownMetric = isFocusInTrouble ? unshaded(metric) : metric
  return {
    ...SAMPLED,
    ...parts,
    click: (node) => clickNode(run, node),
    moment: [sample, run.schedule, parts.network.sides, stamp, spread && samples.version],
    focus,
    isFocusInTrouble,
    belief: (observer, member) => (member === focus ? belief(observer) : UNKNOWN),
    checkVerdict: lists.checkVerdict,
    left: lists.left,
    metric: spread ? followingMetric(run, t, metric, spread) : ownMetric,
    lists: null,
    focusEntries: lists,
    changes: () => NO_CHANGES,
    spread,
    messages() {
      const progress = parts.position - sample.round
      const next = progress > 0 && progress < 1 ? samples.at(sample.round + 1) : null
      if (next === null) return []
      return callsToShow(sample, next, parts.selected ?? focus, stamp).map((call) =>
        messageAt(call, sample.round * run.trace.ticksPerRound, progress),
      )
    },
    calls: () => [],
    step: null,
    merge: null,
    overview: {
      counts,
      blocks: sample.blocks,
      status: () => describeStatus({ ...sampled, protocol, frame }, sample, t),
    },
    describe: (node) => describeNode(run, sample, lists, node, t),
    describePair: (pair) => describeVerdict(lists, pair, t),
    caption: () => captionOf(sampleFacts({ run, lists, spread, reading: null }, sample, counts, t), t),
  }
}

function countsIn(run: SampledRun, sample: RoundSample): Overview['counts'] {
  return { round: sample.round, ...observerCounts(run, sample) }
}

interface Call {
  readonly from: number
  readonly to: number
  readonly isLost: boolean
  readonly isNews: boolean
}

/**
 * Limits on the messages animated per round: those that carry the followed update, and the selected node's
 * own. More could not be told apart, and a seed node alone can have thousands.
 */
const MAX_CARRIERS = 80
const MAX_OWN = 24

const calls = new WeakMap<RoundSample, { readonly key: string; readonly shown: readonly Call[] }>()

/**
 * Selects the messages to animate between two samples: those from or to `node`, and those whose sender had
 * the followed stamp while their receiver did not. The latter are included even if another message delivered
 * it first.
 */
export function callsToShow(before: RoundSample, next: RoundSample, node: number, stamp: number | null) {
  const key = `${node} ${stamp}`
  const known = calls.get(next)
  if (known?.key === key) return known.shown
  const first = stamp === null ? before.stamps.length : stampIndexIn(before, stamp)
  const hasUpdate = (holder: number): boolean => (before.has[holder] as number) >= first
  const carriers: Call[] = []
  const own: Call[] = []
  next.lost.forEach((lost, message) => {
    const from = next.calls[2 * message] as number
    const to = next.calls[2 * message + 1] as number
    const isNews = hasUpdate(from) && !hasUpdate(to)
    if (isNews) carriers.push({ from, to, isLost: lost === 1, isNews })
    else if (from === node || to === node) own.push({ from, to, isLost: lost === 1, isNews })
  })
  const shown = [...thinOut(carriers, MAX_CARRIERS), ...thinOut(own, MAX_OWN)]
  calls.set(next, { key, shown })
  return shown
}

function thinOut<Item>(items: readonly Item[], max: number): readonly Item[] {
  const every = Math.ceil(items.length / max)
  return items.filter((_, index) => index % every === 0)
}

/**
 * Samples record neither send times nor message kinds, so every message looks the same and takes the whole
 * round.
 */
function messageAt({ from, to, isLost, isNews }: Call, sentTick: number, progress: number): ShownMessage {
  const hasDied = isLost && progress > LOST_AT
  return {
    from,
    to,
    isNews,
    seq: null,
    kind: null,
    sentTick,
    progress: hasDied ? LOST_AT : progress,
    loss: hasDied ? 1 : null,
    isStream: false,
    rows: () => null,
  }
}

/** Describes a node's actual state and its entry for the focus member. */
function describeNode(run: Run, sample: RoundSample, lists: MemberLists, node: number, t: Messages): string {
  const state = `${nodeName(node)}: ${describeNodeState(run, node, t)}`
  if (sample.up[node] !== 1) return state
  if (spreadsRumour(run.protocol)) return `${state} · ${lists.row(node, sample.member).state}`
  if (node === sample.member) return state
  const stamp = lists.stamp(node, sample.member)
  const belief = describeVerdict(lists, { observer: node, subject: sample.member }, t)
  return [state, belief, ...(stamp === ABSENT ? [] : [describeStamp(run.protocol, stamp, t)])].join(' · ')
}
