/**
 * Computes where everything is on each frame. The stage updates a layout (`layout/layout.ts`), scales it to
 * the screen (`layout/fit.ts`), and eases the nodes towards the result; `scene-input.ts` passes that
 * `Staging` on to the layers. It holds the graph's state between frames and does not use the DOM, so tests
 * and exports can run it too.
 */

import { type Cluster, isCrowded } from '../../model/cluster.ts'
import { areSame } from '../../session/equality.ts'
import { COMPARE, type ViewState } from '../../session/view-state.ts'
import { between, directionOf, distance, type Point, scaled } from '../../ui/draw/geometry.ts'
import { layoutFor } from './arrangements.ts'
import { withBubbleMargins } from './bubble-board.ts'
import { createAgeLayout } from './layout/by-age.ts'
import { createTreeLayout } from './layout/by-tree.ts'
import { fitLayout, noteSize } from './layout/fit.ts'
import type { Layout, LayoutName } from './layout/layout.ts'
import { MAX_FULLY_LINKED } from './layout/links.ts'
import { FINE_ANGLES, placeLists } from './layout/list-placement.ts'
import { project, unproject, type Viewport } from './layout/projection.ts'
import { listFormats } from './list-formats.ts'
import type { Staging } from './scene-input.ts'
import { createSpeechTracker, NO_BELIEFS } from './speech.ts'
import { styleOf } from './styles.ts'
import { clusterDuring, createSnapTimer, createStepTimer, FINISHED } from './transitions.ts'

const LAYOUTS: Readonly<Record<LayoutName, (cluster: Cluster) => Layout>> = {
  links: (cluster) => styleOf(cluster.topology).createLayout(cluster),
  tree: createTreeLayout,
  age: createAgeLayout,
}

/** The part of the view state that affects the layout. */
type StageState = Pick<ViewState, 'arrange'> &
  Partial<Pick<ViewState, 'oneRow' | 'present' | 'view'>> & {
    /** Whether the dial's timeout is being dragged. The dial keeps its scale and position during the drag. */
    readonly isHeld?: boolean
    /** Whether this graph is one of the two in a comparison. */
    readonly isRacing?: boolean
  }

export interface Stage {
  /**
   * Updates the layout from the cluster and advances the animations by `elapsedMs`. With AT_ONCE they finish
   * immediately. Returns the previous staging if nothing has moved.
   */
  step(cluster: Cluster, state: StageState, viewport: Viewport, elapsedMs: number): Staging
  /**
   * Resets the layout and the animations, so that the picture settles as it would when opened from a shared
   * link.
   */
  reset(): void
  /** Pins a dragged node to a point on the screen. Pass null to release it. */
  hold(node: number, at: Point | null): void
  readonly isAtRest: boolean
}

/** An elapsed time that finishes every animation immediately. */
export const AT_ONCE = Number.POSITIVE_INFINITY
/** The time constant of the easing after a change of layout or fit. */
const GLIDE_MS = 240
/** The easing ends when every node is within this many pixels of its target. */
const ARRIVED_PX = 1
/** A list jumps instead of easing if its old and new unit vectors are this far apart, which is almost opposite. */
const MAX_EASED_TURN = 1.9
/** The approximate distance from a node to its list, which converts a change of direction to pixels. */
const LIST_DISTANCE_PX = 30

/** Whether a node shows only the focus member's entry, even if its whole list would fit. */
function showsOneRow(
  cluster: Cluster,
  { oneRow, present, view, isRacing }: StageState,
  { zoom }: Viewport,
): boolean {
  // In a presented comparison, each graph has half the screen, which is too narrow for whole lists.
  if (present) return Boolean(oneRow || isRacing || view === COMPARE)
  // A comparison of a failure or an update is about one member. Whole lists return when the user zooms in.
  return Boolean(isRacing && zoom.k === 1 && (cluster.spread || cluster.isAboutFailure?.()))
}

