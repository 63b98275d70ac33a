/** Derives a comparison's question from how its runs differ, so that links need not store the question. */

import type { Messages } from '../../locales/index.ts'
import { type Difference, unsharedActions } from '../../session/comparison/comparison.ts'
import { subtractActions } from '../../session/equality.ts'
import { withoutLinkedChanges } from '../../session/original-system.ts'
import { spreadsRumour } from '../../session/topic/followed.ts'
import { type Declaration, detectsFailures } from '../../sim/core/protocol.ts'
import type { Action, Registry, Scenario } from '../../sim/core/scenario.ts'
import type { Variation } from '../../sim/core/scenario-variation.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'
import { describeActions } from '../describe-actions.ts'
import type { Price } from './costs.ts'
import { PROTOCOL, settingsOf } from './describe-change.ts'
import { crashGoalOf, type Subject } from './progress.ts'
import { questionKindOf } from './question-kinds.ts'
import type { Both } from './race.ts'

type Goal = Subject['goal']

export interface Question {
  /** The setting that the runs differ in. Null if they differ in a fault, or in several settings. */
  readonly change: Variation | null
  /** What to time in order to answer the question; null if the question needs no race. */
  readonly goal: Goal | null
  /** The cost to compare: `spread` in a race to spread an update, and `other` in all other cases. */
  readonly prices: { readonly spread: Price; readonly other: Price }
  /** Whether a run has a fault that the other could have too, but lacks. */
  readonly hasOwnFaults: boolean
  /** The main run's faults that the other lacks, if that is the whole difference. */
  readonly omitted: readonly Action[]
}

export function questionOf(
  scenario: Scenario,
  other: Scenario,
  difference: Difference,
  registry: Registry,
): Question {
  const { changes, without, also } = difference
  const omitted = subtractActions(without, unsharedActions(scenario, difference, registry))
  const hasOwnFaults = omitted.length + also.length > 0
  const settings = settingsOf(scenario)
  const changed = withoutLinkedChanges(changes, scenario).filter(
    ({ name, value }) => settings[name] !== value,
  )
  const protocols = [scenario, other].map((one) => scenarioDeclaration(one, registry))
  // A change of protocol counts as one change, although it changes other settings too.
  const single = changed.find(({ name }) => name === PROTOCOL) ?? (changed.length === 1 ? changed[0] : null)
  const change = hasOwnFaults ? null : (single ?? null)
  const crashGoal = crashGoalOf(protocols)
  const spreadGoal = scenario.protocol === other.protocol && protocols.every(spreadsUpdates) ? 'spread' : null
  const kind = questionKindOf(change?.name)
  const goal = kind.goal === 'spread' ? (spreadGoal ?? crashGoal) : (crashGoal ?? spreadGoal)
  const traffic = trafficPriceOf(protocols)
  const isAboutTraffic = traffic !== 'messages' || kind.price === 'traffic'
  return {
    change,
    goal: hasOwnFaults || changed.length === 0 ? null : goal,
    prices: {
      spread: traffic,
      other: protocols.every(detectsFailures) && !isAboutTraffic ? 'falsePositives' : traffic,
    },
    hasOwnFaults,
    omitted: changed.length + also.length === 0 ? omitted : [],
  }
}

/** Returns the unit in which to compare the traffic of two runs. */
function trafficPriceOf([here, there]: readonly Declaration[]): Price {
  // Message counts would mislead, because two protocols' messages differ in size.
  if (here?.name !== there?.name) return 'bytes'
  return here && spreadsRumour(here) ? 'rumours' : 'messages'
}

/** Returns the cost to compare in a race for `goal`. For an update, that is always traffic. */
export function priceOf({ prices }: Question, goal: Goal | null): Price {
  return goal === 'spread' ? prices.spread : prices.other
}

/** Whether healthy nodes write updates that the others pass on. In SWIM they do not. */
function spreadsUpdates(protocol: Declaration): boolean {
  const { holds, stamp, parameters } = protocol
  const isGossiped = holds.kind === 'member-list' && parameters.some(({ name }) => name === 'fanout')
  return spreadsRumour(protocol) || (isGossiped && (stamp === 'timestamp' || stamp === 'heartbeat'))
}

/** Returns the question's text. `shownGoal` is the goal of the race on screen, and overrides the question's goal. */
export function describeQuestion(
  { question, scenarios }: { readonly question: Question; readonly scenarios: Both<Scenario> },
  shownGoal: Goal | null,
  t: Messages,
): string {
  const { change, goal: questionGoal, omitted } = question
  const { questions } = t.race
  if (omitted.length > 0) return questions.without(describeActions(omitted, scenarios[0].params, t))
  const goal = shownGoal ?? questionGoal
  const { titles = {}, titleAsks } = questionKindOf(change?.name)
  const isLower = change !== null && Number(change.value) < Number(scenarios[0].params[change.name])
  const isOpposite = titleAsks === (isLower ? 'higher' : 'lower')
  const specificTitle = isOpposite ? undefined : ((goal && titles[goal]) ?? titles.any)
  const genericTitle = goal ?? 'difference'
  return questions[specificTitle ?? genericTitle]
}
