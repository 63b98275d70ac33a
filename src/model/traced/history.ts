/**
 * Adapts a full trace for the space–time view. The view shows the focus member's "story": the messages, beliefs and
 * timeouts that concern that member. The files in `story/` compute its parts.
 */

import { ticks } from 'd3'
import type { Messages } from '../../locales/index.ts'
import { kindName } from '../../locales/label.ts'
import { msPerTick } from '../../session/comparison/comparison.ts'
import { peek, type Run } from '../../session/session.ts'
import { type Step, stepsOf } from '../../session/steps/steps.ts'
import { followedIn, spreadsRumour } from '../../session/topic/followed.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { causalConeOf, stepKey } from '../../sim/trace/queries/causality.ts'
import { lanesOf } from '../../sim/trace/queries/lanes.ts'
import { messageKey, originalSeq } from '../../sim/trace/reader.ts'
import type { RoundSpan, Trace } from '../../sim/trace/trace.ts'
import type { ComparedRun } from '../compared-run.ts'
import type {
  Cone,
  FaultSpan,
  History,
  HistoryWindow,
  KeyMark,
  LaneEvent,
  Scope,
  Silence,
} from '../history.ts'
import { lastValue, traceKey } from '../last-value.ts'
import { showsStamps } from '../presenters/registry.ts'
import { stampName } from '../presenters/stamps.ts'
import { stepAtCursor } from '../simulated/current-step.ts'
import { sendingFunctionOf } from '../simulated/relay.ts'
import { furthestTickShown } from '../simulated/seen-events.ts'
import { faultSpans } from './story/faults.ts'
import { fixedRange, maxRounds, storyMember, storyOptions, storyPair } from './story/options.ts'
import { defaultRounds, raceRounds, silenceRounds } from './story/range.ts'
import { outageSpans, silenceMeasure, silenceOf } from './story/silence.ts'
import { createSpotlight } from './story/spotlight.ts'
import { lastRound, storyWindow } from './story/window.ts'

const LABEL_SPACING_PX = 90

