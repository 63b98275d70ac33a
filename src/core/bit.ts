/** Flips one bit of an integer, which may be wider than 32 bits. Bit 0 is the least significant. */
export function flipBit(value: number, bit: number): number {
  let weight = 1
  for (let i = 0; i < bit; i++) weight *= 2
  return Math.floor(value / weight) % 2 === 0 ? value + weight : value - weight
}
