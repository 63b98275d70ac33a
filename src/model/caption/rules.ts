/**
 * The caption below every view, as an ordered list of rules. The first rule that returns a text wins, and the caption's
 * element carries its name as `data-rule`. A rule that only adds a sentence calls `rest()` for the text of the rules
 * below it, and `data-rule` then lists the next winner too.
 *
 * The text that a presenter, a link or a playlist gives a run replaces none of these. It stands above the stage, as
 * `presenter-caption`.
 */

import type { Messages } from '../../locales/index.ts'
import { showsOpening } from '../../session/opening.ts'
import { deliveryAt } from '../../session/steps/deliveries.ts'
import { explicitMember } from '../../session/topic/topic-reducer.ts'
import { LIVE } from '../../sim/core/members/belief.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { LEFT, NOT_YET } from '../../sim/core/records/event.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { countAware, detectionCountsOf } from '../../sim/trace/queries/detection.ts'
import type { Caption } from '../cluster.ts'
import { presenterFor } from '../presenters/registry.ts'
import { describeFailedSearch } from '../simulated/current-step.ts'
import { describeDelivery, describeSpread } from '../simulated/describe-spread.ts'
import { losesAllMessages } from '../simulated/sides.ts'
import { describeStorm } from '../storm.ts'
import { describeOutcomes, missesThisRound, possiblePartners } from '../traced/chosen-calls.ts'
import { stepCaption } from '../traced/step-caption.ts'
import {
  describeDelay,
  hasRefutedAll,
  isHeldAfterPause,
  presumedDeadBesides,
  presumesAnyDead,
} from './accusations.ts'
import { readUnusedSkew } from './clocks.ts'
import { expiredOnResume, type Facts, type Recordings } from './facts.ts'
import { areDetectedAtOnce, undetectableIn } from './failures.ts'
import { describeCut } from './harmless.ts'
import { countAcross, hasPartitionEnded, separateGroups } from './partition.ts'

/** Beside the focus member's accusation, the panel's count is enough for this many others. */
const FEW_OTHERS = 2

