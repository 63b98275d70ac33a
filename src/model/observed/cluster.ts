/**
 * Adapts a full trace to the read model as one node sees it. The result holds nothing that this node cannot know,
 * except `viewpoint.facts` once the truth is revealed.
 */

import { greatest } from 'd3'
import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../session/session.ts'
import { isFailed, isSuspectedOrFailed, LIVE, REMOVED, UNKNOWN } from '../../sim/core/members/belief.ts'
import { detectsFailures, kindsInUse } from '../../sim/core/protocol.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { capabilitiesOf } from '../capabilities.ts'
import { type Caption, type Cluster, WHOLE_NETWORK } from '../cluster.ts'
import { NO_CHANGES } from '../lists/changes.ts'
import { idsUpTo } from '../lists/member-lists.ts'
import { readMemberLists } from '../lists/rows.ts'
import type { Metric } from '../presenters/presenter.ts'
import { presenterFor } from '../presenters/registry.ts'
import { mayHaveSaidGoodbye } from '../presenters/summary.ts'
import { beliefsShown } from '../simulated/beliefs.ts'
import { actualState, motionOf } from '../simulated/cluster.ts'
import { describeFailedSearch } from '../simulated/current-step.ts'
import { NO_VERDICTS } from '../verdicts.ts'
import type { Viewpoint } from '../viewpoint.ts'
import { readFacts } from './facts.ts'
import { informantOf, ownFrame, ownMessages, ownStep, ownTick } from './knowledge.ts'
import {
  describeEntry,
  describeList,
  describeStep,
  explainEntry,
  type Knowledge,
  questionOf,
  truthOf,
} from './sentences.ts'

const NO_METRIC: Metric = {
  centre: null,
  shade: () => 0,
  text: () => '',
  distance: () => null,
  step: 0,
  circles: [],
  zones: [],
  shadeKey: '',
  distanceKey: '',
}

