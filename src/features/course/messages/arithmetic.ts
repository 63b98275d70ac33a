/** The calculations in the exercises' solutions, which read the same in every language. */

/** The share of nodes that has not heard: at the start, and after each of two rounds. */
export type Shares = readonly [number, number, number]

/** Enough digits that a share of 100,000 nodes gives the right count. */
const share = (value: number): number => Number(value.toPrecision(6))
const chance = (value: number): number => Number(value.toPrecision(4))

export function pullSteps([start, first, second]: Shares): string {
  return `${share(start)}² = ${share(first)}; ${share(first)}² ≈ ${share(second)}`
}

export function pushSteps([start, first, second]: Shares): string {
  const step = (from: number, to: number): string => `${share(from)}·exp(−${share(1 - from)}) ≈ ${share(to)}`
  return `${step(start, first)}; ${step(first, second)}`
}

/** The probabilities that a message is lost, and that a direct probe, one helper's probe and all of them fail. */
export type ProbeFigures = Readonly<Record<'loss' | 'helpers' | 'direct' | 'relayed' | 'indirect', number>>

export function probeSteps({
  loss,
  helpers,
  direct,
  relayed,
  indirect,
}: ProbeFigures): Record<'direct' | 'relayed' | 'all', string> {
  const factors = [direct, ...Array.from({ length: helpers }, () => relayed)].map(chance)
  return {
    direct: `1 − ${chance(1 - loss)}² = ${chance(direct)} = ${chance(100 * direct)}%`,
    relayed: `1 − ${chance(1 - loss)}⁴ ≈ ${chance(relayed)}`,
    all: `${factors.join(' × ')} ≈ ${Number((100 * indirect).toPrecision(3))}%`,
  }
}
