/**
 * Paints the graph into the elements that `graph-view.tsx` creates. On each frame, `stage.ts` positions the
 * nodes, `scene-input.ts` selects what to show, and `scene.ts` turns that into shapes, which this file
 * paints.
 *
 * Messages have their own canvas, so that most frames repaint only that. The nodes' canvas is repainted only
 * when the nodes move or their lists change.
 */

import type { Cluster } from '../../model/cluster.ts'
import type { DialScale } from '../../model/presenters/presenter.ts'
import { readCluster } from '../../model/read.ts'
import { areSame } from '../../session/equality.ts'
import type { Session } from '../../session/session.ts'
import { clearCanvas, paintScene } from '../../ui/draw/canvas.ts'
import type { Point, Size } from '../../ui/draw/geometry.ts'
import { readPalette } from '../../ui/draw/palette.ts'
import type { PaintedScene } from '../../ui/draw/picture-source.ts'
import type { Scene } from '../../ui/draw/shape.ts'
import { patchGroups } from '../../ui/draw/svg-layer.ts'
import { requestPaint } from '../../ui/painters.ts'
import type { MenuTarget } from '../menu-request.ts'
import { type Pointer, targetAt } from './hit-test.ts'
import { MAX_FULLY_LINKED } from './layout/links.ts'
import { NO_ZOOM, type Viewport, type Zoom } from './layout/projection.ts'
import { publishMarks } from './marks.ts'
import { exportedCaption } from './picture-key.ts'
import { measurePlotArea } from './plot-area.ts'
import { flattenScene, type GraphScene, graphScene, trafficOf, wholePicture } from './scene.ts'
import { type SceneContext, type SceneInput, sceneInputOf } from './scene-input.ts'
import { AT_ONCE, createStage } from './stage.ts'

export type PageContext = Omit<SceneContext, 'pointed'>

export interface GraphElements {
  readonly canvas: HTMLCanvasElement
  readonly messageCanvas: HTMLCanvasElement
  readonly texts: SVGElement
  /** An empty element whose box is the plot area. CSS keeps it clear of the controls and the caption. */
  readonly plotArea: HTMLElement
}

export interface GraphRenderer {
  /** The input of the last paint; null before the first. */
  readonly input: SceneInput | null
  readonly isAtRest: boolean
  readonly maxZoom: number
  /**
   * Paints the cluster at the cursor if anything has changed, and returns whether it painted. If `isAnimated`
   * is false, all animations finish immediately.
   */
  paint(context: PageContext, isAnimated: boolean): boolean
  resize(size: Size, density: number): void
  /** Measures the plot area again, for example after a banner has appeared or closed. */
  remeasure(): void
  /** Reads the theme's colours and text size again. */
  repaintTheme(): void
  zoomTo(zoom: Zoom): void
  /**
   * Resets the layout as soon as playback has stopped, so that the picture no longer depends on what was
   * shown before and matches the one that a shared link opens.
   */
  resetLayout(): void
  /** Returns the picture of the last paint, or null before the first. */
  painted(): PaintedScene | null
  /** Returns the picture with a fresh, settled layout, as a shared link to this moment would show it. */
  settled(): PaintedScene | null
  targetAt(at: Point, by: Pointer): MenuTarget
  /** Outlines the message or link that the pointer is over. */
  highlight(target: MenuTarget | null): void
  /** Pins a dragged node to a point on the screen. Pass null to release it. */
  hold(node: number, at: Point | null): void
}

/** If the cursor jumps by more rounds than this, the layout is reset and running animations are cancelled. */
const MAX_CONTINUOUS_ROUNDS = 2
/**
 * The most time that one frame may advance the animation, so that nodes do not jump after a tab was hidden.
 */
const MAX_FRAME_MS = 100
const DEFAULT_FRAME_MS = 17
/**
 * During playback, the member lists are read again only after this interval and at least MIN_FRAMES_PER_READ
 * frames. The frame count matters on a slow machine, where the interval alone would pass on every frame.
 */
const READ_INTERVAL_MS = { small: 90, large: 240 }
const MIN_FRAMES_PER_READ = 5
/** The zoom limit, as the distance between neighbouring nodes in pixels. It is enough for the longest table. */
const MAX_SPACING_PX = { links: 800, other: 160 }

