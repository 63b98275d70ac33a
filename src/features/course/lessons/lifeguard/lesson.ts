/**
 * Lesson: slow nodes and false positives. A slow node reads its acks too late and so suspects healthy
 * members. With Lifeguard (Dadgar, Phillips and Currey 2018), a suspicion that no other node
 * confirms lasts longer, so the refutation arrives in time.
 */
import { DEAD } from '../../../../sim/core/members/belief.ts'
import { clusterEventsOf } from '../../../../sim/trace/queries/event-log.ts'
import type { Evidence, Lesson, Question, ScenarioTrace } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import { endAtTick } from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const SLOW = [0, 1, 2]
/** With this seed, the slow node's first ping goes to this healthy member, which no other slow node pings. */
const [ACCUSER, WATCHED] = [2, 11]
const NODES = 12
const FIRST_TICK = 401
const TICKS_PER_ROUND = 20
const TO_TICK = 1200
const DELAY_TICKS = 6 * TICKS_PER_ROUND

/**
 * The slow nodes get their messages late. Pauses would cause the same verdicts, but no frame would show them: a node
 * that resumes reads the refutation in the tick in which its timer runs out.
 */
const BACKLOG = {
  at: FIRST_TICK,
  kind: 'latency',
  to: SLOW.join(),
  minTicks: DELAY_TICKS,
  maxTicks: DELAY_TICKS,
  forTicks: 20 * TICKS_PER_ROUND,
}

/** Returns the events in which a healthy member is declared dead. */
const wrongVerdicts = ({ trace }: ScenarioTrace) =>
  clusterEventsOf(trace).flatMap((item) =>
    'to' in item && item.to === DEAD && !SLOW.includes(item.node) ? [item] : [],
  )

/** Counts the healthy members that any node declared dead before `tick`. */
const countDeclaredDead = (played: ScenarioTrace, tick: number): number => {
  const verdicts = wrongVerdicts(played).filter((verdict) => verdict.tick < tick)
  return new Set(verdicts.map(({ node }) => node)).size
}

const NONE = 0
const SOME = 1

const withSlowNodes = (params: Readonly<Record<string, unknown>>): Omit<Question, 'claim'> => ({
  scenario: {
    protocol: 'swim',
    nodes: NODES,
    seed: 7,
    actions: [BACKLOG],
    params: { dialect: 'memberlist', ...params },
  },
  viewState: { view: 'graph', focus: WATCHED },
  roundsPerSecond: 4,
  // From this tick on, the slow nodes are marked.
  askedTick: FIRST_TICK,
  lastRound: TO_TICK / TICKS_PER_ROUND,
  form: { kind: 'choice', choices: 2 },
  end: endAtTick(TO_TICK),
  answer: (played, tick) => [countDeclaredDead(played, tick) === 0 ? NONE : SOME],
  figures: (played, tick) => ({ buried: { value: countDeclaredDead(played, tick), unit: 'count' } }),
})

const NO_LIFEGUARD = { awareness: false, dynamicSuspicion: false, buddy: false }

const plain = withSlowNodes(NO_LIFEGUARD)

/** In both runs, the slow node begins to suspect the watched member at the same tick. */
const RACE: Evidence = {
  view: 'space-time',
  focus: WATCHED,
  story: { observer: ACCUSER, rangeMs: [19_500, 29_000] },
}

export const lesson: Lesson = {
  questions: [
    {
      ...plain,
      // The false positives are over by the end of the run.
      evidence: () => ({ ...RACE, tick: 29 * TICKS_PER_ROUND }),
      pauses: (played) => [wrongVerdicts(played).find(({ node }) => node === WATCHED) ?? null],
      claim: { minPercent: 95, holds: ([who], { buried }) => who === SOME && (buried?.value ?? 0) >= 2 },
    },
    {
      ...withSlowNodes({}),
      evidence: () => ({ ...RACE, comparedWith: plain }),
      claim: { minPercent: 95, holds: ([who]) => who === NONE },
    },
  ],
  practice: {
    ...withSlowNodes({ ...NO_LIFEGUARD, awareness: true }),
    isOptional: true,
    check: {
      kind: 'yes-no',
      firstRound: 25,
      lastRound: TO_TICK / TICKS_PER_ROUND,
      answer: (played, tick) => countDeclaredDead(played, tick) === 0,
    },
  },
}

export const texts: LessonTranslations = { en, zh }
