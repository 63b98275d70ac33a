/**
 * Draws the cluster as one node sees it. Each body shows that node's belief. The facts are placed last, so that
 * revealing them moves nothing.
 */

import { range, sort } from 'd3'
import { accuses, type Stance, stanceOf } from '../../../model/cards/stance.ts'
import type { Fact, Viewpoint } from '../../../model/viewpoint.ts'
import { type Curve, headingOn, sliceOf } from '../../../ui/draw/curve.ts'
import {
  type Box,
  centroid,
  clampBox,
  directionOf,
  moved,
  offsetFrom,
  type Point,
} from '../../../ui/draw/geometry.ts'
import { firstClear, withGap } from '../../../ui/draw/placement.ts'
import type { Shape } from '../../../ui/draw/shape.ts'
import { type TextBox, textTag } from '../../../ui/draw/text-box.ts'
import { arrowShapes, PLAIN_ARROW } from '../arrows.ts'
import { MAX_FULLY_LINKED, OVERDUE } from '../layout/links.ts'
import { ANGLES, listBox, OUTLINE_REACH, turned } from '../layout/list-placement.ts'
import { curved, routeBetween } from '../routes.ts'
import { positionOf, type SceneInput } from '../scene-input.ts'
import { addIdleBody, bodyLabel, disc, stanceBody } from './body.ts'
import { arrowSize } from './messages.ts'
import { holdsName } from './nodes.ts'

const TAG_SIZE = 13
/** With more members to label, one stands for all. Their bodies and marks show that they are alike. */
const MAX_TAGS = 3
/** In node radii. */
const WRONG_RING_REACH = 1.35
const OBSERVER_SCALE = 1.2
const SENT_OFFSET = 0.65
const STATE_MARK = { reach: 1.1, radius: 0.5, minRadiusPx: 5 }

export function viewpointShapes(input: SceneInput, viewpoint: Viewpoint): Shape[] {
  const { cluster, radius, t } = input
  const { observer, subject, facts } = viewpoint
  const others = sort(
    cluster.order.filter((node) => node !== observer),
    (node) => node !== subject,
  )
  const stances = others.map((member) => stanceOf({ ...cluster, focus: member }, observer))
  const shapes = [...stances.flatMap((stance) => memberBody(input, stance)), ...observerBody(input, observer)]
  if (cluster.selected !== null)
    shapes.push(disc(positionOf(input, cluster.selected), OUTLINE_REACH * radius, null, 'ink', 2))

  const place = createTagPlacer(input)
  const tag = (text: string): TextBox =>
    textTag({ text, size: TAG_SIZE, bold: true }, input.viewport.textScale, { opacity: 0.85 })
  const named = (node: number, text: string): string =>
    holdsName(input, node) ? text : `${cluster.name(node)} ${text}`.trim()
  if (!cluster.observes(observer) || !holdsName(input, observer))
    shapes.push(...place(observer, tag(cluster.name(observer))))
  const isFew = stances.filter(accuses).length <= MAX_TAGS
  const tagged = stances.filter((stance) => stance.member === subject || (isFew && accuses(stance)))
  for (const { member, kind } of tagged) {
    const text = named(member, kind === 'suspect' || kind === 'failed' ? t.observer.tags[kind] : '')
    if (text !== '') shapes.push(...place(member, tag(text)))
  }
  if (!facts) return shapes

  const latestFirst = sort(
    facts,
    ([member]) => member !== cluster.selected,
    ([, { sinceTick }]) => -(sinceTick ?? -1),
    ([member]) => member !== subject,
  )
  for (const [member, fact] of latestFirst) shapes.push(...factMarks(input, member, fact))
  const isFirstOfKind = ([member, { label }]: [number, Fact]): boolean =>
    latestFirst.find(([, other]) => other.label === label)?.[0] === member
  const labelled = facts.size <= MAX_TAGS ? latestFirst : latestFirst.filter(isFirstOfKind).slice(0, MAX_TAGS)
  for (const [member, { label, finding }] of labelled) {
    const text = tagged.some((stance) => stance.member === member) ? label : named(member, label)
    const fill = finding === 'wrong' ? 'alarmText' : 'ink'
    const line = { text, size: TAG_SIZE, bold: true, ink: 'paper' } as const
    shapes.push(...place(member, textTag(line, input.viewport.textScale, { fill, padding: { x: 6, y: 2 } })))
  }
  return shapes
}

