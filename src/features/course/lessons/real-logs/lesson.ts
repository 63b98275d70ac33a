/**
 * Lesson: reading a real cluster's logs. Five Serf agents ran on one machine with their default settings.
 * web-2 was paused with SIGSTOP and resumed, and then web-4 was killed. `incident.json` holds what the page
 * reads from their logs, which are in `test/interop/captures/serf-outage`.
 */
import type { Incident, LoggedEvent } from '../../../../sim/trace/incident.ts'
import type { Figures, Lesson, LessonSetup, Question } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import { en } from './en.ts'
import recorded from './incident.json' with { type: 'json' }
import { zh } from './zh.ts'

const incident = recorded as Incident
const indexOf = (name: string): number => incident.members.findIndex((member) => member.name === name)
const PAUSED = indexOf('web-2')
const KILLED = indexOf('web-4')
/** Serf logs whole seconds. */
const RESOLUTION_MS = 1000

/** The events of a kind about a member, from the first suspicion of it on. */
function eventsAbout(member: number, kind: LoggedEvent['kind']): readonly LoggedEvent[] {
  const about = incident.events.filter(({ subject }) => subject === member)
  return about
    .slice(about.findIndex((event) => event.kind === 'suspect'))
    .filter((event) => event.kind === kind)
}

const firstMs = (events: readonly LoggedEvent[]): number => Math.min(...events.map(({ timeMs }) => timeMs))
const lastMs = (events: readonly LoggedEvent[]): number => Math.max(...events.map(({ timeMs }) => timeMs))
const countObservers = (events: readonly LoggedEvent[]): number =>
  new Set(events.map(({ observer }) => observer)).size
const suspectedMs = (member: number): number => firstMs(eventsAbout(member, 'suspect'))
const declaredMs = (member: number): number => firstMs(eventsAbout(member, 'dead'))
const suspicionMs = (member: number): number => declaredMs(member) - suspectedMs(member)
const upTo = (lastTimeMs: number): Incident => ({
  ...incident,
  events: incident.events.filter(({ timeMs }) => timeMs <= lastTimeMs),
})

/** The same cluster and faults in the simulator, where a round of 20 ticks is a second. */
const simulated: LessonSetup = {
  scenario: {
    protocol: 'swim',
    nodes: incident.members.length,
    seed: 7,
    params: { dialect: 'memberlist' },
    actions: [
      { at: 100, kind: 'freeze', node: 1, forTicks: 155 },
      { at: 300, kind: 'kill', node: 3 },
    ],
  },
  viewState: { view: 'graph' },
  roundsPerSecond: 1,
}

/** A question with three choices, asked with the logs up to `askedMs` and answered by those up to `answeredMs`. */
function aboutLogs(
  askedMs: number,
  answeredMs: number,
  answer: number,
  claimed: number,
  figures: Figures,
): Question {
  return {
    ...simulated,
    logs: { asked: upTo(askedMs), answered: upTo(answeredMs) },
    askedTick: 0,
    lastRound: 1,
    form: { kind: 'choice', choices: 3 },
    end: () => 0,
    answer: () => [answer],
    figures: () => figures,
    claim: { minPercent: 0, holds: ([choice]) => choice === claimed },
  }
}

function whenDeclared(): Question {
  const [ONE_BY_ONE, TOGETHER, ONLY_ONE] = [0, 1, 2]
  const deaths = eventsAbout(PAUSED, 'dead')
  const spread = lastMs(deaths) - firstMs(deaths) <= RESOLUTION_MS ? TOGETHER : ONE_BY_ONE
  const answer = countObservers(deaths) === 1 ? ONLY_ONE : spread
  return aboutLogs(firstMs(deaths) - 1, lastMs(deaths), answer, TOGETHER, {
    observers: { value: countObservers(deaths), unit: 'nodes' },
    after: { value: suspicionMs(PAUSED), unit: 'ms' },
  })
}

function whatIsRuledOut(): Question {
  const [CRASH, NETWORK] = [0, 2]
  const returns = eventsAbout(PAUSED, 'live')
  const suspectsOthers = upTo(firstMs(returns)).events.some(
    ({ kind, observer }) => kind === 'suspect' && observer === PAUSED,
  )
  return aboutLogs(firstMs(returns) - 1, lastMs(returns), suspectsOthers ? CRASH : NETWORK, NETWORK, {
    observers: { value: countObservers(returns), unit: 'nodes' },
  })
}

function howCrashDiffers(): Question {
  const [SOONER, ALIKE, LATER] = [0, 1, 2]
  const [killed, paused] = [suspicionMs(KILLED), suspicionMs(PAUSED)]
  const differing = killed < paused ? SOONER : LATER
  const answer = Math.abs(killed - paused) <= RESOLUTION_MS ? ALIKE : differing
  return aboutLogs(suspectedMs(KILLED), lastMs(incident.events), answer, ALIKE, {
    killed: { value: killed, unit: 'ms' },
    paused: { value: paused, unit: 'ms' },
  })
}

export const lesson: Lesson = {
  questions: [
    { ...whenDeclared(), evidence: () => ({ view: 'space-time', selected: PAUSED }) },
    { ...whatIsRuledOut(), evidence: () => ({ view: 'space-time', selected: PAUSED }) },
    { ...howCrashDiffers(), evidence: () => ({ view: 'space-time' }) },
  ],
  practice: { ...simulated, viewState: { view: 'graph', focus: 1 } },
}

export const texts: LessonTranslations = { en, zh }
