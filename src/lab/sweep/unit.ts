import type { Scenario } from '../../core/scenario.ts'
import { type OutcomeUnit, STEADY_ROUNDS } from './measure.ts'

/**
 * The units of a table. Values are normalised per node and time, so that cells of different size and period
 * compare.
 */
export type TableUnit =
  | 'ms'
  | 'rounds'
  | 'times'
  | 'percent'
  | 'messages/node'
  | 'bytes/node'
  | 'alarms/node/hour'
  | 'messages/node/s'
  | 'bytes/node/s'

const MS_PER_HOUR = 3_600_000

/** Returns an outcome's table unit and the factor that converts a trial's value to it. */
export function tableUnitOf(
  counted: OutcomeUnit | undefined,
  { nodes, params }: Scenario,
): { readonly unit: TableUnit; readonly factor: number } {
  const { roundMs, ticksPerRound } = params
  const nodeMs = nodes * STEADY_ROUNDS * roundMs
  switch (counted) {
    case 'alarms':
      return { unit: 'alarms/node/hour', factor: MS_PER_HOUR / nodeMs }
    case 'pairs':
      return { unit: 'percent', factor: 100 / (nodes * (nodes - 1) * STEADY_ROUNDS) }
    case 'missed':
      return { unit: 'percent', factor: 100 / nodes }
    case 'told':
      return { unit: 'messages/node', factor: 1 / nodes }
    case 'weight':
      return { unit: 'bytes/node', factor: 1 / nodes }
    case 'messages':
      return { unit: 'messages/node/s', factor: 1000 / nodeMs }
    case 'bytes':
      return { unit: 'bytes/node/s', factor: 1000 / nodeMs }
    case 'rounds':
      return { unit: 'rounds', factor: 1 }
    case 'pauses':
      return { unit: 'times', factor: 1 }
    default:
      return { unit: 'ms', factor: roundMs / ticksPerRound }
  }
}