/** Whether beliefs are drawn as bubbles, in place of a card at each node. */
function hasBubbles(cluster: Cluster, { oneRow }: StageState, { level, layoutName }: Staging): boolean {
  const { lists, detectsFailures, spread, isFocusInTrouble } = cluster
  if (!lists || !detectsFailures || spread) return false
  if (layoutName === 'age' || level === 'table') return false
  return level === 'dot' ? isFocusInTrouble || isCrowded(cluster) : isFocusInTrouble && !oneRow
}

export function createStage(): Stage {
  let layout: Layout | null = null
  let layoutKey: readonly unknown[] = []
  let moment: readonly unknown[] = []
  let target: Staging | null = null
  let shown: Staging | null = null
  let held: number | null = null
  let isSettling = false
  let isAnimating = false
  let fitKey: readonly unknown[] = []
  let progress = FINISHED
  let advanceStep = createStepTimer()
  let advanceSnaps = createSnapTimer()
  let trackSpeech = createSpeechTracker()

  return {
    get isAtRest() {
      return !isSettling && !isAnimating && shown === target && progress === FINISHED
    },
    reset() {
      // A layout with home positions always settles the same way, so it is kept and its nodes move on without
      // a jump.
      if (!layout?.homes) layout = null
      fitKey = []
      advanceStep = createStepTimer()
      advanceSnaps = createSnapTimer()
      trackSpeech = createSpeechTracker()
    },
    hold(node, at) {
      // The cluster may shrink during a drag.
      if (layout && node >= layout.positions.length) return
      held = at === null ? null : node
      if (target) layout?.hold(node, at && unproject(target.projection, at))
      // Fitting is suspended during a drag, so force a new fit on release.
      if (at === null) target = null
    },
    step(current, state, fullViewport, elapsedMs) {
      const { arrange, isHeld } = state
      const stepProgress = advanceStep(current, elapsedMs)
      const cluster = clusterDuring(current, stepProgress)
      const layoutName = layoutFor(cluster, arrange)
      const viewport =
        isCrowded(cluster) && layoutName === 'links' && !cluster.viewpoint
          ? withBubbleMargins(fullViewport)
          : fullViewport
      const tree = layoutName === 'tree' && [cluster.spread !== null, cluster.focus].join()
      const { shape, style } = cluster.topology
      // The link layout is kept for a new recording with the same members, such as a rerun with another
      // timeout. The other layouts depend on the recording and are created again.
      const source = layoutName === 'links' && style !== 'overlay' ? cluster.order : [cluster.recording]
      const key = [layoutName, cluster.size, shape, cluster.detectsFailures, tree, ...source]
      const isOneRow = showsOneRow(current, state, viewport)
      // Fit again when the recording changes, because its lists may have a different size.
      const isPlaying = cluster.motion === 'playing'
      let needsFit = !areSame([isOneRow, cluster.recording, isPlaying], fitKey)
      fitKey = [isOneRow, cluster.recording, isPlaying]
      if (layout === null || !areSame(key, layoutKey)) {
        layout = LAYOUTS[layoutName](cluster)
        layoutKey = key
        moment = []
        held = null
        needsFit = true
      }
      if (!areSame(cluster.moment, moment)) {
        if (layout.update(cluster)) needsFit = true
        // No space is reserved for a failed node's list, so fit again when that node restarts.
        if (target?.formats.failed.some((node) => cluster.state(node) === 'running')) needsFit = true
      }
      moment = cluster.moment
      isSettling = layout.advance?.() ?? false
      if (isSettling) needsFit = true
      while (isSettling && elapsedMs === AT_ONCE) isSettling = layout.advance?.() ?? false

      const isResized = viewport !== shown?.viewport
      // During a drag the picture keeps its scale, so that the node stays under the pointer.
      if (target === null || isResized || (needsFit && held === null)) {
        const formats = listFormats(cluster, layoutName, layout, viewport, isOneRow)
        // Once the cards have been shortened or dropped during playback, keep them so until it stops.
        // Otherwise they would flicker.
        const last = isPlaying && !isResized && target?.layout === layout ? target : null
        const wasCramped = formats.lists.at(-1)?.card && (last?.level === 'number' || last?.level === 'dot')
        const geometry = fitLayout(
          layout,
          viewport,
          wasCramped ? { ...formats, lists: last.sizes ? [last.sizes] : [] } : formats,
          isHeld && !isResized ? target?.projection : undefined,
        )
        target = { ...geometry, layoutName, layout, formats, viewport, progress: FINISHED }
      }

      let speech = hasBubbles(cluster, state, target) ? NO_BELIEFS : undefined
      if (speech && layoutName === 'links') speech = trackSpeech(cluster, layout)
      if (speech !== target.speech) target = { ...target, speech }

      const { projection } = target
      const bodies = layout.bodies ?? layout.positions
      const onScreen = (): Point[] => bodies.map((body) => project(projection, body))
      const beforeTicks = layout.bodies && onScreen()
      const wasAnimating = isAnimating
      isAnimating = layout.animate?.(elapsedMs) ?? false
      if (isAnimating || wasAnimating || held !== null) target = { ...target, positions: onScreen() }
      const jumps = isResized || elapsedMs === AT_ONCE || shown?.positions.length !== target.positions.length
      // Ease twice as fast while the springs move the nodes. Otherwise the fit would lag and lists would
      // leave the screen.
      const share = 1 - Math.exp(-elapsedMs / (isAnimating ? GLIDE_MS / 2 : GLIDE_MS))
      const lastGoals = (isAnimating && beforeTicks) || target.positions
      shown = jumps || !shown ? target : glide(shown, target, lastGoals, share, held)
      const snaps = advanceSnaps(layout.links, elapsedMs)
      progress = stepProgress === 1 && snaps.size === 0 ? FINISHED : { step: stepProgress, snaps }
      const isMoving = (isAnimating || shown !== target) && viewport.zoom.k === 1
      const inView = isMoving ? withListsInView(shown) : shown
      return progress === FINISHED ? inView : { ...inView, progress }
    },
  }
}

