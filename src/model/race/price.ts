/** Compares the costs of two runs, and describes the result. Races and experiments share this, so that they agree. */
import type { Messages } from '../../locales/index.ts'
import { describeCount } from '../figures/figure.ts'
import type { Costs, Price } from './costs.ts'
import { type Both, mapBoth, otherSide, type Side } from './race.ts'

/** The result of comparing one cost of the two runs. */
export interface WeighedPrice {
  readonly price: Price
  readonly values: Both<number | null>
  /** The side with the higher cost; null if there is no clear difference. */
  readonly costlierSide: Side | null
  /** Whether that side sends more bytes in fewer messages, or the other way round. */
  readonly isMixed: boolean
}

/** Traffic varies at random, so a smaller ratio does not count as a difference. */
const MIN_TRAFFIC_RATIO = 1.25

const OTHER_RATE: Partial<Record<Price, Price>> = { messages: 'bytes', bytes: 'messages' }

/**
 * Finds the side with the higher cost. If the `wanted` rate (messages or bytes) is similar and the other rate
 * differs, it reports the other rate. An experiment passes `isHigher`, which tests whether a side's excess is
 * significant.
 */
export function weighPrice(
  wanted: Price,
  costs: Both<Costs>,
  isHigher: (price: Price, side: Side) => boolean = () => true,
): WeighedPrice {
  const costlierSideIn = (price: Price | undefined): Side | null => {
    if (price === undefined) return null
    const ratio = price === 'falsePositives' ? 1 : MIN_TRAFFIC_RATIO
    const exceeds = (side: Side): boolean => {
      const [own, other] = [costs[side][price], costs[otherSide(side)][price]]
      return own !== null && other !== null && own > ratio * other && isHigher(price, side)
    }
    return ([0, 1] as const).find(exceeds) ?? null
  }
  const otherRate = OTHER_RATE[wanted]
  const onlyOtherRateDiffers = costlierSideIn(wanted) === null && costlierSideIn(otherRate) !== null
  const price = otherRate && onlyOtherRateDiffers ? otherRate : wanted
  const costlierSide = costlierSideIn(price)
  return {
    price,
    values: mapBoth(costs, (own) => own[price]),
    costlierSide,
    isMixed: costlierSide !== null && costlierSideIn(OTHER_RATE[price]) === otherSide(costlierSide),
  }
}

/**
 * Returns the price sentence, which starts with "But" if the `faster` side also costs more. Null if a cost is
 * unknown.
 */
export function describePrice(
  { price, values, costlierSide, isMixed }: WeighedPrice,
  names: Both<string>,
  faster: Side | null,
  t: Messages,
): string | null {
  const { answer } = t.race
  if (values.includes(null)) return null
  if (costlierSide === null) {
    if (price !== 'falsePositives') return answer.level.traffic
    return values.every((count) => count === 0) ? answer.level.noMistakes : answer.level.mistakes
  }
  const ratio = Number(values[costlierSide]) / Number(values[otherSide(costlierSide)])
  const times = Number.isFinite(ratio) ? roundedCost(ratio) : null
  const cost = answer.costs[price](times, isMixed)
  return costlierSide === faster ? answer.but(cost) : answer.with(names[costlierSide], cost)
}

export function describeCost(cost: number | null, t: Messages): string {
  return describeCount(cost && roundedCost(cost), t)
}

/** Rounds to two significant digits below 10, and to a whole number from 10 up. */
function roundedCost(cost: number): number {
  return cost < 10 ? Number(cost.toPrecision(2)) : Math.round(cost)
}
