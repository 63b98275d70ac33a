/**
 * Lesson: peer sampling. A few random links per node keep a cluster connected. The healer forgets dead nodes much
 * sooner than the swapper, but is less balanced, and forgets the far side of a partition too (Jelasity et al. 2007).
 */
import { frameAt } from '../../../../sim/trace/derived.ts'
import { measureOverlay, type Overlay } from '../../../../sim/trace/queries/overlay.ts'
import type { Evidence, Figure, Lesson, LessonSetup, Question, ScenarioTrace } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import { endAtTick } from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const NODES = 32
const TICKS_PER_ROUND = 50
/** Faults come early, so that a question opens without a long wait. */
const FAULT_ROUND = 2
const FAULT_TICK = FAULT_ROUND * TICKS_PER_ROUND
/** By then a ring has melted. */
const MIXED_ROUND = 20
/** The spread of in-degree varies from round to round, so it is averaged over this many. */
const AVERAGED_ROUNDS = 10
const PARTITION_ROUNDS = 30
/** The survivor whose view is listed beside the overlay. */
const WATCHED = 0

const LINKS_ONLY: Evidence = { view: 'graph', muted: ['message offer', 'message reply'] }

const cluster = (params: object, actions: readonly object[], roundsPerSecond: number): LessonSetup => ({
  scenario: {
    protocol: 'peer-sampling',
    nodes: NODES,
    seed: 1,
    params: { viewSize: 8, overlay: 'random', ...params },
    actions,
  },
  viewState: { view: 'graph' },
  roundsPerSecond,
})
const KILLS = Array.from({ length: NODES / 2 }, (_, i) => ({ at: FAULT_TICK, kind: 'kill', node: 2 * i + 1 }))
/** It cuts a ring, whose halves lie apart in the picture. */
const PARTITION = {
  at: FAULT_TICK,
  kind: 'partition',
  members: '0-15',
  forTicks: PARTITION_ROUNDS * TICKS_PER_ROUND,
}

const untilRound = (lastRound: number): Pick<Question, 'lastRound' | 'end'> => ({
  lastRound,
  end: endAtTick(lastRound * TICKS_PER_ROUND),
})

const overlayAt = ({ trace }: ScenarioTrace, tick: number): Overlay => measureOverlay(frameAt(trace, tick))

const deadPercent = (played: ScenarioTrace, tick: number): Figure => ({
  value: Math.round(100 * overlayAt(played, tick).deadShare),
  unit: 'percent',
})

/** The standard deviation of in-degree, averaged over the rounds up to `MIXED_ROUND`. */
function deviationOf(played: ScenarioTrace): Figure {
  let total = 0
  for (let round = 0; round < AVERAGED_ROUNDS; round++)
    total += overlayAt(played, (MIXED_ROUND - round) * TICKS_PER_ROUND).inDegreeDeviation
  return { value: Math.round((10 * total) / AVERAGED_ROUNDS) / 10, unit: 'count' }
}

/** The range of the swapper's figures. Tests hold it, and two questions compare the healer with it. */
const SWAPPER = { dead: [28, 50], deviation: [1.6, 2.4] } as const
const [LOWER, SAME, HIGHER] = [0, 1, 2]

function versusSwapper(name: keyof typeof SWAPPER, figure: Figure | undefined): number {
  const [low, high] = SWAPPER[name]
  const value = figure?.value ?? 0
  return value < low ? LOWER : value > high ? HIGHER : SAME
}

const [SHATTERED, FRAYED, CONNECTED] = [0, 1, 2]
const [TOGETHER, APART] = [0, 1]

export const lesson: Lesson = {
  questions: [
    {
      ...cluster({ policy: 'swapper' }, KILLS, 1),
      ...untilRound(FAULT_ROUND + 10),
      viewState: { ...LINKS_ONLY, selected: WATCHED },
      askedTick: FAULT_TICK - 1,
      form: { kind: 'choice', choices: 3 },
      answer(played, tick) {
        const { parts } = overlayAt(played, tick)
        const [largest = 0] = parts
        return [parts.length === 1 ? CONNECTED : largest > KILLS.length / 2 ? FRAYED : SHATTERED]
      },
      figures: (played, tick) => ({
        largest: { value: overlayAt(played, tick).parts[0] ?? 0, unit: 'nodes' },
        dead: deadPercent(played, tick),
      }),
      claim: {
        minPercent: 95,
        holds: ([what], { dead }) => what === CONNECTED && versusSwapper('dead', dead) === SAME,
      },
    },
    {
      ...cluster({ policy: 'healer' }, KILLS, 1),
      ...untilRound(FAULT_ROUND + 10),
      askedTick: FAULT_TICK + 1,
      form: { kind: 'choice', choices: 3 },
      answer: (played, tick) => [versusSwapper('dead', deadPercent(played, tick))],
      figures: (played, tick) => ({ dead: deadPercent(played, tick) }),
      evidence: () => ({
        view: 'spread',
        chart: 'entry-ages',
        comparedWith: cluster({ policy: 'swapper' }, KILLS, 1),
      }),
      claim: { minPercent: 95, holds: ([share]) => share === LOWER },
    },
    {
      ...cluster({ policy: 'healer', overlay: 'ring' }, [], 2),
      ...untilRound(MIXED_ROUND),
      askedTick: 1,
      form: { kind: 'choice', choices: 3 },
      answer: (played) => [versusSwapper('deviation', deviationOf(played))],
      figures: (played) => ({ deviation: deviationOf(played) }),
      evidence: () => ({
        view: 'spread',
        chart: 'in-degree',
        comparedWith: cluster({ policy: 'swapper', overlay: 'ring' }, [], 2),
      }),
      claim: { minPercent: 95, holds: ([deviation]) => deviation === HIGHER },
    },
    {
      ...cluster({ policy: 'healer', overlay: 'ring' }, [PARTITION], 4),
      ...untilRound(FAULT_ROUND + PARTITION_ROUNDS + 10),
      askedTick: FAULT_TICK + 1,
      form: { kind: 'choice', choices: 2 },
      answer: (played, tick) => [overlayAt(played, tick).parts.length === 1 ? TOGETHER : APART],
      figures: (played, tick) => ({ parts: { value: overlayAt(played, tick).parts.length, unit: 'count' } }),
      evidence: () => LINKS_ONLY,
      claim: { minPercent: 95, holds: ([how]) => how === APART },
    },
  ],
  finalPicture: { question: 0 },
  practice: {
    ...cluster({ policy: 'swapper', overlay: 'ring' }, [PARTITION], 4),
    check: {
      kind: 'yes-no',
      firstRound: FAULT_ROUND + PARTITION_ROUNDS,
      lastRound: FAULT_ROUND + PARTITION_ROUNDS + 10,
      answer: (played, tick) => overlayAt(played, tick).parts.length === 1,
    },
  },
}

export const texts: LessonTranslations = { en, zh }
