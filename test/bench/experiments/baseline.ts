/**
 * A minimal baseline for a `spreading` trial of `timestamps`: a loop over typed arrays that uses the same RNG
 * and so gives the same result. It assumes push, fanout 1, synchronous rounds, no faults, no staleness and
 * delivery within the round.
 */

import type { SweepTrial } from '../../../src/features/experiments/sweep/measure.ts'
import { createRng } from '../../../src/sim/core/math/rng.ts'

/** Returns the round by which all nodes know the entry that the trial's node has after its tick. */
export function spreadBarely({ scenario, tick: settled, node }: SweepTrial): number {
  const { nodes, seed, params } = scenario
  const { roundMs, ticksPerRound, latencyMinTicks: least, latencyMaxTicks: most, seeds } = params
  const origin = node ?? 0
  const newsMs = Math.ceil(settled / ticksPerRound) * roundMs
  const stamps = new Float64Array(nodes * nodes).fill(Number.NEGATIVE_INFINITY)
  const told = new Float64Array(nodes * nodes)
  const called = new Int32Array(nodes)
  const due = new Int32Array(nodes)
  const known = new Int32Array(nodes)
  const heard = new Int32Array(nodes).fill(-1)
  for (let round = 0; ; round++) {
    const tick = round * ticksPerRound
    const nowMs = round * roundMs
    if (nowMs === newsMs) heard[origin] = tick
    for (let from = 0; from < nodes; from++) {
      stamps[from * nodes + from] = nowMs
      let count = 0
      for (let member = 0; member < nodes; member++) {
        const isSeed = member < Number(seeds) + (from < Number(seeds) ? 1 : 0)
        if (member !== from && ((stamps[from * nodes + member] as number) >= 0 || isSeed))
          known[count++] = member
      }
      const to = known[createRng(seed, from, tick, 'target').below(count)] as number
      called[from] = to
      due[from] =
        tick + least + createRng(seed, from, tick, 'latency', to ^ (round << 14)).below(most - least + 1)
    }
    told.set(stamps)
    for (let at = tick + least; at <= tick + most; at++)
      for (let from = 0; from < nodes; from++) {
        if (due[from] !== at) continue
        const to = called[from] as number
        for (let member = 0; member < nodes; member++) {
          const stampMs = told[from * nodes + member] as number
          if (stampMs > (stamps[to * nodes + member] as number)) stamps[to * nodes + member] = stampMs
        }
        if ((heard[to] as number) < 0 && (stamps[to * nodes + origin] as number) >= newsMs) heard[to] = at
      }
    if (heard.every((at) => at >= 0))
      return 1 + Math.floor((Math.max(...heard) - (heard[origin] as number)) / ticksPerRound)
  }
}
