/**
 * Draws the round's calls as thin arrows from caller to receiver, and the messages in flight as moving
 * arrowheads.
 */

import { cross } from 'd3'
import { type Call, isDown, type ShownMessage } from '../../../model/cluster.ts'
import { type Curve, headingOn, pointOn, sliceOf } from '../../../ui/draw/curve.ts'
import { boxAround, clamp, distance, moved, type Point } from '../../../ui/draw/geometry.ts'
import { firstClear, type Obstacle, withGap } from '../../../ui/draw/placement.ts'
import { type Ink, line, type Shape } from '../../../ui/draw/shape.ts'
import { textTag } from '../../../ui/draw/text-box.ts'
import { arrowShapes, PLAIN_ARROW } from '../arrows.ts'
import { arrowheads, curved, routeBetween, routeFraction } from '../routes.ts'
import type { SceneInput } from '../scene-input.ts'
import { disc } from './body.ts'

interface Position extends Point {
  /** The direction of flight, as a unit vector. */
  readonly heading: Point
}

export function arrowSize({ radius, viewport }: SceneInput): number {
  return clamp(0.42 * radius, 4.5, 9 * viewport.textScale)
}

export function messagePosition(
  input: SceneInput,
  { from, to, progress }: Pick<Call, 'from' | 'to' | 'progress'>,
): Position {
  const route = routeBetween(input, from, to, arrowSize(input))
  const share = routeFraction(input, route, progress)
  return { ...pointOn(route, share), heading: headingOn(route, share) }
}

export function isPointed({ pointed }: SceneInput, { from, seq }: ShownMessage): boolean {
  return pointed?.kind === 'message' && pointed.from === from && pointed.seq === seq
}

/** Whether a message gets a ring because the other run of a comparison did not send it. */
export function isOnlyInThisRun({ compared }: SceneInput, message: SceneInput['messages'][number]): boolean {
  return message.loss === null && !message.isRedundant && compared?.lacks(message) === true
}

export function lossMark(at: Point, size: number, opacity = 1): Shape {
  return { shape: 'cross', x: at.x, y: at.y, size: 0.65 * size, ink: 'alarm', width: 0.28 * size, opacity }
}

/**
 * Whether a message has reached a node that is down, and so needs no cross: the node's own symbol shows the
 * loss. Always false during a step.
 */
export function endsAtStoppedNode(
  { cluster }: SceneInput,
  { to, progress }: Pick<Call, 'to' | 'progress'>,
): boolean {
  return progress === 1 && isDown(cluster, to) && !cluster.step
}

/**
 * Draws an arrow for each call. It grows as the message travels, and gets its arrowhead when the message
 * arrives.
 */
export function callShapes(
  input: SceneInput,
  calls: readonly Call[],
  width: number,
  opacity: number,
): Shape[] {
  const size = arrowSize(input)
  const [shafts, arrived]: [Curve[], Curve[]] = [[], []]
  const losses: Shape[] = []
  for (const { from, to, progress, isLost } of calls) {
    const route = routeBetween(input, from, to)
    // End the shaft inside the arrowhead, so that it does not stick out at the tip.
    const end = Math.max(0, 1 - size / distance(route[0], route[2]))
    shafts.push(sliceOf(route, 0, Math.min(routeFraction(input, route, progress), end)))
    if (isLost && !endsAtStoppedNode(input, { to, progress }))
      losses.push(lossMark(messagePosition(input, { from, to, progress }), size))
    else if (progress === 1) arrived.push(route)
  }
  if (shafts.length === 0) return []
  return [
    { ...curved(shafts, 'ink', width), opacity },
    arrowheads(arrived, (input.layout.isHoneycomb ? 1.9 : 1.15) * size + width, 'ink', Math.sqrt(opacity)),
    ...losses,
  ]
}

/**
 * Labels one of the crosses as a lost message, while playback is paused. The label avoids the boxes in
 * `taken`.
 */
