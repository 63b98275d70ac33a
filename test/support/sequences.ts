/** Draws sequences of the ordinary acts of a class, as the page's buttons and Loss slider make them. */
import { lossEdits } from '../../src/app/playground/controls/loss.ts'
import { type ActionEdit, withEdits } from '../../src/session/commands/edit-actions.ts'
import { scheduleOf } from '../../src/sim/core/actions/schedule.ts'
import { createRng } from '../../src/sim/core/math/rng.ts'
import type { Truth } from '../../src/sim/core/members/truth.ts'
import { firstRunningHalf } from '../../src/sim/core/members/truth.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import type { OpenedCluster } from './settling.ts'

/** Kills and restarts are the commonest acts, and the ones that combine in the most ways. */
const ACTS = [
  'kill',
  'kill',
  'kill',
  'leave',
  'restart',
  'restart',
  'pause',
  'add',
  'split',
  'heal',
  'loss',
] as const
/** From the same instant, through the first verdicts, to well after every removal. */
const GAP_ROUNDS = [0, 1, 1, 2, 5, 12, 30, 100]
const LOSS_PERCENTS = [5, 20, 50, 100]

/**
 * Returns the cluster with two to six acts. The network is then healed and every paused node resumed, so that the
 * lists have a truth to settle on.
 */
export function drawSequence({ scenario: healthy, tick: firstTick }: OpenedCluster, seed: number): Scenario {
  const rng = createRng(seed, healthy.nodes, 0, 'sequence')
  const oneOf = <T>(items: readonly T[]): T => items[rng.below(items.length)]
  const { ticksPerRound, seeds } = healthy.params
  const truths: Truth[] = Array(healthy.nodes).fill('up')
  const having = (...wanted: Truth[]) => [...truths.keys()].filter((node) => wanted.includes(truths[node]))
  let scenario: Scenario = { ...healthy, seed }
  let tick = firstTick
  let isFaulty = false

  const edit = (edits: readonly ActionEdit[]): true => {
    const edited = withEdits(scenario, edits, tick, LOCAL_REGISTRY)
    if (!edited.ok) throw new Error(`the page refuses an act: ${edited.error.code}`)
    scenario = edited.value.scenario
    return true
  }
  const inject = (next: object) => edit([{ old: null, next }])
  const aimsAtSeeds = rng.below(2) === 0
  /** Acts on one of the nodes. Half of the sequences prefer a seed node, and the others often a newcomer. */
  const actOn = (nodes: number[], kind: string, after: Truth): boolean => {
    const preferred = nodes.filter((node) =>
      aimsAtSeeds ? node < seeds : node >= healthy.nodes && rng.below(2),
    )
    if (nodes.length === 0) return false
    const node = oneOf(preferred.length > 0 ? preferred : nodes)
    truths[node] = after
    return inject({ kind, node })
  }
  /** Returns false if the page does not offer the act now, or if it would leave no node running. */
  const perform = (act: (typeof ACTS)[number]): boolean => {
    const running = having('up')
    switch (act) {
      case 'kill':
      case 'leave':
        return running.length > 1 && actOn(running, act, 'down')
      case 'pause':
        return running.length > 1 && actOn(running, 'freeze', 'frozen')
      case 'restart':
        // The button restarts a node that is down, and the menu of faults any node.
        return actOn(rng.below(3) ? having('down') : running, act, 'up')
      case 'add':
        return inject({ kind: 'join', node: truths.push('up') - 1, through: running[0] })
      case 'split':
        isFaulty = true
        return inject({ kind: 'partition', members: firstRunningHalf(truths) })
      case 'loss':
        isFaulty = true
        return edit(lossEdits(scheduleOf(scenario, LOCAL_REGISTRY.faults), tick, oneOf(LOSS_PERCENTS)))
      case 'heal':
        if (!isFaulty) return false
        isFaulty = false
        return inject({ kind: 'heal' })
    }
  }

  let act = oneOf(ACTS)
  for (let left = 2 + rng.below(5); left > 0; left--) {
    while (!perform(act)) act = oneOf(ACTS)
    // A class often says "and another one".
    if (rng.below(3) > 0) act = oneOf(ACTS)
    // An injected fault moves a paused run on by a tick.
    tick += Math.max(1, oneOf(GAP_ROUNDS) * ticksPerRound)
  }
  perform('heal')
  for (const node of having('frozen')) inject({ kind: 'thaw', node })
  return scenario
}