/**
 * Returns the staging with the lists placed again for the nodes' current positions, because the fit places
 * them only for the resting positions. A list that would leave the plot area or cover something is rotated
 * around its node, or hidden if no direction is free.
 */
function withListsInView(shown: Staging): Staging {
  const { sizes, scale, radius, positions, labelSides, layout, formats } = shown
  if (sizes === null || shown.speech || positions.length > MAX_FULLY_LINKED) return shown
  const placement = {
    positions,
    reach: sizes.reach,
    links: [],
    priority: formats.priority.filter((node) => labelSides[node] && !layout.isCrossing?.(node)),
    radiusOf: () => radius,
    sizeOf: (node: number) =>
      scaled(formats.failed.includes(node) ? noteSize(sizes, node) : sizes.sizeOf(node), scale),
    preferredSideOf: (node: number) => labelSides[node] as Point,
    anglesOf: () => FINE_ANGLES,
    mayOmit: true,
  }
  return { ...shown, labelSides: placeLists(placement, shown.viewport) ?? labelSides }
}

/**
 * Eases the picture towards its target after a change of layout or fit, by closing the fraction `share` of
 * the gap. The gap is measured from `lastGoals`, the target positions before this frame's simulation ticks,
 * so that movement from the simulation itself is shown without delay.
 */
function glide(
  from: Staging,
  to: Staging,
  lastGoals: readonly Point[],
  share: number,
  held: number | null,
): Staging {
  if (from === to) return to
  let furthest = Math.abs(to.radius - from.radius)
  const positions = to.positions.map((end, node) => {
    const start = from.positions[node] as Point
    const goal = lastGoals[node] as Point
    const gapX = start.x - goal.x
    const gapY = start.y - goal.y
    furthest = Math.max(furthest, Math.abs(gapX), Math.abs(gapY))
    return node === held ? end : { x: end.x + gapX * (1 - share), y: end.y + gapY * (1 - share) }
  })
  const labelSides = to.labelSides.map((end, node) => {
    const start = from.labelSides[node]
    if (!start || !end || distance(start, end) > MAX_EASED_TURN) return end
    furthest = Math.max(furthest, LIST_DISTANCE_PX * distance(start, end))
    return directionOf({ x: 0, y: 0 }, between(start, end, share))
  })
  if (furthest < ARRIVED_PX) return to
  return { ...to, positions, labelSides, radius: from.radius + (to.radius - from.radius) * share }
}
