/** Opens clusters as the page does, gives them the faults of its menu, and finds when their lists are right again. */
import { initialScenarioOf } from '../../src/app/playground/controls/changes.ts'
import { faultChoicesFor, faultContextOf } from '../../src/app/playground/faults/fault-choices.ts'
import { defaultFaultDraft, parseFaultDraft } from '../../src/app/playground/faults/fault-draft.ts'
import { defaultScenario } from '../../src/session/default-scenario.ts'
import { classifyBelief } from '../../src/sim/core/members/truth.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import type { Host } from '../../src/sim/engine/node/host.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { openLocalRun } from './open-run.ts'
import { scenarioOf } from './play.ts'

/** Chooses an entry of the protocol menu and a size on a fresh page. */
export async function openCluster(entry: string, nodes: number) {
  const run = openLocalRun(defaultScenario(LOCAL_REGISTRY))
  await run.switchProtocol(initialScenarioOf(entry, run.registry))
  await run.resize(nodes)
  const cluster = { scenario: run.store.get().scenario, tick: run.wantedTick, context: faultContextOf(run) }
  return cluster
}

export type OpenedCluster = Awaited<ReturnType<typeof openCluster>>

export interface FaultCase {
  /** The fault's kind, followed by what else is done. */
  readonly name: string
  readonly actions: readonly object[]
  readonly endTick: number
  readonly lasts: boolean
}

/**
 * Returns the menu's faults for a node, its link to the next, its next message and the cluster, each with the values
 * that the form starts with. They begin where the cluster opens. A fault that lasts ends after `rounds`.
 */
export function menuFaults(cluster: OpenedCluster, node: number, rounds: number): FaultCase[] {
  const { scenario, tick, context } = cluster
  const forTicks = rounds * scenario.params.ticksPerRound
  const message = nextMessage(cluster, node)
  const targets = [
    { kind: 'node', node },
    { kind: 'link', from: node, to: node + 1 },
    { kind: 'message', from: node, seq: message.seq },
    { kind: 'cluster' },
  ] as const
  return targets.flatMap((target) =>
    faultChoicesFor(target, context).flatMap((choice): FaultCase[] => {
      const { kind, category } = choice.fault
      if (category === 'corruption' || kind === 'flip') return []
      const at = target.kind === 'message' ? message.sentTick + 1 : tick
      const action = { ...parseFaultDraft(choice.fault, defaultFaultDraft(choice, context)), at, kind }
      const name = target.kind === 'link' ? `${kind} on a link` : kind
      const endTick = at + forTicks
      if ('forTicks' in action) return [{ name, actions: [{ ...action, forTicks }], endTick, lasts: true }]
      const once = { name, actions: [action], endTick: at, lasts: false }
      if (kind !== 'kill' && kind !== 'leave') return [once]
      const restart = { at: endTick, kind: 'restart', node }
      return [
        once,
        { name: `${kind}, restart`, actions: [action, restart], endTick, lasts: true },
        {
          name: `${kind}, restart with memory`,
          actions: [action, { ...restart, memory: true }],
          endTick,
          lasts: true,
        },
      ]
    }),
  )
}

function nextMessage({ scenario, tick }: OpenedCluster, node: number) {
  const sent = []
  const engine = createLocalEngine({
    scenario,
    registry: LOCAL_REGISTRY,
    records: false,
    onTransmit(message) {
      if (message.from === node && message.sentTick >= tick) sent.push(message)
    },
  })
  for (let until = tick + 1; sent.length === 0; until++) engine.run(until)
  return sent[0]
}

/** The lists have settled if they stay right for this long, since a flapping entry is right now and then. */
const STEADY_ROUNDS = 40
const MAX_ROUNDS = 600

export interface WrongEntry {
  readonly observer: number
  readonly member: number
  readonly belief: number
}

/** A run whose lists are still wrong at `tick`. */
export interface Unsettled {
  readonly scenario: Scenario
  readonly tick: number
  readonly hosts: readonly (Host | null)[]
  readonly wrong: readonly WrongEntry[]
}

export function withActions(
  { scenario: healthy }: Pick<OpenedCluster, 'scenario'>,
  actions: readonly object[],
): Scenario {
  // A join adds a node.
  const nodes = Math.max(healthy.nodes, ...actions.map(({ node = 0 }) => node + 1))
  return scenarioOf({ ...healthy, nodes, actions })
}

/** Returns the run if a list is still wrong `MAX_ROUNDS` after `endTick`, or null if the lists settle before. */
export function settle(scenario: Scenario, endTick = scenario.actions.at(-1).at): Unsettled | null {
  const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY, records: false })
  let rightSince = 0
  for (let round = 0; round < rightSince + STEADY_ROUNDS; round++) {
    const tick = endTick + 1 + round * scenario.params.ticksPerRound
    engine.run(tick)
    const wrong = wrongEntries(engine.hosts)
    if (wrong.length === 0) continue
    if (round >= MAX_ROUNDS) return { scenario, tick, hosts: engine.hosts, wrong }
    rightSince = round + 1
  }
  return null
}

function wrongEntries(hosts): WrongEntry[] {
  const wrong: WrongEntry[] = []
  for (const [observer, host] of hosts.entries()) {
    host?.members().beliefs.forEach((belief, member) => {
      const correctness = classifyBelief(hosts[member] ? 'up' : 'down', belief)
      if (correctness === 'behind' || correctness === 'false-alarm') wrong.push({ observer, member, belief })
    })
  }
  return wrong
}
