import type { FaultSchedule } from '../../sim/core/actions/schedule.ts'

/**
 * Whether a rumour has died out by the start of a round: no node has been spreading it for as long as a message can be
 * in flight. Waiting for the messages to stop would not work, because in pull mode the requests never do.
 */
export function isRumourOver(
  maySpreadAt: (round: number) => boolean,
  round: number,
  { activeFaults, flightRounds, timeBase }: FaultSchedule,
): boolean {
  const first = round - flightRounds
  for (let each = first; each <= round; each++) if (maySpreadAt(each)) return false
  // A paused or slow node may have the rumour in its inbox, and a node that starts may bring it back.
  const quietTick = first * timeBase.ticksPerRound
  return activeFaults.every(({ fault, from, until }) => {
    if (fault.kind === 'freeze' || fault.category === 'slowdown') return until < quietTick
    return fault.category !== 'process' || from < quietTick
  })
}