export function createGraphRenderer(run: Session, elements: GraphElements): GraphRenderer {
  const { canvas, messageCanvas, texts, plotArea } = elements
  const stage = createStage()
  let palette = readPalette(canvas)
  let density = 1
  let viewport: Viewport | null = null
  let pointed: MenuTarget | null = null
  let drawn: { readonly input: SceneInput; readonly scene: GraphScene } | null = null
  let sources: readonly unknown[] = []
  let nodeSources: readonly unknown[] = []
  let lastRead = { moment: [] as readonly unknown[], atMs: 0, frames: 0 }
  let lastMs = 0
  let isResetPending = false
  let usedOneCanvas = false

  const measure = (size: Size): void => {
    viewport = {
      size,
      ...measurePlotArea(plotArea),
      textScale: palette.textScale,
      zoom: viewport?.zoom ?? NO_ZOOM,
    }
    requestPaint()
  }
  const remeasure = (): void => {
    if (viewport) measure(viewport.size)
  }
  const repaint = (target: HTMLCanvasElement, scene: Scene): void => {
    const context = target.getContext('2d') as CanvasRenderingContext2D
    clearCanvas(context)
    paintScene(context, scene, palette, density)
  }
  /**
   * Returns the cluster with the previous `moment` array if nothing has changed, so that the caches keyed by
   * that array stay valid. During playback the array is also reused until the read interval has passed.
   */
  const throttled = (cluster: Cluster, nowMs: number): Cluster => {
    const intervalMs = READ_INTERVAL_MS[cluster.size > MAX_FULLY_LINKED ? 'large' : 'small']
    lastRead.frames++
    const isThrottled =
      cluster.motion === 'playing' &&
      cluster.recording === drawn?.input.cluster.recording &&
      (nowMs - lastRead.atMs < intervalMs || lastRead.frames < MIN_FRAMES_PER_READ)
    if (!isThrottled && !areSame(cluster.moment, lastRead.moment))
      lastRead = { moment: cluster.moment, atMs: nowMs, frames: 0 }
    return { ...cluster, moment: lastRead.moment }
  }
  const paintedOf = (input: SceneInput, scene: GraphScene): PaintedScene => ({
    scene: wholePicture(input, scene),
    palette,
    size: input.viewport.size,
    caption: exportedCaption(input.cluster, run.viewState.get().arrange, input.t),
  })

  return {
    get input() {
      return drawn?.input ?? null
    },
    get isAtRest() {
      return stage.isAtRest
    },
    get maxZoom() {
      if (!drawn) return 1
      const { spacing, layoutName, viewport } = drawn.input
      const wanted = viewport.textScale * MAX_SPACING_PX[layoutName === 'links' ? 'links' : 'other']
      return Math.max(2, (viewport.zoom.k * wanted) / spacing)
    },
    paint(page, isAnimated) {
      const nowMs = performance.now()
      // After an idle period there is no recent frame to measure from, so assume a typical frame time.
      const sinceMs = Math.min(nowMs - lastMs, stage.isAtRest ? DEFAULT_FRAME_MS : MAX_FRAME_MS)
      const elapsedMs = isAnimated && drawn ? sinceMs : AT_ONCE
      lastMs = nowMs
      const settings = [viewport, palette, pointed, page, run.viewState.get()]
      const now = [...settings, run.changes.get()]
      if (viewport === null || (stage.isAtRest && !isResetPending && areSame(now, sources))) return false
      const read = readCluster(run, page.t)
      if (read === null) return false
      const current = withDial(read, page.dial)
      sources = now

      // With reduced motion each round is painted only once, so throttling could skip it.
      const cluster = isAnimated ? throttled(current, nowMs) : current
      const isStill = cluster.motion === 'still'
      if (hasJumped(drawn?.input.cluster, cluster) || (isResetPending && isStill)) stage.reset()
      if (isStill) isResetPending = false
      const staging = stage.step(
        cluster,
        { ...run.viewState.get(), isHeld: page.dial?.isHeld, isRacing: page.compared !== null },
        viewport,
        elapsedMs,
      )
      const input = sceneInputOf(run, cluster, staging, { ...page, pointed })
      const traffic = trafficOf(input)
      messageCanvas.classList.toggle('on-top', traffic.isOnTop)

      // Laying out SVG text costs more than all the painting, so paint text on the canvas while it keeps
      // changing.
      const isMoving = !isStill || !stage.isAtRest
      const paintsText = cluster.motion === 'playing' || (isMoving && cluster.size > MAX_FULLY_LINKED)
      // If the nodes are moving as well, paint them and the messages on one canvas, so the browser composites
      // only one.
      const usesOneCanvas = paintsText && !stage.isAtRest
      if (!usesOneCanvas || !usedOneCanvas) repaint(messageCanvas, usesOneCanvas ? [] : traffic.shapes)
      usedOneCanvas = usesOneCanvas
      const nextNodeSources = [...settings, ...sceneSources(input), staging, paintsText, usesOneCanvas]
      const scene = drawn && areSame(nextNodeSources, nodeSources) ? drawn.scene : graphScene(input)
      if (usesOneCanvas) repaint(canvas, wholePicture(input, scene, traffic))
      else if (scene !== drawn?.scene) repaint(canvas, paintsText ? flattenScene(scene) : scene.shapes)
      // While text is painted on the canvas, the SVG text is invisible and keeps its last value for screen
      // readers.
      texts.classList.toggle('held', paintsText)
      if (scene !== drawn?.scene && !paintsText) patchGroups(texts, scene.groups)
      if (scene !== drawn?.scene) publishMarks(run, input)
      nodeSources = nextNodeSources
      drawn = { input, scene }
      return true
    },
    resize(size, nextDensity) {
      measure(size)
      density = nextDensity
      for (const each of [canvas, messageCanvas]) {
        each.width = Math.round(size.width * density)
        each.height = Math.round(size.height * density)
      }
      // The viewBox makes the text scale with the canvas when the page is printed.
      texts.setAttribute('viewBox', `0 0 ${size.width} ${size.height}`)
    },
    remeasure,
    repaintTheme() {
      palette = readPalette(canvas)
      remeasure()
    },
    zoomTo(zoom) {
      viewport &&= { ...viewport, zoom }
      requestPaint()
    },
    resetLayout() {
      isResetPending = true
      requestPaint()
    },
    painted: () => drawn && paintedOf(drawn.input, drawn.scene),
    settled() {
      const cluster = drawn && readCluster(run, drawn.input.t)
      if (!drawn || !cluster || !viewport) return null
      const { t, compared } = drawn.input
      const state = { ...run.viewState.get(), isRacing: compared !== null }
      const staging = createStage().step(cluster, state, viewport, AT_ONCE)
      const input = sceneInputOf(run, cluster, staging, { t, compared, pointed: null, sideA: null })
      return paintedOf(input, graphScene(input))
    },
    targetAt: (at, by) => (drawn ? targetAt(drawn.input, drawn.scene.cards, at, by) : { kind: 'cluster' }),
    highlight(target) {
      const next = target?.kind === 'message' || target?.kind === 'link' ? target : null
      if (JSON.stringify(next) !== JSON.stringify(pointed)) pointed = next
      requestPaint()
    },
    hold(node, at) {
      stage.hold(node, at)
      sources = []
      requestPaint()
    },
  }
}

/**
 * Returns the cluster with its metric rescaled to the dial's scale, which differs while the timeout is
 * dragged.
 */
function withDial(cluster: Cluster, dial: DialScale | undefined): Cluster {
  const { metric, moment } = cluster
  if (!dial || !metric.limit) return cluster
  return { ...cluster, moment: [...moment, dial.axis], metric: { ...metric, ...metric.limit.rescaled(dial) } }
}

/**
 * Returns the cache key of the nodes' scene: the values that it depends on. They change only a few times a
 * round.
 */
function sceneSources({ cluster, pointed }: SceneInput): readonly unknown[] {
  const { moment, selected, step, motion, position } = cluster
  // Cards are drawn beside their messages, so a scene with cards also depends on the cursor's position.
  const hasCards = motion === 'still' || pointed?.kind === 'message'
  return [moment, selected, step?.position, motion, hasCards ? position : null]
}

function hasJumped(before: Cluster | undefined, now: Cluster): boolean {
  const distance = Math.abs(now.position - (before?.position ?? 0))
  // A single step can skip many rounds when stepping is restricted to one member. That is not treated as a
  // jump.
  return now.motion !== 'playing' && now.step === null && distance > MAX_CONTINUOUS_ROUNDS
}
