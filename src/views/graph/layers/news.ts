/**
 * Draws how the nodes came by their entries for the focus member: an arrow from the node that told each, the probe that
 * began a suspicion, and the messages that were lost.
 */
import { cross, greatest, groups, least, min, range, sort } from 'd3'
import { BELIEF_LOOKS } from '../../../model/belief-look.ts'
import { type Delivery, isCrowd, LOST_AT, type News, type PastMessage } from '../../../model/cluster.ts'
import { isFailed } from '../../../sim/core/members/belief.ts'
import { type Curve, pointOn, sliceOf } from '../../../ui/draw/curve.ts'
import {
  type Box,
  boxAround,
  centreOf,
  contains,
  directionOf,
  distance,
  offsetFrom,
  type Point,
} from '../../../ui/draw/geometry.ts'
import { firstClear, withGap } from '../../../ui/draw/placement.ts'
import type { Ink, Shape } from '../../../ui/draw/shape.ts'
import { textTag } from '../../../ui/draw/text-box.ts'
import { listBox, RING_REACH, squareAt, turned } from '../layout/list-placement.ts'
import { curved, shareFlown } from '../routes.ts'
import type { SceneInput } from '../scene-input.ts'
import { type ArrowStyle, plainArrowStyle, toldArrows, toldRoute } from '../told-arrows.ts'
import { arrowSize, endsAtStoppedNode, lossMark } from './messages.ts'

export const NEWS_INKS: Readonly<Record<Delivery['content'], Ink>> = {
  stamp: 'follow',
  alive: 'follow',
  suspect: BELIEF_LOOKS.suspicion.fill,
  failed: BELIEF_LOOKS.verdict.fill,
  gone: BELIEF_LOOKS.verdict.fill,
}

/** At full strength, a node that has stopped would seem to send, and an expired timestamp would seem fresh. */
const FADED = 0.45
const HELPER_OPACITY = 0.55

interface NewsArrow {
  readonly route: Curve
  readonly style: ArrowStyle
  /** A lost message ends at its cross. */
  readonly isLost: boolean
  /** The ways to label it, the longest first. Of the arrows with the same label, only one shows it. */
  readonly labels: readonly string[]
}

export function newsArrows(input: SceneInput): NewsArrow[] {
  const { news } = input
  if (!news) return []
  const senders = new Map(news.deliveries.map(({ from, to }) => [to, from]))
  const routeOf = ({ from, to }: Delivery | PastMessage): Curve =>
    toldRoute(input, from, to, senders.get(from))
  const arrows = news.deliveries.map((delivery) => deliveryArrow(input, delivery, routeOf(delivery)))
  const failed = [...news.probe, ...news.lost]
  const isCrossedOut = (message: PastMessage): boolean => message.isLost && !endsAtStoppedNode(input, message)
  // The crosses come last, because they make way for everything else.
  for (const message of sort(failed, isCrossedOut)) {
    const isLost = isCrossedOut(message)
    const route = clearRoute(input, routeOf(message), isLost, arrows)
    arrows.push({ route, isLost, ...lookOfFailed(input, news, message, isLost) })
  }
  return arrows
}

function deliveryArrow(input: SceneInput, delivery: Delivery, route: Curve): NewsArrow {
  const { cluster, t } = input
  const { from, to, content, isBeforeRestart } = delivery
  const words = t.picture.news
  const plain = plainArrowStyle(input)
  const arrow = (opacity: number, ...labels: string[]): NewsArrow => {
    const style = { ...plain, ink: NEWS_INKS[content], width: 1.2 * plain.width, opacity }
    return { route, isLost: false, style, labels }
  }
  const state = isBeforeRestart ? 'restarted' : cluster.state(from)
  if (state === 'killed' || state === 'paused' || state === 'left' || state === 'restarted')
    return arrow(FADED, words.sentBefore[state], words.sentEarlier)
  const member = cluster.name(cluster.focus)
  const kind = cluster.lists?.headings.value ?? ''
  if (content === 'stamp' && isFailed(cluster.belief(to, cluster.focus)))
    return arrow(FADED, words.tooOld(member, kind), words.old)
  if (content === 'stamp' && !cluster.observes(cluster.focus))
    return arrow(1, words.earlier(member, kind), words.stamp(member, kind))
  return arrow(1, words[content](member, kind))
}

