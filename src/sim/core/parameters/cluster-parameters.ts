/** The parameters that all protocols share. */

import {
  choice,
  number,
  onOrOff,
  type Parameter,
  type ParameterValues,
  type Params,
  valueIn,
} from './parameter.ts'

const MAXIMUM_LATENCY_TICKS = 10_000

export const ROUND_MS = number('roundMs', { unit: 'ms', default: 250, minimum: 10, maximum: 60_000 })

export const TICKS_PER_ROUND = number('ticksPerRound', {
  unit: 'ticks',
  default: 10,
  minimum: 2,
  maximum: 1000,
})

export const STAGGER = onOrOff('stagger', { default: false })

export const LATENCY_MIN_TICKS = number('latencyMinTicks', {
  unit: 'ticks',
  default: 3,
  minimum: 1,
  maximum: MAXIMUM_LATENCY_TICKS,
})

export const LATENCY_MAX_TICKS = number('latencyMaxTicks', {
  unit: 'ticks',
  default: (earlier) => Math.max(8, valueIn(earlier, LATENCY_MIN_TICKS)),
  minimum: 1,
  maximum: MAXIMUM_LATENCY_TICKS,
})

/** The names of the parameters that together set the latency. */
export const LATENCY: readonly string[] = [
  TICKS_PER_ROUND.name,
  LATENCY_MIN_TICKS.name,
  LATENCY_MAX_TICKS.name,
]

/** Round timing, network latency and the number of seeds. */
export const CLUSTER_PARAMETERS = [
  ROUND_MS,
  TICKS_PER_ROUND,
  STAGGER,
  LATENCY_MIN_TICKS,
  LATENCY_MAX_TICKS,
  number('seeds', { unit: 'count', default: 3, minimum: 1, maximum: 16 }),
]

/** Declared by the protocols that pick random partners with `pickNeighbours`. */
export const TOPOLOGY = choice('topology', ['full', 'ring', 'line', 'grid', 'grid-random', 'subnets'], {
  default: 'full',
})

export type TopologyName = (typeof TOPOLOGY.choices)[number]

/** A protocol without the parameter runs on the full graph, even if a custom one has a number of that name. */
export function topologyNameOf({ topology }: Params): TopologyName {
  return typeof topology === 'string' ? (topology as TopologyName) : 'full'
}

/** A protocol's own parameters plus the shared ones. */
type AllOf<Parameters extends readonly Parameter[]> = readonly (
  | Parameters[number]
  | (typeof CLUSTER_PARAMETERS)[number]
)[]

/** The parameter values of a protocol that declares `Parameters`. */
export type SettingsOf<Parameters extends readonly Parameter[]> = ParameterValues<AllOf<Parameters>>

/** The parameter values of any protocol; only the shared ones are typed. */
export type ScenarioParams = SettingsOf<readonly Parameter[]>

/** Returns a protocol's own parameters followed by the shared ones that it does not override. */
export function parametersOf<Parameters extends readonly Parameter[]>({
  parameters,
}: {
  readonly parameters: Parameters
}): AllOf<Parameters> {
  const shared = CLUSTER_PARAMETERS.filter(({ name }) => !parameters.some((own) => own.name === name))
  return [...parameters, ...shared]
}