/** Returns the history of a traced run. In a comparison, both sides show the range of the `primary` run. */
export function tracedHistory(
  run: Run,
  t: Messages,
  primary: Run,
  compared: ComparedRun | null,
  scope: Scope,
): History {
  const cachedWindow = lastValue<HistoryWindow>()
  const cachedCone = lastValue<Cone | null>()
  const cachedSilence = lastValue<Silence>()
  const cachedFaults = lastValue<FaultSpan[]>()
  const spotlight = createSpotlight(run, t)
  const primarySpotlight = primary === run ? spotlight : createSpotlight(primary, t)
  const ownTicks = (primaryTicks: number): number => (primaryTicks * tickMs(primary)) / tickMs(run)
  const time = (tick: number): string => t.format.exactSeconds(tick * tickMs(run))
  const position = (): number =>
    stepAtCursor(run)?.after ?? Math.min(Math.floor(run.shownTick), run.frame.tick)
  const lanes = (): readonly number[] | null => {
    const pair = storyPair(run)
    // The other run of a comparison may have fewer nodes.
    const chosen = storyOptions(run).lanes?.filter((node) => node < run.trace.nodes)
    if (!pair) return chosen?.length ? chosen : null
    const others = (chosen ?? spotlight().race?.lanes ?? []).filter((node) => node !== pair.subject)
    return [...new Set([pair.observer, ...others, pair.subject])]
  }
  // A stub is a short arrow from a node that has no lane.
  const hasStubs = (): boolean =>
    (lanes()?.length ?? Infinity) < run.trace.nodes && !spotlight().race && !silenceMeasure(run, t)
  const roundsInView = (width: number): RoundSpan => {
    const [highlighted, pair] = [primarySpotlight(), storyPair(primary)]
    if (pair && silenceMeasure(primary, t)) return silenceRounds(primary, highlighted, pair.subject)
    return pair && highlighted.race
      ? raceRounds(primary, highlighted.race, pair.subject, width)
      : defaultRounds(primary, highlighted, width)
  }
  return {
    label: t.spaceTime.label,
    key(hidesLanes, without) {
      const sentences = keyOf(run, t, scope, compared !== null, without)
      const showsStubs = (hidesLanes || hasStubs()) && !storyOptions(run).omit?.includes('news')
      return (showsStubs ? [...sentences, t.spaceTime.key.stubs] : sentences).join(t.steps.space)
    },
    cursor: () => run.shownTick,
    seek: (tick) => void run.player.seek(tick),
    horizon: () => furthestTickShown(run),
    msPerTick: () => tickMs(run),
    limits() {
      const round = ownTicks(primary.trace.ticksPerRound)
      const reached = ownTicks(Math.max(furthestTickShown(primary), primary.shownTick))
      return { minSpan: round / 4, maxSpan: maxRounds(primary) * round, endTick: reached + round }
    },
    following(width) {
      const fixed = fixedRange(run)
      if (fixed) return fixed
      const { from, to } = roundsInView(width)
      const round = ownTicks(primary.trace.ticksPerRound)
      // Extend the range to show the future half of the causal cone, as far as the user has played.
      const seen = Math.ceil(furthestTickShown(primary) / primary.trace.ticksPerRound)
      const end = scope === 'cone' ? Math.max(to, Math.min(seen, 2 * to - from)) : to
      return { fromTick: from * round, spanTicks: (end - from) * round }
    },
    window(range) {
      const other = scope === 'all' ? compared : null
      const traces = [
        ...traceKey(run, lastRound(run, range)),
        ...(other ? traceKey(peek(other.run), Infinity) : []),
      ]
      const key = [
        range.fromTick,
        range.spanTicks,
        run.events.length,
        followedIn(run),
        storyMember(run),
        storyOptions(run),
        spotlight().race,
        ...traces,
      ]
      return cachedWindow(key, () => ({
        ...storyWindow(run, t, range, scope !== 'member', spotlight().race),
        isUnmatched: other?.lacks,
      }))
    },
    axis({ fromTick, spanTicks }, width, textScale) {
      const [fromMs, spanMs] = [fromTick * tickMs(run), spanTicks * tickMs(run)]
      const labels = ticks(fromMs, fromMs + spanMs, Math.max(2, width / LABEL_SPACING_PX / textScale)).map(
        (ms) => ({
          x: ((ms - fromMs) / spanMs) * width,
          text: t.format.exactSeconds(ms),
        }),
      )
      return { labels, gaps: [] }
    },
    story: {
      member: () => storyMember(run),
      observer: () => storyPair(run)?.observer ?? null,
      lanes,
      form() {
        if (!silenceMeasure(run, t)) return 'lanes'
        return storyOptions(run).countMs ? 'counted-silence' : 'silence'
      },
      silence(range) {
        const [pair, measure] = [storyPair(run), silenceMeasure(run, t)]
        if (!pair || !measure) return null
        // The picture no longer changes once the cursor has left its range.
        const until = Math.min(position(), Math.floor(range.fromTick + range.spanTicks))
        const key = [pair.subject, storyOptions(run), range.fromTick, range.spanTicks, until]
        return cachedSilence([...key, ...traceKey(run, lastRound(run, range))], () =>
          silenceOf(run, t, pair, measure, range, until),
        )
      },
      faults() {
        if (storyOptions(run).omit?.includes('faults')) return []
        const [pair, shown, now] = [storyPair(run), lanes(), position()]
        const lasting = cachedFaults([run.schedule, shown?.join()], () => faultSpans(run, t, shown))
        const outages = pair && silenceMeasure(run, t) ? outageSpans(run, t, pair, now) : []
        return [...lasting.filter(({ fromTick }) => fromTick < now), ...outages]
      },
      briefKey: () => run.viewState.get().story && (keyOf(run, t, scope, false)[0] ?? null),
      hasVerdicts: () => detectsFailures(run.protocol),
      spotlight,
      cone({ fromTick, spanTicks }) {
        const step = scope === 'cone' ? stepAtCursor(run) : null
        if (!step) return null
        const from = Math.floor(fromTick / run.trace.ticksPerRound)
        const to = Math.ceil((fromTick + spanTicks) / run.trace.ticksPerRound)
        return cachedCone([step, from, ...traceKey(run, to)], () => coneOf(run.trace, step, { from, to }))
      },
      stepTo: (event) => stepTo(run, event),
      time,
      kindName(arrow) {
        const declared = run.protocol.messageKinds[arrow.kind]
        return (
          sendingFunctionOf(run, arrow) ??
          t.spaceTime.shortKinds[declared?.name ?? ''] ??
          kindName(t.messageKinds, declared)
        )
      },
    },
  }
}

