/**
 * The exact distribution of the spread of one update under synchronous gossip, where nodes send what they
 * knew at the start of the round. The number of infected nodes is then a Markov chain, which is computed
 * rather than simulated. Frieze and Grimmett (1985) and Pittel (1987) study push, Demers et al. (1987) pull,
 * Karp et al. (2000) both.
 *
 * The transition from k + 1 infected nodes is derived from that for k, because the newly infected are a
 * uniform subset of the other n − k: remove one of those at random, let one more sender pick `fanout`
 * distinct targets among its n − 1 peers, and give each puller one more source. Only sums and products of
 * positive numbers occur, so there is no cancellation.
 */
import { exp } from './math.ts'

export const EXCHANGES = ['push', 'pull', 'push-pull'] as const
export type Exchange = (typeof EXCHANGES)[number]

/** The gossip mode: direction, and partners per round. */
export interface GossipMode {
  readonly exchange: Exchange
  readonly fanout: number
}

/** The predicted spread of one update. */
export interface SpreadTheory {
  readonly nodes: number
  readonly exchange: Exchange
  readonly fanout: number
  /** By round: the probability that all nodes are infected by its end. Round 0 is before any message. */
  readonly done: readonly number[]
  /** By round: the expected number of infected nodes. */
  readonly expected: readonly number[]
  /** By round: the 5 % and 95 % quantiles of that number. */
  readonly low: readonly number[]
  readonly high: readonly number[]
  /** Statistics of the number of rounds until all nodes are infected. */
  readonly mean: number
  readonly sd: number
  readonly quantiles: { readonly p05: number; readonly p50: number; readonly p95: number }
  readonly band: EndBand
}

/** An inclusive range of rounds, and the probability that the spread ends within it. */
interface EndBand {
  readonly from: number
  readonly to: number
  readonly coverage: number
}

/** The target coverage: from the 5 % to the 95 % quantile. */
const COVERAGE = 0.9
/** The chain stops when the probability of not having finished falls below this. */
const MIN_REMAINING = 1e-13
/** Terms this small relative to the largest do not affect the result. */
const NEGLIGIBLE = 1e-16

/** A distribution over whole numbers: `weights[i]` belongs to `from + i`. */
interface Distribution {
  readonly from: number
  readonly weights: Float64Array
}

const computed = new Map<string, SpreadTheory>()

/** Computes the spread for a cluster of at least one node. Memoised. */
export function spreadTheory(nodes: number, exchange: Exchange, fanout: number): SpreadTheory {
  const calls = Math.min(fanout, nodes - 1)
  const key = `${nodes} ${exchange} ${calls}`
  const known = computed.get(key)
  if (known) return known
  const theory = followChain(nodes, exchange, calls)
  computed.set(key, theory)
  return theory
}

/** The share of a large cluster that is still uninformed after one more round with fanout 1 (Demers et al. 1987). */
export function uninformedAfterRound(share: number, exchange: 'push' | 'pull'): number {
  return share * (exchange === 'pull' ? share : exp(share - 1))
}

function followChain(nodes: number, exchange: Exchange, fanout: number): SpreadTheory {
  const next = oneRound(nodes, exchange, fanout)
  let now = certain(1)
  const done: number[] = []
  const expected: number[] = []
  const low: number[] = []
  const high: number[] = []
  for (;;) {
    done.push(weightOf(now, nodes))
    expected.push(now.weights.reduce((sum, weight, i) => sum + weight * (now.from + i), 0))
    low.push(quantile(now, 0.05))
    high.push(quantile(now, 0.95))
    const left = now.weights.reduce((sum, weight, i) => (now.from + i < nodes ? sum + weight : sum), 0)
    if (left < MIN_REMAINING) break
    now = mix(now, next)
  }
  const ends = { from: 0, weights: Float64Array.from(done, (by, round) => by - (done[round - 1] ?? 0)) }
  const mean = ends.weights.reduce((sum, weight, round) => sum + weight * round, 0)
  const variance = ends.weights.reduce(
    (sum, weight, round) => sum + weight * (round - mean) * (round - mean),
    0,
  )
  const quantiles = { p05: quantile(ends, 0.05), p50: quantile(ends, 0.5), p95: quantile(ends, 0.95) }
  const moments = { mean, sd: Math.sqrt(variance), quantiles, band: bandOf(done) }
  return { nodes, exchange, fanout, done, expected, low, high, ...moments }
}

/** Returns the transition function: the infected count after a round, given the count before it. */
function oneRound(nodes: number, exchange: Exchange, fanout: number): (have: number) => Distribution {
  const others = nodes - 1
  /** By infected count: the distribution of new infections. Each row is derived from the previous one. */
  const infected: Distribution[] = [certain(0)]
  return (have) => {
    while (infected.length <= have) {
      const susceptible = nodes - infected.length
      let now = withoutOne(infected.at(-1) as Distribution, susceptible + 1)
      if (exchange !== 'pull')
        for (let pick = 0; pick < fanout; pick++) now = afterPick(now, susceptible, others - pick)
      // A puller that reached only uninfected nodes succeeds if the new source is among them.
      if (exchange !== 'push' && susceptible > 0)
        now = afterPull(now, susceptible, Math.min(1, fanout / susceptible))
      infected.push(trimmed(now))
    }
    return shifted(infected[have] as Distribution, have)
  }
}