function memberBody(input: SceneInput, stance: Stance): Shape[] {
  const { member, kind, left } = stance
  const at = positionOf(input, member)
  // A healthy entry's timer is in the panel. Here it appears once it is about to run out.
  const isDue = kind === 'suspect' || (left !== null && left < OVERDUE)
  const body = stanceBody(at, input.radius, { ...stance, left: isDue ? left : null })
  if (!holdsName(input, member)) return body
  const name = bodyLabel(at, input.cluster.name(member), input.radius, kind === 'failed' ? 1 : 0)
  return [...body, kind === 'unknown' ? { ...name, ink: 'soft' } : name]
}

function observerBody(input: SceneInput, observer: number): Shape[] {
  const at = positionOf(input, observer)
  const radius = OBSERVER_SCALE * input.radius
  const state = input.cluster.state(observer)
  const shapes: Shape[] = []
  if (state !== 'running') addIdleBody(shapes, at, radius, state)
  else shapes.push(disc(at, radius, 'live', null))
  if (state === 'running' && holdsName(input, observer))
    shapes.push(bodyLabel(at, input.cluster.name(observer), radius, 1))
  return shapes
}

/** A dashed ring marks a wrong belief. A stopped member gets its usual symbol in small, beside the belief. */
function factMarks(input: SceneInput, member: number, { state, finding }: Fact): Shape[] {
  const { radius, cluster } = input
  const at = positionOf(input, member)
  const shapes: Shape[] =
    finding === 'wrong' ? [disc(at, WRONG_RING_REACH * radius, null, 'alarm', 2, [5, 3])] : []
  const isStopped = state === 'killed' || state === 'paused' || state === 'left' || state === 'absent'
  if (!isStopped || member === cluster.viewpoint?.observer) return shapes
  const corner = moved(at, { x: Math.SQRT1_2, y: -Math.SQRT1_2 }, STATE_MARK.reach * radius)
  addIdleBody(shapes, corner, Math.max(STATE_MARK.radius * radius, STATE_MARK.minRadiusPx), state)
  return shapes
}

/** Returns a function that puts a tag beside a node, clear of the nodes and the earlier tags, and if possible outwards. */
function createTagPlacer(input: SceneInput): (node: number, tag: TextBox) => Shape[] {
  const { positions, radius, viewport } = input
  const middle = centroid(positions)
  const taken: Box[] = [...(viewport.tools ?? [])]
  return (node, tag) => {
    const at = positionOf(input, node)
    const boxes = range(2).flatMap((row) =>
      ANGLES.map((turns) => {
        const side = turned(directionOf(middle, at), turns)
        const box = listBox(at, side, tag, radius + row * tag.height * 0.7, WRONG_RING_REACH + 0.15)
        return clampBox(box, viewport.size)
      }),
    )
    const tags = withGap(taken, 2)
    const bodies = (nodes: readonly Point[]) => withGap(nodes, WRONG_RING_REACH * radius)
    // Where the nodes leave no room, a tag matters more than the bodies that it covers.
    const box =
      firstClear(boxes, [...tags, ...bodies(positions)], viewport.plotArea) ??
      firstClear(boxes, [...tags, ...bodies([at])], viewport.plotArea)
    if (!box) return []
    taken.push(box)
    return tag.at(box)
  }
}

/**
 * Draws the observer's messages. One that it received is a whole arrow. One that it sent ends in mid-air, and runs
 * beside the link, so that it is not taken for a part of the reply's arrow.
 */
export function ownMessageShapes(input: SceneInput): Shape[] {
  const { cluster, kinds, muted, radius, viewport } = input
  const calls = cluster.calls().filter(({ kind }) => !muted.kinds.has(kind ?? -1))
  const [width, opacity] = calls.length > MAX_FULLY_LINKED ? [1, 0.25] : [1.5 * viewport.textScale, 0.8]
  return calls.flatMap(({ from, to, kind, progress }): Shape[] => {
    const size = arrowSize(input)
    const isSent = from === cluster.viewpoint?.observer
    const way = sliceOf(routeBetween(input, from, to, isSent ? 0 : size / 2), 0, progress)
    const heading = directionOf(positionOf(input, from), positionOf(input, to))
    const beside = (point: Point): Point => offsetFrom(point, heading, 0, isSent ? SENT_OFFSET * radius : 0)
    const curve: Curve = [beside(way[0]), beside(way[1]), beside(way[2])]
    const arrow = kinds[kind ?? -1]?.arrow ?? PLAIN_ARROW
    return [
      { ...curved([curve], 'ink', width), opacity },
      ...arrowShapes(arrow, curve[2], progress > 0 ? headingOn(curve, 1) : heading, size, 'ink'),
    ]
  })
}