/** Returns the sentences of the diagram's legend. Those about the marks in `without` are left out. */
function keyOf(
  run: Run,
  t: Messages,
  scope: Scope,
  isCompared: boolean,
  without: readonly KeyMark[] = [],
): string[] {
  const { key } = t.spaceTime
  const member = storyMember(run)
  const [pair, measure] = [storyPair(run), silenceMeasure(run, t)]
  if (pair && measure)
    return [key.silence[measure.kind === 'timestamp' ? 'timestamp' : 'counter'](pair.observer, pair.subject)]
  if (scope === 'cone') return [stepAtCursor(run) ? key.cone : key.noStep]
  const rest = scope === 'all' ? [key.others, ...(isCompared ? [key.unmatched] : [])] : [key.hidden]
  const lost = without.includes('lost') ? [] : [key.lost]
  if (member === null) return [key.all, ...lost, ...rest.slice(1)]
  const wrong = detectsFailures(run.protocol) && !without.includes('wrong') ? [key.wrong] : []
  if (pair) return [key.pair(pair.observer, member), ...wrong, ...rest]
  if (spreadsRumour(run.protocol)) return [key.rumour, ...rest]
  const stamp = stampName(run.protocol, t)
  const withStamps =
    run.protocol.stamp === 'incarnation' ? key.incarnations(member) : key.stamps(member, stamp)
  const { omit = [] } = storyOptions(run)
  const lines = showsStamps(run.protocol) && !omit.includes('values') ? withStamps : key.beliefs(member)
  if (omit.includes('news')) return [lines, ...wrong]
  const news = without.includes('news') ? [] : [key.news(member)]
  return [lines, ...(followedIn(run) ? [key.followed(stamp)] : [...news, ...lost]), ...wrong, ...rest]
}

async function stepTo(run: Run, { node, tick, from, seq }: LaneEvent): Promise<void> {
  const step = stepsOf(run, Math.floor(tick / run.trace.ticksPerRound), null).findLast(({ happenings }) =>
    happenings.some(
      (each) =>
        each.node === node && each.tick === tick && each.from === (from ?? -1) && each.seq === (seq ?? -1),
    ),
  )
  if (!step) return run.player.seek(tick + 1)
  await run.player.showStep({ tick, position: step.after })
}

function tickMs(run: Run): number {
  return msPerTick(run.schedule.scenario)
}

/** Returns the causal cone of a step's last event; null if that event is a message that no node has read. */
function coneOf(trace: Trace, { happenings }: Step, span: RoundSpan): Cone | null {
  const last = happenings.at(-1) ?? happenings[0]
  const round = Math.floor(last.tick / trace.ticksPerRound)
  const apex = lanesOf(trace, round).steps.find((step) =>
    (['kind', 'node', 'tick', 'from', 'seq'] as const).every((key) => step[key] === last[key]),
  )
  if (!apex) return null
  const { past, future, pastMessages, futureMessages } = causalConeOf(
    trace,
    { round, order: apex.order },
    span,
  )
  const eventsIn = (keys: ReadonlySet<number>): LaneEvent[] =>
    Array.from({ length: span.to - span.from }, (_, at) => span.from + at).flatMap((round) =>
      lanesOf(trace, round).steps.filter(({ order }) => keys.has(stepKey({ round, order }))),
    )
  return {
    past: eventsIn(past),
    future: eventsIn(future),
    sideOf({ from, seq }) {
      const key = messageKey(trace.nodes, from, originalSeq(seq))
      if (pastMessages.has(key)) return 'past'
      return futureMessages.has(key) ? 'future' : null
    },
  }
}
