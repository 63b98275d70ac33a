/**
 * The `mistake` command: the T_fail needed for a given false positive probability, by the recursion of van
 * Renesse, Minsky and Hayden (1998).
 */
import { falsePositiveBound, type GossipModel, gossipsNeeded } from '../core/mistake.ts'
import { rounded } from './statistics.ts'

export interface FalsePositiveReport {
  readonly nodes: number
  readonly failed: number
  readonly loss: number
  readonly tfailRounds: number
  /** An upper bound on P_mistake at this T_fail. */
  readonly mistake: number
  /** The T_fail / T_gossip needed for each target probability. */
  readonly roundsNeeded: Readonly<Record<string, number>>
}

const WANTED = ['1e-2', '1e-3', '1e-6', '1e-9'] as const

/** Computes the report for a cluster in which each member gossips to one peer per round. */
export function reportFalsePositives(
  nodes: number,
  failed: number,
  loss: number,
  tfailRounds: number,
): FalsePositiveReport {
  const gossipers: GossipModel = { members: nodes, failed, arrival: (100 - loss) / 100 }
  const roundsNeeded = Object.fromEntries(
    WANTED.map((wanted) => [wanted, rounded(gossipsNeeded(gossipers, Number(wanted)) / nodes)]),
  )
  const likely = falsePositiveBound(gossipers, nodes * tfailRounds)
  return { nodes, failed, loss, tfailRounds, mistake: likely, roundsNeeded }
}