const RULES = [
  // Partners that the user chooses
  rule('pick-partner', 'trace', ({ run, caller }, t) => {
    return caller !== null && possiblePartners(run, caller).length > 0 && t.steps.calls.pick(caller)
  }),
  rule('no-partner', 'trace', ({ caller }, t) => caller !== null && t.steps.calls.nobody(caller)),
  rule('call-too-late', 'trace', ({ run, plan }, t) => {
    const isLate = plan.justChosen.some((call) => missesThisRound(run, call))
    return isLate && join(t, ...plan.sentences, t.steps.calls.late)
  }),
  rule('call-chosen-in-step', 'trace', ({ reading, plan }, t) => {
    return reading && plan.justChosen.length > 0 && join(t, ...plan.sentences)
  }),
  rule('call-outcomes', 'trace', ({ run, reading }, t, rest) => {
    const outcomes = describeOutcomes(run, t, reading?.step)
    return outcomes.length > 0 && join(t, ...outcomes, rest())
  }),
  rule('calls-planned', 'trace', ({ reading, plan, topic: { kind, member } }, t, rest) => {
    if (reading || plan.calls.length === 0) return null
    // The plan takes the place of a routine caption, but not of the topic that the calls steer.
    const isInPlan = plan.calls.some(({ node, to }) => node === member || to === member)
    const isRoutine = kind === 'run' || (kind === 'member' && isInPlan)
    return isRoutine ? join(t, ...plan.sentences) : join(t, rest(), ...plan.sentences)
  }),

  // What Next step or the search for an event has passed over
  rule('nothing-found', 'trace', ({ run }, t) => describeFailedSearch(run, t)),
  rule('rounds-later', 'trace', ({ report }, t, rest) => {
    return report && report.rounds > 1 && join(t, t.steps.later(report.rounds), rest())
  }),

  // The followed update
  rule('rumour-start', 'trace', ({ run, spread }, t) => {
    return spread?.isRumour && run.frame.tick === 0 && t.steps.rumourStart(spread.origin)
  }),
  rule('update-spreading', 'simulated', ({ run, spread, reading }, t) => {
    return spread && !reading && describeSpread(run, spread, t)
  }),
  rule('update-delivered', 'trace', ({ run, spread, reading }, t) => {
    const delivery = spread && reading && deliveryAt(run, reading.step.after)
    return delivery && describeDelivery(run, spread, delivery, t)
  }),
  rule('update-awaited', 'trace', ({ run, spread }, t, rest) => {
    return spread?.stamp === null && join(t, describeSpread(run, spread, t), rest())
  }),

  // A single step, or a round that is stepped slowly
  rule('single-step', 'trace', ({ run, reading }, t) => reading && stepCaption(run, t, reading)),
  rule('phase-merge', 'trace', ({ phase }, t) => {
    return phase?.name === 'merge' && t.narration.merging(phase.count, phase.updated)
  }),
  rule('phase-pick', 'trace', ({ phase }, t) => phase?.name === 'pick' && t.narration.picking(phase.count)),
  rule('phase-send', 'trace', ({ phase }, t) => phase?.name === 'send' && t.narration.sending(phase.count)),
  rule(
    'phase-reply',
    'trace',
    ({ phase }, t) => phase?.name === 'reply' && t.narration.replying(phase.count),
  ),

  // The run as a whole
  rule('nodes-starting', 'trace', ({ run }, t) => {
    const { status, scenario } = run.store.get()
    return status === 'starting' && t.narration.starting(scenario.nodes)
  }),
  rule('nothing-sent', 'trace', ({ run }, t) => run.frame.tick === 0 && t.narration.start),
  rule('first-screen', 'trace', ({ run }, t) => showsOpening(run) && t.narration.opening),
  rule('nobody-up', 'trace', ({ run }, t) => !run.frame.up.includes(1) && t.views.nobody),
  rule('message-storm', 'trace', ({ run }, t) => {
    // A fault takes over the caption, and the storm keeps its chart.
    const hasFault = run.store.get().scenario.actions.some(({ at }) => at < run.frame.tick)
    return !hasFault && describeStorm(run, t)
  }),

  // A partition. It does not explain a member that has stopped, so that member is still described.
  rule('clock-in-side', 'trace', ({ isSplit, clockInSide }, t, rest) => {
    const clock = isSplit() && clockInSide()
    return clock && join(t, rest(), t.narration.alsoClock(clock.node, clock.aheadMs))
  }),
  rule('all-lost', 'trace', ({ run, topic }, t) => {
    if (!losesAllMessages(run.schedule, run.frame.tick) || !detectsFailures(run.protocol)) return null
    if (topic.kind === 'member' || !isRunning(run.frame, topic.member)) return null
    const { alive, suspected, entries } = countAcross(run)
    return t.narration.allLost(alive, suspected, entries)
  }),
  rule('split-sides', 'trace', ({ run, topic, isSplit, sizes }, t) => {
    if (!isSplit() || topic.kind === 'member') return null
    if (!detectsFailures(run.protocol) || !isRunning(run.frame, topic.member)) return null
    const { alive, suspected, entries } = countAcross(run)
    const across = t.narration.across(sizes(), alive, suspected, entries)
    const needsVotes = presenterFor(run.protocol).countsReports && alive === 0 && suspected > 0
    return needsVotes ? join(t, across, t.narration.needsMajority) : across
  }),
  rule('split-member', 'trace', ({ run, isSplit, sizes }, t, rest) => {
    return (
      isSplit() &&
      `${losesAllMessages(run.schedule, run.frame.tick) ? t.narration.noneArrives : t.narration.partitioned(sizes())} ${rest()}`
    )
  }),
  rule('split-large-cluster', 'samples', ({ topic, isSplit, sizes }, t, rest) => {
    return topic.kind === 'network' && isSplit() && join(t, t.narration.partitioned(sizes()), rest())
  }),

  // A wrong clock
  rule('clock-was-wrong', 'simulated', ({ run, counts, formerSkew }, t, rest) => {
    const skew = formerSkew()
    if (!skew) return null
    const { believers } = skew.node === counts.node ? counts : detectionCountsOf(run.frame, skew.node)
    return join(t, rest(), t.narration.formerClock(skew.node, skew.aheadMs, believers === 0))
  }),
  rule('clock-wrong', 'simulated', ({ run, counts, topic, wrongClock }, t, rest) => {
    const clock = wrongClock()
    if (!clock) return null
    const { node, aheadMs, effect, accusations } = clock
    const cause = t.narration.wrongClock(node, aheadMs, effect)
    if (!isRunning(run.frame, counts.node))
      return join(t, rest(), effect === 'fast' ? cause : t.narration.observerClock(node, aheadMs))
    const isFocusChosen = topic.kind !== 'run' || explicitMember(run.viewState.get()) !== null
    if (node !== counts.node && isFocusChosen) return counts.detected > 0 && join(t, rest(), cause)
    if (accusations) return join(t, cause, t.narration.accusations(accusations))
    return node === counts.node && join(t, cause, rest())
  }),

  // A node whose seed nodes are all down
  rule('seeds-down', 'simulated', ({ counts, stranded }, t, rest) => {
    const alone = stranded()
    if (!alone) return null
    const isOther = alone.node !== counts.node
    const cause = t.narration.stranded(alone.node, alone.seeds, alone.knowsOnlySeeds, isOther)
    if (isOther) return join(t, rest(), cause)
    return alone.hasOthers ? join(t, cause, t.narration.cannotFind) : cause
  }),

  // What a pause or a partition has left behind
  rule('member-resumed', 'trace', ({ run, topic, isSplit, counts }, t, rest) => {
    const { member } = topic
    const expired = isSplit() || topic.kind === 'network' ? [] : expiredOnResume(run, member)
    const back = expired.filter(
      (other) => run.frame.beliefs[member * run.frame.nodes + other] === LIVE,
    ).length
    if (expired.length > 0 && presumesAnyDead(run, member)) {
      const resumed = t.narration.resumed(member, expired.length)
      return back > 0 ? join(t, resumed, t.narration.takenBack(back)) : resumed
    }
    if (back === 0) return null
    const takenBack = t.narration.resumedBriefly(member, back)
    return counts.detected > 0 ? join(t, takenBack, rest()) : takenBack
  }),
  rule('sides-reunited', 'trace', ({ healing }, t) => {
    const sides = healing()
    if (sides?.stage !== 'reunited') return null
    const how = sides.seedCall ? [t.narration.calledSeed(sides.seedCall.from, sides.seedCall.to)] : []
    return join(t, t.narration.reunited(sides.ms), ...how)
  }),
  rule('sides-meeting', 'trace', ({ healing }, t) => {
    const sides = healing()
    return sides?.stage === 'meeting' && t.narration.healing(sides.alive, sides.entries)
  }),
  rule('sides-apart', 'trace', ({ run, counts, healing, isAboutSides }, t) => {
    const sides = healing() ?? (isAboutSides() && counts.detected > 0 ? separateGroups(run) : null)
    return sides?.stage === 'apart' && t.narration.apart(sides.sizes, sides.awaited)
  }),
  rule('partition-ended', 'simulated', ({ run, topic, isSplit }, t, rest) => {
    const hasEnded = topic.kind === 'network' && !isSplit() && hasPartitionEnded(run)
    return hasEnded && join(t, t.narration.whole, rest())
  }),

  // Wrong verdicts.
  rule('member-back', 'simulated', ({ run, counts, comeback }, t) => {
    const back = comeback()
    const isHeld =
      presenterFor(run.protocol).countsReports && back?.member === counts.node && counts.suspicious === 0
    return back && t.narration[isHeld ? 'backButHeld' : 'back'](back.member, back.behind, back.observers)
  }),

  // A cut link that has not split the network
  rule('link-cut', 'trace', ({ run, counts, isAboutMember, isSplit }, t, rest) => {
    const cut = !isAboutMember && !isSplit() && counts.detected === 0 && describeCut(run, t)
    return cut && join(t, cut.name, ...(cut.outcome.length > 0 ? cut.outcome : [rest()]))
  }),

  // The focus member
  rule('protocol-status', 'trace', ({ run }, t) => {
    return presenterFor(run.protocol).describeStatus?.({ run, frame: run.frame, t })
  }),
  rule('never-known', 'simulated', ({ run, counts, hasCause }, t) => {
    const members = hasCause() ? [] : undetectableIn(run, counts)
    return members.length > 0 && t.narration.undetectable(counts.node, members)
  }),
  // The caption keeps to a crash, and tells only of the false positives that follow from it.
  rule('accused-after-failure', 'trace', ({ run, counts, lateNews }, t, rest) => {
    const accused = counts.truth === 'down' ? presumedDeadBesides(run, counts.node) : []
    const cause = accused.length > 0 ? lateNews(accused[0] as number) : null
    return cause?.kind === 'wasted' && join(t, rest(), t.narration.othersAccused(accused, false, cause))
  }),
  rule('detected-at-once', 'trace', ({ run, counts, failures, hasCause }, t, rest) => {
    const isAtOnce = !hasCause() && areDetectedAtOnce(run, counts)
    return isAtOnce && join(t, rest(), t.narration.atOnce(failures() !== null))
  }),
  rule('members-failed', 'simulated', ({ failures }, t) => {
    const all = failures()
    return all && t.narration.failures(all)
  }),
  // Tables and Matrix show a paused node's list, which the counts below leave out.
  rule('paused-uncounted', 'trace', ({ run: { frame }, counts }, t, rest) => {
    const paused = [...frame.frozen.keys()].filter(
      (node) => node !== counts.node && frame.up[node] === 1 && !isRunning(frame, node),
    )
    return paused.length > 0 && join(t, rest(), t.narration.uncounted(paused))
  }),
  rule('left-silently', 'trace', ({ run, downReason }, t, rest) => {
    const isSilent = presenterFor(run.protocol).leavesSilently && !run.schedule.scenario.code
    return downReason === LEFT && isSilent && join(t, rest(), t.narration.noGoodbye)
  }),
  rule('others-left', 'simulated', ({ run: { frame }, counts, downReason }, t, rest) => {
    const hasLeft = (node: number): boolean =>
      node !== counts.node && frame.up[node] !== 1 && frame.reason[node] === LEFT
    const others = downReason === LEFT ? [...frame.up.keys()].filter(hasLeft) : []
    return others.length > 0 && join(t, rest(), t.narration.alsoLeft(others))
  }),
  rule('member-left', 'simulated', ({ counts, downReason }, t) => {
    return downReason === LEFT && t.narration.left(counts.node, counts.believers, countAware(counts))
  }),
  rule('member-removed', 'trace', ({ run, counts }, t) => {
    if (!run.protocol.bySilence || run.schedule.scenario.code) return null
    const isRemoved = counts.truth === 'down' && counts.believers === 0 && counts.declaredDead > 0
    return isRemoved && t.narration.removed(counts.node, counts.declaredDead, countAware(counts))
  }),
  rule('member-not-joined', 'simulated', ({ counts, downReason }, t) => {
    return downReason === NOT_YET && t.narration.notJoined(counts.node)
  }),
  rule('member-failed', 'simulated', ({ run, counts }, t) => {
    const isFrozen = counts.truth !== 'down' && run.frame.frozen[counts.node] === 1
    if (counts.truth !== 'down' && !isFrozen) return null
    return t.narration.failed({
      ...counts,
      isFrozen,
      noticed: counts.detected,
      observers: countAware(counts),
    })
  }),
  rule('messages-delayed', 'trace', ({ run, topic }, t) => {
    const delay = topic.kind !== 'member' && describeDelay(run, t)
    const accused = delay ? presumedDeadBesides(run, null) : []
    return delay && accused.length > 0 && join(t, delay, t.narration.othersAccused(accused, false))
  }),
  // The picture keeps to one member. An accusation of it is the whole story, unless many more are accused.
  rule('others-accused', 'trace', ({ run, counts, lateNews }, t, rest) => {
    const accused = presumedDeadBesides(run, counts.node)
    const isAlso = counts.detected > counts.suspicious
    if (accused.length <= (isAlso ? FEW_OTHERS : 0)) return null
    const found = lateNews(isAlso ? counts.node : (accused[0] as number))
    // A pause or a restart explains only one of several verdicts.
    const isAboutOne = found?.kind === 'pause' || found?.kind === 'old-counter'
    const cause = isAboutOne && (isAlso || accused.length > 1) ? null : found
    if (cause && isAlso) return t.narration.accusedWithOthers(counts.node, accused.length, cause)
    return join(t, rest(), t.narration.othersAccused(accused, isAlso, cause))
  }),
  rule('member-refuted', 'trace', ({ run, counts: { node, detected, suspicious } }, t, rest) => {
    return (
      detected === suspicious &&
      hasRefutedAll(run, node) &&
      join(t, rest(), t.narration.unheardRefutation(suspicious))
    )
  }),
  rule('member-held', 'trace', ({ run, counts, isSplit }, t) => {
    const { node, detected, suspicious } = counts
    const isHeld = detected > suspicious && !isSplit() && isHeldAfterPause(run, node)
    return isHeld && t.narration.backButHeld(node, detected - suspicious, countAware(counts))
  }),
  rule('member-accused', 'simulated', ({ counts, lateNews }, t) => {
    const { node, detected, suspicious } = counts
    return detected > 0 && t.narration.falsePositive(node, detected - suspicious, suspicious, lateNews(node))
  }),
  rule('clock-unused', 'simulated', ({ run, counts }, t, rest) => {
    const aheadMs = readUnusedSkew(run, counts.node)
    return aheadMs !== null && join(t, rest(), t.narration.unusedClock(counts.node, aheadMs))
  }),
  rule(
    'member-alone',
    'trace',
    ({ counts, others }, t) => others.length === 0 && t.narration.alone(counts.node),
  ),
  // Others can hold a higher stamp than the member itself after a restart, a clock jump or a flipped bit.
  rule('stamp-outdone', 'trace', ({ counts, stamps }, t) => {
    const held = stamps()
    return (
      held && held.higher > 0 && t.narration.outdone(counts.node, held.own, held.higher, counts.observers)
    )
  }),
  rule('stamps-held', 'trace', ({ counts, stamps }, t) => {
    const held = stamps()
    return held && t.narration.held(counts.node, held.own, held.lowest, held.highest)
  }),
  rule('member-listed', 'simulated', ({ counts }, t) => {
    return t.narration.listed(counts.node, counts.believers, counts.observers)
  }),

  // Real logs have no rounds to narrate, so their caption is only a note on the graph's arrows.
  rule('few-arrows', 'logs', ({ hasAllArrows }, t) => !hasAllArrows && t.replay.graph.fewArrows),
  rule('all-arrows', 'logs', () => ''),

  rule('still-loading', 'nothing', (_, t) => t.later.loading),
]

export const RULE_NAMES = RULES.map(({ name }) => name)

export function captionOf(facts: Facts, t: Messages): Caption {
  const rules: string[] = []
  const firstFrom = (start: number): string => {
    for (const [index, { name, apply }] of RULES.entries()) {
      if (index < start) continue
      const position = rules.length
      const text = apply(facts, t, () => firstFrom(index + 1))
      if (typeof text !== 'string') continue
      rules.splice(position, 0, name)
      return text
    }
    return ''
  }
  return { text: firstFrom(0), rule: rules.join(' '), phase: facts.trace?.phase?.name ?? null }
}

type Say<From> = (facts: From, t: Messages, rest: () => string) => string | false | null | undefined

/** A rule is skipped unless the recording has the facts that it `needs`. */
function rule<Kind extends keyof Recordings>(name: string, needs: Kind, say: Say<Recordings[Kind]>) {
  const apply: Say<Facts> = (facts, t, rest) => {
    const own: Recordings[Kind] | undefined = facts[needs]
    return own === undefined ? null : say(own, t, rest)
  }
  return { name, apply }
}

function join({ steps }: Messages, ...sentences: readonly string[]): string {
  return sentences.join(steps.space)
}
