/**
 * Random scenarios generated from the declarations, so new protocols, parameters and faults are covered automatically.
 */
import * as fc from 'fast-check'
import { faultPool } from '../../src/sim/core/actions/random-faults.ts'
import { formatMembers } from '../../src/sim/core/members/member-set.ts'
import { parametersOf } from '../../src/sim/core/parameters/cluster-parameters.ts'
import type { Parameter } from '../../src/sim/core/parameters/parameter.ts'
import type { Declaration } from '../../src/sim/core/protocol.ts'
import { type Action, readAction, readScenario, type Scenario } from '../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'

/** A scenario and the number of rounds to run. */
export interface Case {
  readonly scenario: Scenario
  readonly rounds: number
}

export interface CaseOptions {
  /** Defaults to every registered protocol. */
  readonly protocols?: readonly string[]
  readonly nodes?: { readonly min: number; readonly max: number }
  readonly rounds?: { readonly min: number; readonly max: number }
  readonly actions?: number
  /** Fixed parameters, by protocol. */
  readonly params?: (protocol: string) => Readonly<Record<string, unknown>>
}

/** Most generated values are small, because large ones only lengthen a run. Large ones occur occasionally. */
const TYPICAL_MAXIMUM = {
  count: 5,
  ms: 6000,
  ticks: 16,
  member: 0,
  percent: 100,
  ppt: 1000,
  bit: 40,
  message: 40,
}

/** Random scenarios of the registered protocols. */
export function cases({
  protocols = LOCAL_REGISTRY.protocols.map(({ name }) => name),
  nodes = { min: 1, max: 8 },
  rounds = { min: 1, max: 24 },
  actions = 6,
  params = () => ({}),
}: CaseOptions = {}): fc.Arbitrary<Case> {
  return fc
    .record({
      protocol: fc.constantFrom(...LOCAL_REGISTRY.protocols.filter(({ name }) => protocols.includes(name))),
      nodes: fc.integer(nodes),
      rounds: fc.integer(rounds),
      seed: fc.oneof(fc.nat(1000), fc.integer({ min: 0, max: 4294967295 })),
    })
    .chain(({ protocol, ...rest }) => {
      const fixed = params(protocol.name)
      return paramsOf(parametersOf(protocol).filter(({ name }) => !Object.hasOwn(fixed, name))).chain(
        (drawn) => {
          const given = { ...drawn, ...fixed }
          const endTick = rest.rounds * (('ticksPerRound' in given ? given.ticksPerRound : 10) as number)
          return actionsOf(rest.nodes, endTick, actions, protocol).map((done) => ({
            rounds: rest.rounds,
            read: readScenario(
              { protocol: protocol.name, nodes: rest.nodes, seed: rest.seed, params: given, actions: done },
              LOCAL_REGISTRY,
            ),
          }))
        },
      )
    })
    .filter(({ read, rounds: count }) => read.ok && timerFirings(read.value, count) <= MAX_FIRINGS)
    .map(({ rounds: count, read }) => ({ rounds: count, scenario: (read as { value: Scenario }).value }))
}

/** A timer that fires more often only makes a run slow: one such case took over twenty minutes. */
const MAX_FIRINGS = 1000

/** How often the fastest periodic timer of a node fires. It does so at most once a tick. */
function timerFirings({ params }: Scenario, rounds: number): number {
  const periods = [params.pushPullMs, params.gossipIntervalMs, params.reconnectMs, params.rejoinMs]
    .map(Number)
    .filter(Boolean)
  return rounds * Math.min(params.ticksPerRound, params.roundMs / Math.min(...periods))
}

/** Values for some of the declared parameters; the others take their defaults. */
function paramsOf(declared: readonly Parameter[]): fc.Arbitrary<Record<string, unknown>> {
  const values = Object.fromEntries(declared.map((parameter) => [parameter.name, valueFor(parameter)]))
  return fc.record(values, { requiredKeys: [] })
}

function valueFor(parameter: Parameter): fc.Arbitrary<unknown> {
  switch (parameter.kind) {
    case 'switch':
      return fc.boolean()
    case 'members':
      return fc.constant(parameter.default)
    case 'choice':
      return fc.constantFrom(...parameter.choices)
    case 'number': {
      const { minimum: min, maximum: max, unit } = parameter
      const typical = fc.integer({ min, max: Math.max(min, Math.min(max, TYPICAL_MAXIMUM[unit])) })
      return fc.oneof({ weight: 9, arbitrary: typical }, { weight: 1, arbitrary: fc.integer({ min, max }) })
    }
  }
}

/** Random actions of every fault that suits the protocol, at ticks up to `endTick`. */
export function actionsOf(
  nodes: number,
  endTick: number,
  max: number,
  protocol?: Declaration,
): fc.Arbitrary<Action[]> {
  const { faults } = LOCAL_REGISTRY
  const one = fc.constantFrom(...faultPool(faults, protocol)).chain((fault) => {
    const fields = fault.fields.map((field) => [field.name, fieldOf(field, nodes)])
    return fc.record({ at: fc.nat(endTick), kind: fc.constant(fault.kind), ...Object.fromEntries(fields) })
  })
  return fc.array(one, { maxLength: max }).map((drawn) =>
    drawn.flatMap((raw) => {
      // Invalid actions, such as a cut from a node to itself, are dropped.
      const read = readAction(raw, { faults, nodes })
      return read.ok ? [read.value] : []
    }),
  )
}

function fieldOf(field: Parameter, nodes: number): fc.Arbitrary<unknown> {
  const member = fc.nat(nodes - 1)
  if (field.kind === 'members') return fc.array(member, { maxLength: nodes - 1 }).map(formatMembers)
  return field.kind === 'number' && field.unit === 'member' ? member : valueFor(field)
}
