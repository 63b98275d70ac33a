/** Finds the partitions by brute force: each link is tested under every random outcome. */
import type { FaultSchedule } from '../../src/sim/core/actions/schedule.ts'

/** No fault has more random outcomes than this. */
const FACES = 100

/** Whether a datagram can get from one node to another at a tick. */
export function canPass(schedule: FaultSchedule, from: number, to: number, tick: number): boolean {
  const flight = { from, to, seq: 0, kind: 0, sentTick: tick, ticks: 1, seed: schedule.scenario.seed }
  return schedule.activeFaults.every((activeFault) => {
    const { fault, action } = activeFault
    if (fault.category !== 'omission' || tick < activeFault.from || tick >= activeFault.until) return true
    if (action.transport === 'streams') return true
    return Array.from({ length: FACES }, (_, face) => face).some((face) =>
      fault.passes(
        activeFault,
        { ...flight, transport: 'datagram' },
        { next: () => face, below: (n) => face % n },
      ),
    )
  })
}

/**
 * Returns, for each node, the lowest node connected to it in either direction through present nodes, or −1 if
 * it is absent.
 */
export function sidesByWitness(schedule: FaultSchedule, tick: number, there: readonly boolean[]): number[] {
  const sides = there.map((is, node) => (is ? node : -1))
  // Propagate the lower number along links until nothing changes.
  for (let changed = true; changed;) {
    changed = false
    for (let a = 0; a < sides.length; a++)
      for (let b = 0; b < sides.length; b++) {
        const [one, other] = [sides[a] as number, sides[b] as number]
        if (one < 0 || other < 0 || one >= other) continue
        if (!canPass(schedule, a, b, tick) && !canPass(schedule, b, a, tick)) continue
        sides[b] = one
        changed = true
      }
  }
  return sides
}
