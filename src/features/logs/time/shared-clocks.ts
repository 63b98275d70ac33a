/** Finds the hosts whose logs show that their clocks agree, to within seconds. */
import type { Incident, LoggedEvent } from '../../../sim/trace/incident.ts'
import { connectedComponents } from '../../../sim/trace/queries/overlay.ts'
import { MIN_REPEAT_MS } from '../findings/accusations.ts'
import type { Outage } from '../findings/outages.ts'

/**
 * Returns a number for each member's clock. Two hosts have the same number if they log an outage together, or if other
 * hosts link them in that way.
 */
export function sharedClocks({ members, events }: Incident, outages: readonly Outage[]): Map<number, number> {
  const all = [...members.keys()]
  const links = all.map(() => new Set<number>())
  function link(one: number, other: number): void {
    links[one]?.add(other)
    links[other]?.add(one)
  }
  for (const { evidence } of outages) {
    const lines = evidence.map((index) => events[index] as LoggedEvent)
    for (const [index, { observer, timeMs }] of lines.entries()) {
      const before = lines[index - 1]
      if (before && timeMs - before.timeMs <= MIN_REPEAT_MS) link(observer, before.observer)
    }
  }
  const groups = connectedComponents(all, links)
  return new Map(groups.flatMap((group, clock) => group.map((member) => [member, clock])))
}
