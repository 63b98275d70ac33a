/** The page's cluster with thousands of nodes. */
import { type Registry, readScenario, type Scenario } from '../../core/scenario.ts'
import { DECLARATIONS } from '../../protocols/registry.ts'
import { crowd } from '../../run/crowd/crowd.ts'
import { suggestShards } from '../../run/crowd/shards.ts'
import { NARROW } from '../../ui/use-media.ts'
import { knownManner } from '../../views/spread/premise.ts'
import { amplePatience, patienceOf, withPatience } from './patience.ts'
import { tellingOf } from './telling.ts'

/** Whether its protocol can begin with lists in which all are. */
export function canBeAcquainted({ params }: Scenario): boolean {
  return 'acquainted' in params
}

/** The cluster itself if it speaks the protocol, or if there is no such; else one of its seed, with that protocol's usual settings. */
export function speaking(protocol: string, scenario: Scenario, registry: Registry): Scenario {
  if (protocol === scenario.protocol) return scenario
  const usual = readScenario({ protocol, seed: scenario.seed }, registry)
  return usual.ok ? usual.value : scenario
}

/** In which directions its lists can travel; none where its nodes exchange no lists round by round. */
export function exchangesOf({ protocol }: Scenario): readonly string[] {
  const parameter = DECLARATIONS.find(({ name }) => name === protocol)?.parameters.find(
    ({ name }) => name === 'exchange',
  )
  return parameter?.kind === 'choice' && tellingOf(protocol) === 'news' ? parameter.choices : []
}

/** The same cluster with lists that travel so, if they can. */
export function exchanging(exchange: string | null, scenario: Scenario): Scenario {
  return exchange !== null && exchangesOf(scenario).includes(exchange)
    ? { ...scenario, params: { ...scenario.params, exchange } }
    : scenario
}

/** The same cluster with so many nodes, and without the faults that are scheduled. */
export function manyOf(scenario: Scenario, nodes: number): Scenario {
  // Not even a text by which nodes live goes along: thousands need the protocol itself.
  const { code: _, ...plain } = scenario
  // Thousands that join one after another would have no other news for long.
  const params = canBeAcquainted(scenario) ? { ...plain.params, acquainted: true } : plain.params
  return { ...plain, nodes, params, actions: [] }
}

/** Whether some of so many would be doubted by mistake. */
export function isImpatient(many: Scenario): boolean {
  const patience = patienceOf(many)
  return patience !== null && patience < amplePatience(many)
}

/** In how many workers it runs on this machine when nobody has chosen; a phone has no memory to spare. */
export function usualShards(scenario: Scenario): number {
  return matchMedia(NARROW).matches ? 1 : suggestShards(scenario, navigator.hardwareConcurrency)
}

/** Starts a crowd; a patient one waits long enough for news from all of them. */
export function beginMany(many: Scenario, isPatient = true, shards = usualShards(many)): void {
  const scenario = isPatient && isImpatient(many) ? withPatience(many, amplePatience(many)) : many
  crowd.begin(scenario, knownManner(scenario), shards)
}
