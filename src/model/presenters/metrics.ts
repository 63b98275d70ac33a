/**
 * Builders for the `Metric`s that several protocols share. A metric gives each node its shade and dial
 * distance.
 */
import { nodeName } from '../../locales/node-name.ts'
import { LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import {
  type DialCircle,
  type DialScale,
  type FocusEntries,
  LIMIT,
  type Metric,
  OUTERMOST,
  type Source,
} from './presenter.ts'
import type { TablePresenter } from './tables/presenter.ts'

/**
 * The greatest dial distance of a live entry. An entry whose age equals the timeout is still live, so it is
 * drawn just inside the timeout circle.
 */
const LAST_LIVE = 0.95 * LIMIT
const GIVEN_UP = 1.12 * LIMIT

function distanceOutside(belief: number): number | null {
  if (belief === UNKNOWN) return null
  return belief === REMOVED ? OUTERMOST : GIVEN_UP
}

interface Countdown extends Pick<Metric, 'name' | 'shadeKey' | 'distanceKey'> {
  /** The parameter that sets the limit, and its value. */
  readonly limit: { readonly name: string; readonly value: number }
  limitLabel(value: number): string
  circleLabel(value: number): string
  /** The number that a node compares with the limit, also after it has given up. Null if that is unknown. */
  valueAt(node: number): number | null
  /** The number of distinct values between the centre and the limit, such as the rounds in a timeout. */
  readonly steps: number
  /** The share of its timeout that a node's entry has used up. */
  used(node: number): number
  /** The share of the limit that it has reached, if the limit is not a time. */
  reached?(node: number): number
}

/**
 * The metric for entries that count down to a timeout. The less time is left, the paler and further out the
 * node.
 */
export function countdownMetric({ focus, lists, belief }: FocusEntries, options: Countdown): Metric {
  const { used, reached = used, limit, limitLabel, circleLabel, valueAt, steps, ...countdown } = options
  const rescaled = ({ axis, line, value }: DialScale): Pick<Metric, 'distance' | 'step' | 'circles'> => {
    const share = limit.value / axis
    return {
      distance(node) {
        if (belief(node) === LIVE) return LAST_LIVE * reached(node) * share
        const outside = distanceOutside(belief(node))
        if (outside === null) return null
        // A node keeps its place when the circle is pulled past it.
        const own = Math.min(outside, (LAST_LIVE * (valueAt(node) ?? 0)) / axis)
        return Math.max(own, outside + LIMIT * (share - 1))
      },
      step: (LAST_LIVE * share) / steps,
      circles: [
        { distance: LAST_LIVE / 2, label: circleLabel(axis / 2) },
        { distance: (LIMIT * line) / axis, label: limitLabel(value), isTimeout: true },
      ],
    }
  }
  return {
    ...countdown,
    centre: focus,
    // Most entries are recent, so the square root devotes most of the range of shades to small ages.
    shade: (node) => (belief(node) === LIVE ? 1 - 0.94 * Math.sqrt(used(node)) : 0),
    text: (node) => lists.row(node, focus).brief,
    ...rescaled({ axis: limit.value, line: limit.value, value: limit.value }),
    limit: { ...limit, rescaled },
    zones: [],
  }
}

const ALIVE_BAND = { from: 0.03, middle: 0.34, to: 0.5 }
/** The circle between the nodes that list the member as alive and those that suspect it. */
const SUSPECT_CIRCLE = 0.62
const SUSPECT_BAND = { from: 0.68, to: LAST_LIVE }

interface States {
  /** The beliefs that can occur, from most to least optimistic. */
  readonly beliefs: readonly number[]
  belief(node: number): number
  left(node: number): number | null
  word(belief: number): string
}

/**
 * Divides the dial into one ring-shaped band per belief. A node that suspects the member moves outwards
 * across its band as the suspicion timer runs down.
 */
export function bandsOf({
  beliefs,
  belief,
  left,
  word,
}: States): Pick<Metric, 'distance' | 'step' | 'band' | 'circles' | 'zones'> {
  const givenUp = beliefs.find((each) => each !== LIVE && each !== SUSPECT)
  const circles: DialCircle[] = [{ distance: LIMIT, isTimeout: true }]
  const zones = [{ distance: (ALIVE_BAND.to + SUSPECT_CIRCLE) / 2, label: word(LIVE) }]
  if (beliefs.includes(SUSPECT)) {
    circles.push({ distance: SUSPECT_CIRCLE })
    zones.push({ distance: 0.76, label: word(SUSPECT) })
  }
  if (givenUp !== undefined) zones.push({ distance: GIVEN_UP, label: word(givenUp) })
  return {
    distance(node) {
      if (belief(node) === LIVE) return ALIVE_BAND.middle
      if (belief(node) !== SUSPECT) return distanceOutside(belief(node))
      const { from, to } = SUSPECT_BAND
      return to - (to - from) * (left(node) ?? 1)
    },
    step: 0.14,
    band(node) {
      if (belief(node) === LIVE) return [ALIVE_BAND.from, ALIVE_BAND.to]
      return belief(node) === SUSPECT && left(node) === null ? [SUSPECT_BAND.from, SUSPECT_BAND.to] : null
    },
    circles,
    zones,
  }
}

/** The metric for entries that have a belief but no meaningful age, as in SWIM. */
export function stateMetric({ run, t }: Source, entries: FocusEntries): Metric {
  const { focus, lists, belief } = entries
  const left = (node: number): number | null => lists.left(node, focus)
  const word = (held: number): string => t.picture.thinks(nodeName(focus), lists.stateText(held))
  return {
    ...bandsOf({ beliefs: run.protocol.beliefs, belief, left, word }),
    name: t.picture.arrange.belief,
    centre: focus,
    // A belief is no update, so nothing spreads.
    shade: () => 0,
    text: (node) => lists.stateText(belief(node)),
    shadeKey: '',
    distanceKey: t.picture.distances.state(focus),
  }
}

const SETTLED = 0.42

/**
 * The metric for node tables. The closer a node is to convergence, the darker it is and the nearer to the
 * centre.
 */
export function progressMetric({ t }: Source, table: TablePresenter): Metric {
  const [near, far] = [SETTLED + 0.12, OUTERMOST]
  return {
    name: t.picture.arrange.progress,
    centre: null,
    shade: table.progress,
    text: table.brief,
    distance: (node) => (table.isSettled(node) ? SETTLED - 0.14 : far - (far - near) * table.progress(node)),
    step: 0.1,
    circles: [{ distance: SETTLED }],
    zones: [],
    shadeKey: table.shading,
    distanceKey: t.picture.distances.progress(table.settled),
  }
}
