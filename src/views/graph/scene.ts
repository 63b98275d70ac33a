/**
 * Builds the graph's scene from a `SceneInput` (`scene-input.ts`). Each file in `layers/` returns the shapes
 * of one part of the picture as plain data, and this file stacks them and keeps their labels from
 * overlapping. `renderer.ts` paints the shapes on a canvas and puts the text into an SVG layer; an export
 * uses both.
 */

import { NO_CHANGES } from '../../model/lists/changes.ts'
import type { Box } from '../../ui/draw/geometry.ts'
import { boxOfLabel } from '../../ui/draw/pen.ts'
import { filledRect, isLabel, type Scene, type Shape } from '../../ui/draw/shape.ts'
import type { Group } from '../../ui/draw/svg-layer.ts'
import { accusationShapes } from './layers/accusations.ts'
import { badgeShapes } from './layers/badges.ts'
import { bubbleGroups, bubblesOf } from './layers/bubbles.ts'
import { cardGroup, flyingCopies, type PlacedCard, placeCards } from './layers/cards.ts'
import { choiceShapes } from './layers/choices.ts'
import { dialLabels, dialShapes } from './layers/dial.ts'
import { faultShapes, sideTints, wallLabels } from './layers/faults.ts'
import { listBoxesOf, listShapes } from './layers/lists.ts'
import { lossLabel, messageShapes } from './layers/messages.ts'
import { nodeShapes } from './layers/nodes.ts'
import { nameTags, outlineShapes, ringShapes, unreachedTag } from './layers/outlines.ts'
import { crossBoxes, hopArrows, hopLabels, hopShapes, pathBoxes } from './layers/past-messages.ts'
import { selectedViewGroups } from './layers/selected-view.ts'
import { sharedTints } from './layers/shared-bubbles.ts'
import { spreadLabel, spreadLabelShapes } from './layers/spread.ts'
import { bystandersOf, stepScene, timedOutLinks } from './layers/step.ts'
import { timerShapes, timerTag } from './layers/timers.ts'
import { ownMessageShapes, viewpointShapes } from './layers/viewpoint.ts'
import type { SceneInput } from './scene-input.ts'
import { linkShapes } from './styles.ts'
import type { TableInput } from './tables/table.ts'
import { VEIL_OPACITY } from './transitions.ts'
import { uncovered } from './uncovered.ts'

export interface GraphScene {
  /** The links, the nodes and their lists, without their text. The messages are a separate layer. */
  readonly shapes: Scene
  /** The text of the nodes and lists, followed by what is drawn above them: message cards, or a single step. */
  readonly groups: readonly Group[]
  readonly cards: readonly PlacedCard[]
}