function lookOfFailed(
  input: SceneInput,
  { probe }: News,
  message: PastMessage,
  isLost: boolean,
): Pick<NewsArrow, 'style' | 'labels'> {
  const { cluster, kinds, t } = input
  const { news: words, lost } = t.picture
  const { from, to, kind, isLost: hasFailed } = message
  const plain = plainArrowStyle(input)
  if (!probe.includes(message))
    return {
      style: { ...plain, ink: 'ink', width: 1.2 * plain.width },
      labels: cluster.topicSides ? [lost] : [words.lostTo(cluster.name(to)), lost],
    }
  const prober = probe[0]?.from
  const name = kinds[kind ?? -1]?.name ?? ''
  if ([from, to].every((node) => node === prober || node === cluster.focus)) {
    // A ping to a node that is down has no cross, and has not arrived either.
    const labels = isLost ? [words.lost(name), lost] : [hasFailed ? name : words.arrived(name)]
    return { style: { ...plain, ink: 'ink', width: 1.5 * plain.width }, labels }
  }
  const style = { ...plain, ink: 'ink', opacity: HELPER_OPACITY } as const
  // Between a honeycomb's rows, these labels would cover the ping.
  if (input.layout.isHoneycomb) return { style, labels: [] }
  if (isLost) return { style, labels: [words.alsoLost] }
  return { style, labels: from === prober ? [words.helper] : [] }
}

/** How far to bend a route, in node radii, and where to put its cross. A cross near its receiver shows whom it was for. */
const BENDS = [0, 1.6, -1.6, 3.2, -3.2]
const CROSS_SHARES = [0.72, 0.64, 0.8, 0.56]
/** The distance to keep from other arrows, in pixels. */
const CLEARANCE = 15

/** Bends a route that would lie on another arrow. A lost message's route ends where its cross is on no other. */
function clearRoute(input: SceneInput, route: Curve, isLost: boolean, others: readonly NewsArrow[]): Curve {
  const [start, control, end] = route
  const isAlongside = others.some(
    (other) =>
      Math.min(...[0, 1].map((flip) => gapAtEnds(route, sliceOf(other.route, flip, 1 - flip)))) <
      2 * RING_REACH * input.radius,
  )
  const routes = BENDS.slice(Number(isAlongside)).map(
    (bend): Curve => [start, offsetFrom(control, directionOf(start, end), 0, bend * input.radius), end],
  )
  if (!isLost) return routes[0] as Curve
  const stubs = cross(routes, CROSS_SHARES, (bent, share) => {
    // A partition's wall decides where a message ends.
    const atWall = shareFlown(input, bent, LOST_AT)
    return sliceOf(bent, 0, atWall === LOST_AT ? share : atWall)
  })
  const points = others.flatMap((other) => pointsOn(other.route))
  const clearanceOf = ([, , at]: Curve): number => {
    const surroundings = squareAt(at, CLEARANCE)
    const near = points.filter((point) => contains(surroundings, point))
    return Math.min(
      CLEARANCE,
      min(near, (point) => distance(point, at)) ?? CLEARANCE,
      (min(input.positions, (position) => distance(position, at)) ?? 0) - input.radius,
    )
  }
  return greatest(stubs, clearanceOf) as Curve
}

function gapAtEnds(one: Curve, other: Curve): number {
  return Math.max(distance(one[0], other[0]), distance(one[2], other[2]))
}

const POINT_GAP = 6

function pointsOn(route: Curve): Point[] {
  const steps = Math.ceil(distance(route[0], route[2]) / POINT_GAP) || 1
  return range(steps + 1).map((step) => pointOn(route, step / steps))
}

export function newsShapes(input: SceneInput, arrows: readonly NewsArrow[]): Shape[] {
  const alike = groups(arrows, ({ style, isLost }) => JSON.stringify([style, isLost]))
  return alike.flatMap(([, group]) => {
    const { style, isLost } = group[0] as NewsArrow
    const routes = group.map(({ route }) => route)
    if (!isLost) return toldArrows(routes, style)
    const shafts = { ...curved(routes, style.ink, style.width), opacity: style.opacity }
    return [shafts, ...routes.map(([, , end]) => lossMark(end, arrowSize(input)))]
  })
}

