/** Samples the belief matrix of a large cluster: counts per block of members, and one block in full. */
import {
  type BeliefBlocks,
  BLOCK_KINDS,
  type BlockPosition,
  blockSide,
  OBSERVER_DOWN,
} from '../../core/records/round-sample.ts'
import type { SampledNodes } from './round-sample.ts'

/** Reading all pairs of 10,000 nodes would take seconds. */
const MAX_SAMPLED_PAIRS = 250_000
/** Its square must fit in a byte. */
const MAX_SAMPLES_PER_SIDE = 15

/** Samples evenly spaced pairs from every block, and reads the selected block in full. */
export function sampleBeliefBlocks({ hosts }: SampledNodes, place: BlockPosition): BeliefBlocks {
  const nodes = hosts.length
  const side = blockSide(nodes)
  const across = Math.ceil(nodes / side)
  const samplesPerSide = Math.min(
    side,
    MAX_SAMPLES_PER_SIDE,
    Math.max(1, Math.floor(Math.sqrt(MAX_SAMPLED_PAIRS) / across)),
  )
  const counts = new Uint8Array(across * across * BLOCK_KINDS)
  const kindOf = (observer: number, member: number): number =>
    hosts[observer]?.summarize(member).belief ?? OBSERVER_DOWN
  // The last block may be smaller, in which case its last member is sampled more than once.
  const memberOf = (block: number, i: number): number =>
    Math.min(nodes - 1, block * side + Math.floor(((i + 0.5) * side) / samplesPerSide))
  for (let row = 0; row < across; row++)
    for (let i = 0; i < samplesPerSide; i++) {
      const observer = memberOf(row, i)
      for (let column = 0; column < across; column++)
        for (let j = 0; j < samplesPerSide; j++) {
          const at = (row * across + column) * BLOCK_KINDS + kindOf(observer, memberOf(column, j))
          counts[at] = (counts[at] as number) + 1
        }
    }
  const pairs = Uint8Array.from({ length: side * side }, (_, pair) => {
    const observer = place.row * side + Math.floor(pair / side)
    const member = place.column * side + (pair % side)
    return observer < nodes && member < nodes ? kindOf(observer, member) : OBSERVER_DOWN
  })
  return { side, across, asked: samplesPerSide * samplesPerSide, counts, place, pairs }
}