export function graphScene(input: SceneInput): GraphScene {
  const { cluster, layoutName, viewport } = input
  if (cluster.viewpoint) {
    const own = viewpointShapes(input, cluster.viewpoint)
    return { shapes: linkShapes(input), groups: [{ kind: 'outlines', label: null, shapes: own }], cards: [] }
  }
  const tables = tableInputOf(input)
  const { dots, bodies } = nodeShapes(input)
  const isDial = layoutName === 'age'
  // A step that delivers the followed update only adds an arrow to the picture of its spread.
  const step = cluster.step?.isDelivery ? null : cluster.step
  // During a step the graph is faded by a translucent veil. The nodes involved are drawn later, on top of it.
  const isVeiled = step !== null && tables !== null
  const tints = sharedTints(input)
  const arrows = hopArrows(input)
  const shapes: Shape[] = [
    ...(isDial ? dialShapes(input) : []),
    ...sideTints(input),
    ...(isVeiled ? [] : tints),
    ...dots,
    ...linkShapes(input),
    ...faultShapes(input),
    ...accusationShapes(input),
    ...hopShapes(input, arrows),
    ...choiceShapes(input),
  ]
  const stepNodes = isVeiled ? [...step.nodes, ...bystandersOf(input, step)] : []
  let groups: Group[] = []
  const titleOf = (input.level !== 'table' && cluster.metric.title) || cluster.lists?.title
  const badges = new Map([...bodies.keys()].map((node) => [node, badgeShapes(input, node)]))
  for (const [node, body] of bodies) {
    if (stepNodes.includes(node)) continue
    const list = [
      ...(spreadLabelShapes(input, node) ?? listShapes(input, tables, node)),
      ...(badges.get(node) ?? []),
    ]
    const own = [...list, ...body]
    const texts = own.filter(isLabel)
    for (const shape of own) if (!isLabel(shape)) shapes.push(shape)
    // Only a group with list text gets an accessible label. Screen readers get the node's name from its
    // button.
    const label = list.some(isLabel) ? (titleOf?.(node) ?? null) : null
    if (texts.length > 0) groups.push({ kind: 'list', label, shapes: texts })
  }
  // The ring is drawn first, so that it does not hide the node's timer bar.
  shapes.push(...ringShapes(input), ...timerShapes(input))
  const tags = nameTags(input)
  const crosses = crossBoxes(input, arrows)
  const names = [...(input.speech ? [...badges.values()].flat() : []), ...tags]
    .filter(isLabel)
    .map(boxOfLabel)
  const bubbles = bubblesOf(input, [...names, ...crosses, ...pathBoxes(input, arrows)])
  const bubbleBoxes = bubbles.map(({ box }) => box)
  const signs = bubbles.filter(({ form }) => form === 'sign')
  for (const sign of signs) shapes.push(...sign.shapes)
  const taken = (): Box[] => groups.flatMap((group) => group.shapes.filter(isLabel).map(boxOfLabel))
  const marks = [
    ...(isDial ? dialLabels(input, taken()) : []),
    ...outlineShapes(input),
    ...tags,
    ...wallLabels(input, [...bubbleBoxes, ...crosses]),
    ...unreachedTag(input, () => [...taken(), ...bubbleBoxes, ...(viewport.tools ?? [])]),
  ]
  const covered = (): Box[] => [
    ...listBoxesOf(input),
    ...bubbleBoxes,
    ...marks.filter(isLabel).map(boxOfLabel),
  ]
  marks.push(...lossLabel(input, covered))
  marks.push(...timerTag(input, () => [...covered(), ...names]))
  if (arrows.length > 0) marks.push(...hopLabels(input, arrows, [...covered(), ...taken()]))
  const textBubbles = bubbleGroups(bubbles)
  groups = [
    ...uncovered(groups, marks.filter(isLabel).map(boxOfLabel)),
    { kind: 'outlines', label: null, shapes: marks },
    ...(isVeiled ? [] : textBubbles),
  ]

  if (step && tables) {
    const { covers, groups: stepGroups } = stepScene(input, tables, step)
    const veil = filledRect({ x: 0, y: 0, ...viewport.size }, 'paper', VEIL_OPACITY)
    const { offered = [], pending = [] } = cluster.choices ?? {}
    const unveiled = [...new Set([...stepNodes, ...offered, ...pending.flat()])]
    const above = {
      kind: 'veil',
      label: null,
      shapes: [
        veil,
        ...tints,
        ...choiceShapes(input),
        ...timedOutLinks(input, step),
        ...unveiled.flatMap((node) => bodies.get(node) ?? []),
        ...timerShapes(input, stepNodes),
        ...signs.flatMap(({ node, shapes }) => (node !== null && stepNodes.includes(node) ? shapes : [])),
      ],
    }
    // The bubbles go above the veil, because they are the only place that shows which beliefs the step
    // changed.
    const visible = [...uncovered(groups, covers), above, ...uncovered(textBubbles, covers)]
    return { shapes, groups: [...visible, ...stepGroups], cards: [] }
  }
  const cards = placeCards(input)
  const covers = cards.map(({ box }) => box)
  return {
    shapes,
    groups: [
      ...uncovered(groups, covers),
      ...selectedViewGroups(input, taken),
      ...cards.map((card) => cardGroup(input, card)),
    ],
    cards,
  }
}

function tableInputOf(input: SceneInput): TableInput | null {
  const { cluster, muted, level, t } = input
  const { lists, focus, spread } = cluster
  if (lists === null) return null
  const changes = level === 'table' && !cluster.step && !spread ? cluster.changes() : NO_CHANGES
  return {
    lists,
    changes,
    focus: cluster.hasStamps && !cluster.isUntouched ? focus : null,
    muted,
    t,
    showsFailureBeliefs: cluster.detectsFailures,
    ...(spread && {
      marks: (observer, member) => member === spread.origin && spread.has(observer),
      title: (observer) => (level === 'table' ? spreadLabel(input, spread, observer) : null),
    }),
  }
}

/** The messages in flight, which are repainted on every frame. */
export interface Traffic {
  readonly shapes: Scene
  /** Whether messages are drawn above the nodes. Usually they pass behind them, so that they hide no text. */
  readonly isOnTop: boolean
}

export function trafficOf(input: SceneInput): Traffic {
  if (input.cluster.viewpoint) return { shapes: ownMessageShapes(input), isOnTop: false }
  const copies = flyingCopies(input)
  const messages = input.messages.filter((message) => !copies.some((copy) => copy.message === message))
  const shapes = [
    ...messageShapes({ ...input, messages }),
    ...copies.flatMap((copy) => cardGroup(input, copy).shapes),
  ]
  // Draw messages on top of a large cluster's dots, which would otherwise hide them.
  const isAmongDots = input.layoutName === 'age' && input.level === 'dot'
  return { shapes, isOnTop: isAmongDots || copies.length > 0 }
}

/** Returns the scene's shapes and text, without the messages in flight, in painting order. */
export function flattenScene({ shapes, groups }: GraphScene): Scene {
  return [...shapes, ...groups.flatMap((group) => group.shapes)]
}

/** Returns all shapes, including the messages in flight, in painting order. */
export function wholePicture(
  input: SceneInput,
  scene = graphScene(input),
  traffic = trafficOf(input),
): Scene {
  const { shapes, isOnTop } = traffic
  const layers = [shapes, flattenScene(scene)]
  return (isOnTop ? layers.reverse() : layers).flat()
}
