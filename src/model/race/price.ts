/** The price of a gain. A race and its experiment weigh it and word it here, so that they give one answer. */
import type { Messages } from '../../locales/index.ts'
import { describeCount } from '../figures/figure.ts'
import type { Costs, Price } from './costs.ts'
import { type Both, mapBoth, otherSide, type Side } from './race.ts'

export interface WeighedPrice {
  readonly price: Price
  readonly values: Both<number | null>
  /** The side that pays more; null if neither clearly does. */
  readonly dearer: Side | null
  /** Whether that side sends more bytes in fewer messages, or the other way round. */
  readonly isMixed: boolean
}

/** Traffic varies by chance, so a smaller ratio is not called a difference. */
const MIN_TRAFFIC_RATIO = 1.25

const OTHER_RATE: Partial<Record<Price, Price>> = { messages: 'bytes', bytes: 'messages' }

/**
 * Finds who pays more. As many messages may still be far more bytes, so where the wanted rate is level, the other is
 * the price. An experiment passes `isHigher`, which says whether a side's runs are higher by more than chance.
 */
export function weighPrice(
  wanted: Price,
  costs: Both<Costs>,
  isHigher: (price: Price, side: Side) => boolean = () => true,
): WeighedPrice {
  const dearerIn = (price: Price | undefined): Side | null => {
    if (price === undefined) return null
    const ratio = price === 'falsePositives' ? 1 : MIN_TRAFFIC_RATIO
    const exceeds = (side: Side): boolean => {
      const [own, other] = [costs[side][price], costs[otherSide(side)][price]]
      return own !== null && other !== null && own > ratio * other && isHigher(price, side)
    }
    return ([0, 1] as const).find(exceeds) ?? null
  }
  const other = OTHER_RATE[wanted]
  const price = other && dearerIn(wanted) === null && dearerIn(other) !== null ? other : wanted
  const dearer = dearerIn(price)
  return {
    price,
    values: mapBoth(costs, (own) => own[price]),
    dearer,
    isMixed: dearer !== null && dearerIn(OTHER_RATE[price]) === otherSide(dearer),
  }
}

/** Says what the `faster` side pays for its gain, or that the other pays. Null while the price is unknown. */
export function describePrice(
  { price, values, dearer, isMixed }: WeighedPrice,
  names: Both<string>,
  faster: Side | null,
  t: Messages,
): string | null {
  const { answer } = t.race
  if (values.includes(null)) return null
  if (dearer === null) {
    if (price !== 'falsePositives') return answer.level.traffic
    return values.every((count) => count === 0) ? answer.level.noMistakes : answer.level.mistakes
  }
  const ratio = Number(values[dearer]) / Number(values[otherSide(dearer)])
  const times = Number.isFinite(ratio) ? roundedCost(ratio) : null
  const cost = answer.costs[price](times, isMixed)
  return dearer === faster ? answer.but(cost) : answer.with(names[dearer], cost)
}

export function describeCost(cost: number | null, t: Messages): string {
  return describeCount(cost && roundedCost(cost), t)
}

/** Two significant digits, but no fewer than the whole number has. */
function roundedCost(cost: number): number {
  return cost < 10 ? Number(cost.toPrecision(2)) : Math.round(cost)
}
