/** The question that a comparison asks. It follows from how the runs differ, so a link needs to store nothing for it. */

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
  /** What the runs must race for to answer it; null if it is answered by their figures alone. */
  readonly goal: Goal | null
  /** What a race to spread an update is paid in, and what any other is. */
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
  // Another protocol brings its own settings along.
  const single = changed.find(({ name }) => name === PROTOCOL) ?? (changed.length === 1 ? changed[0] : null)
  const change = (!hasOwnFaults && single) || null
  const crash = crashGoalOf(protocols)
  const spread = scenario.protocol === other.protocol && protocols.every(spreadsUpdates) ? 'spread' : null
  const kind = questionKindOf(change?.name)
  const goal = kind.goal === 'spread' ? (spread ?? crash) : (crash ?? spread)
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

function trafficPriceOf([here, there]: readonly Declaration[]): Price {
  // Two protocols' messages differ in size.
  if (here?.name !== there?.name) return 'bytes'
  return here && spreadsRumour(here) ? 'rumours' : 'messages'
}

/** A race to spread an update is never paid in false positives. */
export function priceOf({ prices }: Question, goal: Goal | null): Price {
  return goal === 'spread' ? prices.spread : prices.other
}

/** Whether the nodes pass on each other's updates, and a healthy node writes one. SWIM's nodes do not. */
function spreadsUpdates(protocol: Declaration): boolean {
  const { holds, stamp, parameters } = protocol
  const isGossiped = holds.kind === 'member-list' && parameters.some(({ name }) => name === 'fanout')
  return spreadsRumour(protocol) || (isGossiped && (stamp === 'timestamp' || stamp === 'heartbeat'))
}

/** Words the question. If the runs race for another goal than its own, it asks about that goal. */
export function describeQuestion(
  { question, scenarios }: { readonly question: Question; readonly scenarios: Both<Scenario> },
  shown: Goal | null,
  t: Messages,
): string {
  const { change, goal: own, omitted } = question
  const { questions } = t.race
  if (omitted.length > 0) return questions.without(describeActions(omitted, scenarios[0].params, t))
  const goal = shown ?? own
  const { titles = {} } = questionKindOf(change?.name)
  return questions[(goal && titles[goal]) ?? titles.any ?? goal ?? 'difference']
}