export function lossLabel(input: SceneInput, taken: () => Obstacle[]): Shape[] {
  const { cluster, messages, calls, viewport, t } = input
  if (cluster.motion !== 'still') return []
  const lost = [
    ...calls.filter(({ isLost, isSeedRetry }) => isLost && !isSeedRetry),
    ...messages.filter(({ loss }) => loss !== null),
  ].filter((message) => !endsAtStoppedNode(input, message))
  if (lost.length === 0) return []
  const size = arrowSize(input)
  const tag = textTag({ text: t.picture.lost, size: 12, ink: 'alarmText' }, viewport.textScale, {
    opacity: 0.85,
  })
  const [across, down] = [0.8 * size + tag.width / 2, 0.8 * size + tag.height / 2]
  const offsets = cross([0, 1, -1], [1, -1, 0], (y, x) => ({ x: x * across, y: y * down })).filter(
    ({ x, y }) => x || y,
  )
  const crosses = lost.map((message) => messagePosition(input, message))
  const candidates = cross(offsets, crosses, (offset, at) => ({ ...boxAround(moved(at, offset), tag), at }))
  const clear = firstClear(
    candidates,
    [...taken(), ...withGap(input.positions, input.radius)],
    viewport.plotArea,
  )
  return clear ? [...tag.at(clear), lossMark(clear.at, size)] : []
}

/**
 * Restyles a call's shape as a seed retry: dotted, with a grey cross. Such retries are routine and expected
 * to fail.
 */
function asSeedRetry(shape: Shape): Shape {
  if (shape.shape === 'curves') return { ...shape, dash: [shape.width, 3 * shape.width] }
  return shape.shape === 'cross' ? { ...shape, ink: 'soft' } : shape
}

function inkOf({ cluster }: SceneInput, { isNews }: ShownMessage): Ink {
  if (isNews) return 'follow'
  return cluster.spread ? 'removed' : 'ink'
}

const TRAIL = 24
/**
 * The size factor for a message that carries an update on the focus member, so that colour is not its only
 * cue.
 */
const NEWS_SIZE = 1.25
const REDUNDANT_SIZE = 0.7

export function messageShapes(input: SceneInput): Shape[] {
  const { messages, calls, kinds, cluster, speech, viewport } = input
  const size = arrowSize(input)
  const trails = new Map<Ink, number[]>()
  const heads: Shape[] = []
  const redundant: Shape[] = []
  for (const message of messages) {
    const { heading, ...at } = messagePosition(input, message)
    const { kind, loss, isNews, isStream, progress } = message
    const arrow = kinds[kind ?? -1]?.arrow ?? PLAIN_ARROW
    if (message.isRedundant && !isPointed(input, message)) {
      if (loss === null) redundant.push(...arrowShapes(arrow, at, heading, REDUNDANT_SIZE * size, 'line'))
      else if (!endsAtStoppedNode(input, message))
        redundant.push(lossMark(at, REDUNDANT_SIZE * size, 0.5 * loss))
      continue
    }
    const tail = moved(at, heading, -TRAIL * Math.min(1, 8 * progress))
    if (loss !== null) {
      if (endsAtStoppedNode(input, message)) continue
      heads.push(
        { ...line(tail.x, tail.y, at.x, at.y, 'alarm', 1.5), opacity: 0.6 * loss },
        lossMark(at, size, loss),
      )
      continue
    }
    const ink = inkOf(input, message)
    const points = trails.get(ink) ?? []
    trails.set(ink, points)
    // A message on a stream has a double trail, and a datagram has a single one.
    for (const aside of isStream ? [-0.35 * size, 0.35 * size] : [0])
      for (const { x, y } of [tail, at]) points.push(x - heading.y * aside, y + heading.x * aside)
    if (isOnlyInThisRun(input, message) || isPointed(input, message))
      heads.push(disc(at, 1.7 * size, null, 'ink'))
    heads.push(...arrowShapes(arrow, at, heading, isNews ? NEWS_SIZE * size : size, ink))
  }
  const width = size < 6 ? 1 : 0.2 * size
  const lines = [...trails].map(
    ([ink, points]): Shape => ({ shape: 'strokes', points, ink, width, opacity: 0.45, dash: [] }),
  )
  const callWidth = input.layout.isHoneycomb ? 1.75 : 1.25
  // Fade the calls while a followed update's arrows or bubbles are shown, so that those are easier to see.
  const hasBubbles = speech !== undefined && speech.own.length + speech.shared.length > 0
  const opacity = cluster.spread || hasBubbles ? 0.25 : clamp(2.6 / Math.sqrt(calls.length), 0.2, 0.72)
  const draw = (alike: readonly Call[]): Shape[] =>
    callShapes(input, alike, calls.length > 8 ? 1 : callWidth * viewport.textScale, opacity)
  return [
    ...redundant,
    ...draw(calls.filter(({ isSeedRetry }) => !isSeedRetry)),
    ...draw(calls.filter(({ isSeedRetry }) => isSeedRetry)).map(asSeedRetry),
    ...lines,
    ...heads,
  ]
}
