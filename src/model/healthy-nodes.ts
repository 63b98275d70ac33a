/** Separates the false positives about healthy nodes from those about slow ones. */
import type { Run } from '../session/session.ts'
import type { FalsePositives } from '../sim/trace/queries/failure-record.ts'
import { falsePositivesAbout } from '../sim/trace/queries/verdicts.ts'
import { delaysAllTo } from './simulated/actual-state.ts'

/** Counts those about nodes that have been neither slow nor paused. Null unless there are both healthy and slow nodes. */
export function falsePositivesAboutHealthy({ schedule, frame, trace }: Run): FalsePositives | null {
  const begun = schedule.activeFaults.filter(({ from }) => from <= frame.tick)
  const had = (kind: string, node: number): boolean =>
    begun.some(({ action }) => action.kind === kind && action.node === node)
  const wasSlow = (node: number): boolean => had('slow', node) || begun.some((one) => delaysAllTo(one, node))
  const nodes = [...frame.up.keys()]
  const healthy = nodes.filter((node) => !wasSlow(node) && !had('freeze', node))
  if (healthy.length === 0 || !nodes.some(wasSlow)) return null
  return falsePositivesAbout(trace, healthy, frame.tick)
}