/** A crowd has no open middle, so its bubbles must make way for the probe. */
export function probeBoxes({ cluster, news }: SceneInput, arrows: readonly NewsArrow[]): Box[] {
  if (!isCrowd(cluster) || !news?.probe.length) return []
  const probe = arrows.filter(({ style }) => style.ink === 'ink' && style.opacity !== HELPER_OPACITY)
  return probe.flatMap(({ route }) => pointsOn(route).map((point) => squareAt(point, 2)))
}

export function crossBoxes(input: SceneInput, arrows: readonly NewsArrow[]): Box[] {
  return arrows.flatMap(({ isLost, route }) => (isLost ? squareAt(route[2], 0.7 * arrowSize(input)) : []))
}

const LABEL_SIZE = 11.5
const LABEL_STYLE = { opacity: 0.9, lineHeight: 14, padding: { x: 3, y: 0 } }
/** Where a label may go: along its arrow, or around its cross. */
const LABEL_SHARES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8]
/** A label may lie across one or two arrows, but not along one. */
const MAX_HIDDEN_POINTS = 7
const AROUND = range(8).map((eighths) => turned({ x: 1, y: 0 }, eighths / 8))

/** Writes each label once, at one of its arrows. It covers nothing in `taken`, and as little of other arrows as it can. */
export function newsLabels(input: SceneInput, arrows: readonly NewsArrow[], taken: readonly Box[]): Shape[] {
  const { positions, radius, viewport, cluster } = input
  if (cluster.motion !== 'still') return []
  const crossReach = 0.7 * arrowSize(input)
  const obstacles = [...withGap(taken, 2), ...withGap(positions, RING_REACH * radius)]
  const crosses = crossBoxes(input, arrows)
  const points = arrows.flatMap((arrow) => pointsOn(arrow.route).map((at) => ({ at, arrow })))
  const place = (text: string, alike: readonly NewsArrow[]): Shape[] | undefined => {
    const { isLost, style } = alike[0] as NewsArrow
    // Amber is too pale for letters.
    const lineInk = style.ink === NEWS_INKS.suspect ? 'ink' : style.ink
    const line = { text, size: LABEL_SIZE, ink: isLost ? 'alarmText' : lineInk } as const
    const tag = textTag(line, Math.sqrt(viewport.textScale), LABEL_STYLE)
    const places = alike.flatMap((arrow) => {
      const { route } = arrow
      if (isLost)
        return AROUND.map((side) => ({ ...listBox(route[2], side, tag, crossReach, Math.SQRT2), arrow }))
      const isLongEnough = distance(route[0], route[2]) > 1.3 * tag.width
      return isLongEnough
        ? LABEL_SHARES.map((share) => ({ ...boxAround(pointOn(route, share), tag), arrow }))
        : []
    })
    const hiddenBy = (place: (typeof places)[number]): number => {
      const box = boxAround(centreOf(place), { width: place.width + 4, height: place.height + 4 })
      return points.filter(({ at, arrow }) => contains(box, at) && (isLost || arrow !== place.arrow)).length
    }
    // Beside a cross, any label would be read as the name of what was lost.
    const avoided = [...obstacles, ...withGap(crosses, isLost ? 0 : 3 * crossReach)]
    const free = places.filter((each) => firstClear([each], avoided, viewport.room))
    // This runs on every frame of a drag, so a place that hides nothing ends the search.
    const box = free.find((each) => hiddenBy(each) === 0) ?? least(free, hiddenBy)
    if (!box || hiddenBy(box) > MAX_HIDDEN_POINTS) return undefined
    obstacles.push(...withGap([box], 2))
    return tag.at(box)
  }
  const crossesFirst = sort(arrows, ({ isLost }) => !isLost)
  return groups(crossesFirst, ({ labels }) => labels[0]).flatMap(([, alike]) => {
    for (const text of alike[0]?.labels ?? []) {
      const shapes = place(text, alike)
      if (shapes) return shapes
    }
    return []
  })
}
