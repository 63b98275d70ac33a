/** Exports the member lists over time as CSV. */
import { ABSENT, BELIEFS, UNKNOWN } from '../../sim/core/members/belief.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import type { ExportFormat } from './export.ts'

/**
 * One line per current or former entry, at the end of each round and at the cursor. Ages use the observer's
 * clock: a timestamp's age follows from its value, any other stamp's from when it was learned.
 */
export const memberLists: ExportFormat = {
  name: 'member-lists',
  extension: 'csv',
  mime: 'text/csv',
  needsMembers: true,
  open({ scenario, protocol: { stamp: counts, holds, notes: noteNames = [] }, schedule }) {
    const { roundMs, ticksPerRound } = scenario.params
    const isTime = counts === 'timestamp'
    return {
      head: `round,time_ms,observer,member,belief,${isTime ? 'timestamp_ms' : counts},age_ms\n`,
      round(_words, { nodes, tick, beliefs, stamps, learnedTicks, notes }) {
        const round = Math.ceil(tick / ticksPerRound)
        const timeMs = clockAt(tick, { roundMs, ticksPerRound })
        const lines: string[] = []
        for (let pair = 0; pair < nodes * nodes; pair++) {
          const belief = beliefs[pair] as number
          if (belief === UNKNOWN) continue
          const observer = Math.floor(pair / nodes)
          const stamp = stamps[pair] as number
          const clock = isTime ? schedule.clockOf(observer) : schedule.monotonicOf(observer)
          const sinceMs = isTime ? stamp : clock.at(learnedTicks[pair] as number)
          let seen = stamp === ABSENT ? ',' : `${stamp},${clock.at(tick) - sinceMs}`
          // An entry of a partial view has its age in a note, in the protocol's own unit.
          if (holds.kind === 'partial-view') seen = `${notes[noteNames.indexOf('ages')]?.[pair]},`
          lines.push(`${round},${timeMs},n${observer},n${pair % nodes},${BELIEFS[belief]},${seen}\n`)
        }
        return lines.join('')
      },
    }
  },
}
