/**
 * Builders for the `Metric`s that several protocols share. A metric gives each node its shade and dial
 * distance.
 */
import { nodeName } from '../../locales/node-name.ts'
import { LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import {
  type DialCircle,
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
  readonly limitLabel: string
  readonly halfLabel: string
  /** The number of distinct values between the centre and the limit, such as the rounds in a timeout. */
  readonly steps: number
  /** The share of the limit that a node's entry has used up. Defaults to that of its timer. */
  used?(node: number): number
}

/**
 * The metric for entries that count down to a timeout. The less time is left, the paler and further out the
 * node.
 */
export function countdownMetric({ focus, lists, belief }: FocusEntries, options: Countdown): Metric {
  const { used = (node) => 1 - (lists.left(node, focus) ?? 1), ...countdown } = options
  return {
    ...countdown,
    centre: focus,
    // Most entries are recent, so the square root devotes most of the range of shades to small ages.
    shade: (node) => (belief(node) === LIVE ? 1 - 0.94 * Math.sqrt(used(node)) : 0),
    text: (node) => lists.row(node, focus).brief,
    distance: (node) => (belief(node) === LIVE ? LAST_LIVE * used(node) : distanceOutside(belief(node))),
    step: LAST_LIVE / countdown.steps,
    circles: [
      { distance: LAST_LIVE / 2, label: countdown.halfLabel },
      { distance: LIMIT, label: countdown.limitLabel, isTimeout: true },
    ],
    zones: [],
  }
}

const ALIVE_BAND = 0.34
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
}: States): Pick<Metric, 'distance' | 'step' | 'circles' | 'zones'> {
  const givenUp = beliefs.find((each) => each !== LIVE && each !== SUSPECT)
  const circles: DialCircle[] = [{ distance: LIMIT, isTimeout: true }]
  const zones = [{ distance: ALIVE_BAND, label: word(LIVE) }]
  if (beliefs.includes(SUSPECT)) {
    circles.push({ distance: 0.5 })
    zones.push({ distance: 0.76, label: word(SUSPECT) })
  }
  if (givenUp !== undefined) zones.push({ distance: GIVEN_UP, label: word(givenUp) })
  return {
    distance(node) {
      if (belief(node) === LIVE) return ALIVE_BAND
      if (belief(node) !== SUSPECT) return distanceOutside(belief(node))
      const { from, to } = SUSPECT_BAND
      return to - (to - from) * (left(node) ?? 1)
    },
    step: 0.14,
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
    shade: (node) => (belief(node) === LIVE ? 0.45 : 0),
    text: (node) => lists.stateText(belief(node)),
    shadeKey: t.picture.shades.state(focus),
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
