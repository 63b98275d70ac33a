/** The command that starts the same protocol with another number of nodes. */
import { carryOverActions } from '../sim/core/carry-over.ts'
import { scenarioDeclaration } from '../sim/core/custom-protocol.ts'
import type { Params } from '../sim/core/parameter.ts'
import { err } from '../sim/core/result.ts'
import { checkSupported, readScenario, type Scenario } from '../sim/core/scenario.ts'
import { checkBranchLimit, rootBranch } from './branches.ts'
import { sameScenario } from './equality.ts'
import { spreadsRumour } from './followed.ts'
import { runsOriginalRule } from './original-rule.ts'
import type { CommandContext } from './reconciler.ts'
import { scaleUp } from './samples/scale-up.ts'

/** A later round would take too long to open. */
const MAX_ROUNDS = 32

export function createResize(parts: CommandContext): (nodes: number) => Promise<void> {
  const { registry, loadRegistry, store, viewState, commands, wanted, reportError } = parts

  /** Returns the values that suit another size; none if the user has chosen their own. */
  const resizedParams = (scenario: Scenario, nodes: number): Params => {
    const { paramsForSize } = scenarioDeclaration(scenario, registry)
    if (!paramsForSize) return {}
    const suited = Object.entries(paramsForSize(scenario.nodes))
    return suited.every(([name, value]) => scenario.params[name] === value) ? paramsForSize(nodes) : {}
  }

  /**
   * A large cluster gets settings that suit it, and one that is too large for relay gets gossip and a notice. The next
   * size starts from the earlier settings again, unless the user has changed them since.
   */
  const withNodes = (scenario: Scenario, nodes: number) => {
    const settings = { ...scenario, actions: [] }
    const step = store
      .get()
      .history.findLast(({ resize }) => resize && sameScenario(resize.started, settings))
    const earlier = step?.resize ?? scenario
    const params = { ...earlier.params, ...resizedParams(scenario, nodes) }
    const size = checkSupported({ ...scenario, nodes, params, actions: [] }, registry)
    const notice =
      !size.ok && size.error.code === 'too-large-for-relay' ? err('relay-replaced', size.error.values) : null
    const resized = {
      ...scenario,
      nodes,
      params: notice ? { ...params, spread: 'gossip' } : params,
      actions: [],
    }
    const started = nodes > registry.maximumNodes ? scaleUp(resized) : resized
    const actions = carryOverActions(scenario, started, registry).retained
    return { resized: { ...started, actions }, notice, resize: { started, params } }
  }

  /** The round by which the nodes usually know each other, or the later one at which faults were being watched. */
  const firstRoundOf = (scenario: Scenario): number => {
    const { nodes, actions } = scenario
    const protocol = scenarioDeclaration(scenario, registry)
    // For a protocol that spreads data or a single rumour, and for a storm, the start is the part worth watching.
    if (protocol.holds.kind !== 'member-list' || spreadsRumour(protocol) || runsOriginalRule(scenario))
      return 0
    // A large cluster's rounds take too long to go further.
    const keepsRound = actions.length > 0 && nodes <= registry.maximumNodes
    const watched = keepsRound ? Math.ceil(wanted.tick / wanted.scenario.params.ticksPerRound) : 0
    return Math.min(Math.max(joinRounds(scenario), watched), MAX_ROUNDS)
  }

  return (nodes) =>
    commands.run(async () => {
      const { resized, notice, resize } = withNodes(wanted.scenario, nodes)
      const { branches } = wanted
      const read = reportError(readScenario(resized, loadRegistry))
      if (!read.ok || !reportError(checkBranchLimit(branches)).ok) return
      const scenario = read.value
      const added = rootBranch(branches.length, scenario)
      const tick = firstRoundOf(scenario) * scenario.params.ticksPerRound
      const { topic } = viewState.get()
      const opened = wanted.push(
        { scenario, tick, seenTick: 0, branch: added.id, branches: [...branches, added], transition: 'open' },
        { resize },
      )
      // The faults carry over, so they remain the subject.
      if (scenario.actions.length > 0) viewState.load({ topic })
      await opened
      if (notice) reportError(notice)
    })
}

/** Estimates how long a join takes. Reading it from the recording would make every later command wait. */
function joinRounds({ nodes, params }: Scenario): number {
  const doublings = Math.ceil(Math.log2(nodes))
  // In a sparse network, news may have to pass every node in turn.
  if ((params.topology ?? 'full') !== 'full') return 2 * nodes
  if (params.exchange === 'push-pull' || params.acquainted === true) return doublings + 2
  const oneWay = 2 * doublings + 4
  // SWIM's messages carry only a few joins each.
  return params.acquainted === false ? Math.max(oneWay, nodes) : oneWay
}