/** The distribution of new infections after removing one of `all` nodes at random. */
function withoutOne({ from, weights }: Distribution, all: number): Distribution {
  const start = Math.max(0, from - 1)
  const next = new Float64Array(Math.min(all - 1, from + weights.length - 1) - start + 1)
  for (let i = 0; i < weights.length; i++) {
    const infected = from + i
    const weight = weights[i] as number
    const at = infected - start
    if (infected > 0) next[at - 1] = (next[at - 1] as number) + (weight * infected) / all
    if (infected < all) next[at] = (next[at] as number) + (weight * (all - infected)) / all
  }
  return { from: start, weights: next }
}

/** The distribution after one more push to one of `peers` nodes, `susceptible` of which began uninfected. */
function afterPick({ from, weights }: Distribution, susceptible: number, peers: number): Distribution {
  const next = new Float64Array(Math.min(susceptible, from + weights.length) - from + 1)
  for (let i = 0; i < weights.length; i++) {
    const left = susceptible - from - i
    const weight = weights[i] as number
    next[i] = (next[i] as number) + (weight * (peers - left)) / peers
    if (left > 0) next[i + 1] = (weight * left) / peers
  }
  return { from, weights: next }
}

/** The distribution after each uninfected node pulls successfully with probability `chance`. */
function afterPull(infected: Distribution, susceptible: number, chance: number): Distribution {
  return mix(infected, (some) => shifted(binomial(susceptible - some, chance), some))
}

function binomial(count: number, success: number): Distribution {
  if (success >= 1) return certain(count)
  const odds = success / (1 - success)
  const mode = Math.min(count, Math.floor((count + 1) * success))
  return fromMode(0, count, mode, (i) => ((count - i) / (i + 1)) * odds)
}

/**
 * Builds a unimodal distribution from the ratio of consecutive terms. It works outward from the mode, because
 * the first term may underflow.
 */
function fromMode(min: number, max: number, mode: number, ratio: (i: number) => number): Distribution {
  // This is called very often, so it fills a shared scratch array from the middle.
  if (scratch.length < 2 * (max - min + 1)) scratch = new Float64Array(4 * (max - min + 1))
  const middle = scratch.length >> 1
  let total = 1
  let end = mode
  let start = mode
  scratch[middle] = 1
  for (let weight = 1; end < max; end++) {
    weight *= ratio(end)
    if (weight < NEGLIGIBLE) break
    scratch[middle + end + 1 - mode] = weight
    total += weight
  }
  for (let weight = 1; start > min; start--) {
    weight /= ratio(start - 1)
    if (weight < NEGLIGIBLE) break
    scratch[middle + start - 1 - mode] = weight
    total += weight
  }
  const weights = scratch.slice(middle + start - mode, middle + end + 1 - mode)
  const scale = 1 / total
  for (let i = 0; i < weights.length; i++) weights[i] = (weights[i] as number) * scale
  return { from: start, weights }
}

let scratch = new Float64Array(64)

/** The mixture of `next(value)`, weighted by the probability of each value. */
function mix({ from, weights }: Distribution, next: (value: number) => Distribution): Distribution {
  const parts: Distribution[] = []
  let start = Number.POSITIVE_INFINITY
  let end = 0
  for (let i = 0; i < weights.length; i++) {
    const part = next(from + i)
    parts.push(part)
    start = Math.min(start, part.from)
    end = Math.max(end, part.from + part.weights.length)
  }
  const sum = new Float64Array(end - start)
  for (let i = 0; i < parts.length; i++) {
    const part = parts[i] as Distribution
    const weight = weights[i] as number
    const offset = part.from - start
    for (let j = 0; j < part.weights.length; j++)
      sum[offset + j] = (sum[offset + j] as number) + weight * (part.weights[j] as number)
  }
  return trimmed({ from: start, weights: sum })
}

function certain(value: number): Distribution {
  return { from: value, weights: Float64Array.of(1) }
}

function shifted({ from, weights }: Distribution, by: number): Distribution {
  return { from: from + by, weights }
}

/** Drops the negligible tails. */
function trimmed({ from, weights }: Distribution): Distribution {
  let start = 0
  let end = weights.length
  while (start < end - 1 && (weights[start] as number) < NEGLIGIBLE) start++
  while (end > start + 1 && (weights[end - 1] as number) < NEGLIGIBLE) end--
  return { from: from + start, weights: weights.subarray(start, end) }
}

function weightOf({ from, weights }: Distribution, value: number): number {
  return weights[value - from] ?? 0
}

/** The smallest value whose cumulative probability reaches `probability`. */
function quantile({ from, weights }: Distribution, probability: number): number {
  let sum = 0
  for (let i = 0; i < weights.length; i++) {
    sum += weights[i] as number
    if (sum >= probability) return from + i
  }
  return from + weights.length - 1
}

/**
 * Returns the range of rounds whose coverage is closest to 90 % in whole percent; ties go to the shortest,
 * then the most symmetric. Rounds are discrete, so the plain 5 % and 95 % quantiles may cover as much as 99
 * %.
 */
function bandOf(done: readonly number[]): EndBand {
  let best: EndBand = { from: 0, to: done.length - 1, coverage: 1 }
  let min = costOf(done, best)
  for (let from = 0; from < done.length; from++)
    for (let to = from; to < done.length; to++) {
      const band = { from, to, coverage: (done[to] as number) - (done[from - 1] ?? 0) }
      const cost = costOf(done, band)
      if (cost < min) [best, min] = [band, cost]
    }
  return best
}

function costOf(done: readonly number[], { from, to, coverage }: EndBand): number {
  const below = done[from - 1] ?? 0
  const above = 1 - (done[to] as number)
  return Math.round(Math.abs(coverage - COVERAGE) * 100) * 1000 + (to - from) + Math.abs(below - above)
}