export function readObservedCluster(run: Run, observer: number, t: Messages): Cluster {
  const { protocol, trace, schedule, viewState } = run
  const order = idsUpTo(run.frame.nodes)
  const step = ownStep(run, observer)
  const tick = ownTick(run, step)
  const knowledge = isRunning(run.frame, observer) ? knowledgeOf(run, observer, tick, t) : null
  const lists = knowledge?.lists ?? null
  const detects = detectsFailures(protocol)
  const belief = (node: number, member: number): number => {
    if (node !== observer || !lists) return UNKNOWN
    // A rumour's entry is not about a member, and its nodes know each other from the start.
    return detects || lists.capacity !== null ? lists.belief(node, member) : LIVE
  }
  const ownState = actualState(run.frame, observer)
  const ownStateText = t.observer.stopped[ownState](observer)

  const { selected, hideTruth, muted } = viewState.get()
  const examined = selected !== null && selected !== observer && selected < order.length ? selected : null
  const subject = knowledge && (examined ?? latestAccused(knowledge))
  const facts = hideTruth ? null : readFacts(run, observer, t)
  const describe = (node: number): string => {
    if (node === observer) return ownStateText
    if (!knowledge) return nodeName(node)
    return describeEntry(knowledge, node)
  }

  const calls = () => (lists ? ownMessages(run, observer, step) : [])

  const words = (): Caption & { readonly hint: string } => {
    const line = (rule: string, text: string, hint = '') => ({
      rule: `observer-${rule}`,
      text,
      hint,
      phase: null,
    })
    if (!knowledge) return line('stopped', ownStateText)
    const failedSearch = describeFailedSearch(run, t)
    if (failedSearch) return line('no-step', failedSearch)
    const truth = facts && truthOf(knowledge, facts, examined)
    if (step) {
      const sent = step.sends.length > 0 ? t.observer.hints.sent(observer) : ''
      const hint = examined === null ? sent : describeEntry(knowledge, examined)
      return line('step', describeStep(knowledge, step), truth?.text ?? hint)
    }
    if (truth) return line('truth', truth.text, truth.hint)
    if (examined === null && hasJustActed(run))
      return line('secret', t.observer.secret.done(observer), t.observer.secret.next)
    const text = examined === null ? describeList(knowledge) : describeEntry(knowledge, examined)
    return line('belief', text, questionOf(knowledge, examined))
  }

  const viewpoint: Viewpoint = {
    observer,
    lists,
    changes: (node, member) =>
      lists &&
      node === observer &&
      (step?.learned.includes(member) || step?.changes.some((one) => one.member === member))
        ? lists.row(node, member)
        : null,
    clockMs: schedule.clockOf(observer).at(tick),
    subject,
    explanation: () => (knowledge && subject !== null ? explainEntry(knowledge, subject, calls()) : ''),
    hint: () => words().hint,
    facts,
  }
  const round = Math.floor(Math.max(0, run.frame.tick - 1) / trace.ticksPerRound)
  return {
    ...capabilitiesOf(run),
    viewpoint,
    hasAllPairs: false,
    hasActualStates: false,
    size: order.length,
    order,
    recording: trace,
    moment: [
      trace,
      run.frame.tick,
      trace.wordsOf(round),
      schedule,
      run.details.version,
      observer,
      subject,
      hideTruth,
    ],
    position: run.shownTick / trace.ticksPerRound,
    motion: motionOf(run),
    label: t.observer.heading(observer, !hideTruth),
    focus: observer,
    isFocusInTrouble: false,
    selected: examined,
    click: (node) => viewState.dispatch({ type: 'select', node: node === examined ? observer : node }),
    name: nodeName,
    state: (node) => (node === observer ? ownState : 'unknown'),
    observes: (node) => node === observer && lists !== null,
    beliefs: beliefsShown(protocol),
    belief,
    checkVerdict: NO_VERDICTS,
    left: (node, member) => (node === observer ? (lists?.left(node, member) ?? null) : null),
    detectsFailures: detects,
    topology: {
      shape: 'mesh',
      pairs: () => order.map((member) => [observer, member]),
      knowsAddress: (node, member) => belief(node, member) === LIVE,
    },
    metric: NO_METRIC,
    lists: null,
    changes: () => NO_CHANGES,
    spread: null,
    network: WHOLE_NETWORK,
    messageKinds: protocol.messageKinds,
    kindsInUse: kindsInUse(protocol, schedule.scenario.params),
    muted,
    messages: () => [],
    calls,
    step: null,
    merge: null,
    accusations: () => [],
    note: () => '',
    badges: () => [],
    describeState: describe,
    describe(node) {
      const fact = facts?.get(node)
      return fact ? `${describe(node)} · ${fact.label}` : describe(node)
    },
    describePair: ({ subject: member }) => describe(member),
    caption() {
      const { text, rule, phase } = words()
      return { text, rule, phase }
    },
  }
}

/** Whether the user has broken something at this instant. They know that much, whatever it was. */
function hasJustActed({ store, frame }: Run): boolean {
  const change = store.get().history.at(-1)?.change
  return change?.kind === 'act' && change.action.at < frame.tick && frame.tick <= change.action.at + 1
}

function knowledgeOf(run: Run, observer: number, tick: number, t: Messages): Knowledge {
  const { protocol, trace, schedule } = run
  const frame = ownFrame(trace, presenterFor(protocol).frameOf(run), observer, tick)
  const lists = { ...readMemberLists({ ...run, frame }, t, frame), checkVerdict: NO_VERDICTS }
  const { params, code } = schedule.scenario
  const toldBy = (member: number): number | null =>
    isFailed(lists.belief(observer, member)) ? informantOf(run, observer, member) : null
  return {
    protocol,
    observer,
    others: idsUpTo(frame.nodes).filter((node) => node !== observer),
    lists,
    clockMs: schedule.clockOf(observer).at(tick),
    informantOf: toldBy,
    goodbyeOf: (member) => (mayHaveSaidGoodbye({ run, frame }, member) ? toldBy(member) : null),
    // A script may judge by any rule.
    timeoutMs: protocol.bySilence && !code ? Number(params.tFailMs) : null,
    t,
  }
}

/** Returns the accused member that the observer heard of last. One that it has removed is an older story. */
function latestAccused({ observer, others, lists }: Knowledge): number | null {
  const { nodes, learnedTicks } = lists.frame
  const accused = others.filter((member) => isSuspectedOrFailed(lists.belief(observer, member)))
  const listed = accused.filter((member) => lists.belief(observer, member) !== REMOVED)
  return (
    greatest(listed.length > 0 ? listed : accused, (member) => learnedTicks[observer * nodes + member]) ??
    null
  )
}
