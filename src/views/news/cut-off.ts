import type { Run } from '../../run/run.ts'
import { isAnyCut } from '../../trace/questions/cut-sides.ts'
import { cutSidesIn } from '../../trace/questions/cut-then.ts'
import type { BeliefEvent } from '../../trace/questions/news-lines.ts'
import { NO_SIDE } from '../../trace/questions/sides.ts'

/**
 * Returns a test for whether an observer was partitioned from the member that it suspected. Such a suspicion
 * is not a false positive.
 */
export function createPartitionCheck({
  plan,
  events,
}: Pick<Run, 'plan' | 'events'>): (judgement: BeliefEvent) => boolean {
  const sidesAt = cutSidesIn(events, plan)
  return ({ tick, node, observer }) => {
    if (!isAnyCut(plan, tick)) return false
    const sides = sidesAt(tick)
    return sides[node] !== NO_SIDE && sides[observer] !== NO_SIDE && sides[node] !== sides[observer]
  }
}
