/** The question that a comparison asks. It follows from how the runs differ, so a link needs to store nothing for it. */

import type { Messages } from '../../locales/index.ts'
import { describeActions } from '../../model/describe-actions.ts'
import type { Price } from '../../model/race/costs.ts'
import { crashGoalOf, type Subject } from '../../model/race/progress.ts'
import type { Both } from '../../model/race/race.ts'
import { type Difference, unsharedActions } from '../../session/comparison/comparison.ts'
import { subtractActions } from '../../session/equality.ts'
import { withoutLinkedChanges } from '../../session/original-system.ts'
import { spreadsRumour } from '../../session/topic/followed.ts'
import { LOSS } from '../../sim/core/actions/steady-loss.ts'
import { TIMEOUTS } from '../../sim/core/parameters/main-parameter.ts'
import { type Declaration, detectsFailures } from '../../sim/core/protocol.ts'
import type { Action, Registry, Scenario } from '../../sim/core/scenario.ts'
import type { Variation } from '../../sim/core/scenario-variation.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'
import { PROTOCOL, settingsOf } from './describe-change.ts'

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

/** These settings are about how updates spread. Any other is about a crash. */
const SPREAD_SETTINGS = ['exchange', 'fanout', 'spread', 'seed']

/** These settings change how much is sent. Any other changes how soon a node is given up, rightly or not. */
const TRAFFIC_SETTINGS = ['exchange', 'fanout', 'spread', 'nodes', 'roundMs']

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
  const goal = change && SPREAD_SETTINGS.includes(change.name) ? (spread ?? crash) : (crash ?? spread)
  const traffic = trafficPriceOf(protocols)
  const isAboutTraffic = traffic !== 'messages' || TRAFFIC_SETTINGS.includes(change?.name ?? '')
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
  const name = change?.name ?? ''
  if (name === 'seed') return questions.seed
  if (name === LOSS.name) return questions.loss
  if (goal === 'detect' && name === 'threshold') return questions.threshold
  if (goal === 'detect' && TIMEOUTS.includes(name)) return questions.timeout
  if (goal === 'spread' && name === 'fanout') return questions.fanout
  if (goal === 'spread' && name === 'spread') return questions.relay
  return questions[goal ?? 'difference']
}
