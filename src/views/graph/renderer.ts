/**
 * Paints the graph on its canvas and its text layer, and repaints only what has changed. React makes the
 * elements.
 */

import type { Run } from '../../session/session.ts'
import { clearCanvas, createBackgroundCache, paintScene } from '../../ui/draw/canvas.ts'
import { type Box, clamp, type Point, type Size } from '../../ui/draw/geometry.ts'
import { readPalette } from '../../ui/draw/palette.ts'
import type { PaintedScene } from '../../ui/draw/picture-source.ts'
import type { Scene } from '../../ui/draw/shape.ts'
import { patchGroups } from '../../ui/draw/svg-layer.ts'
import type { MenuTarget } from '../context-menu.ts'
import { graphCaption } from './caption.tsx'
import { targetAt } from './hit-test.ts'
import {
  flattenLayers,
  type GraphBackground,
  type GraphForeground,
  graphBackground,
  graphForeground,
  shapesOf,
  visibleTexts,
} from './scene.ts'
import type { GraphSceneInput } from './scene-input.ts'
import { readGraphInput, type SceneContext } from './scene-reader.ts'
import { graphShown } from './shown.ts'
import { createGraphStage, type GraphStage, NO_ZOOM, type Viewport, type Zoom } from './stage.ts'

export type RendererContext = Pick<SceneContext, 't' | 'beside'>

export interface GraphElements {
  readonly canvas: HTMLCanvasElement
  /** The two groups of the text layer: the nodes' text, and what lies above it. */
  readonly texts: Element
  readonly front: Element
}

export interface GraphRenderer extends Pick<GraphStage, 'pin' | 'release' | 'maxZoom'> {
  /** What was painted last. */
  readonly input: Pick<GraphSceneInput, 'places' | 'area' | 'radius' | 'open' | 'flights'> & {
    readonly level: GraphSceneInput['level'] | 'dot'
  }
  /** The open table or the merge, which lies over the nodes. */
  readonly cover: Box | null
  resize(size: Size, density: number): void
  /** Reads the theme's colours and text size again. */
  repaintTheme(): void
  painted(): PaintedScene
  /** Paints the run's drawn moment. Returns whether the nodes' buttons have to follow. */
  paint(t: RendererContext, glides: boolean): boolean
  targetAt(at: Point, by: 'mouse' | 'touch'): MenuTarget
  /** Previews a partition's sides. Null clears the preview. */
  showPartition(sideA: ReadonlySet<number> | null): void
  /** Outlines the message or link that the pointer is over. */
  highlight(target: MenuTarget | null): void
  /** Opens the table of the node that the mouse or the keyboard is at. */
  hover(node: number | null): void
  zoomTo(zoom: Zoom): void
}

/**
 * While the run moves, messages are drawn on every frame, but nodes and their lists only this often. A bar
 * drains by about a pixel in that time.
 */
function groundIntervalMs(nodes: number): number {
  return Math.max(80, nodes)
}

export function createGraphRenderer(
  run: Run,
  elements: GraphElements,
  area: Size,
  first: RendererContext,
): GraphRenderer {
  const { canvas } = elements
  const context = canvas.getContext('2d') as CanvasRenderingContext2D
  const shapeCache = createBackgroundCache()
  const textCache = createBackgroundCache()
  let palette = readPalette(canvas)
  let density = 1
  let viewport: Viewport = { area, textScale: palette.textScale, zoom: NO_ZOOM, hovered: null }
  let marks: Pick<SceneContext, 'pointed' | 'sideA'> = { pointed: null, sideA: null }
  const stage = createGraphStage(run, viewport, first.t)
  let input = readGraphInput(run, stage.staging(), { ...first, ...marks })
  let ground: GraphBackground = { shapes: [], texts: [] }
  let front: GraphForeground = { envelopes: [], groups: [], cover: null }
  let cached = { shapes: [] as Scene, json: '', texts: [] as Scene }
  let painted = { settings: [] as readonly unknown[], data: [] as readonly unknown[], tick: Number.NaN }
  let isGroundStale = false
  let groundMs = Number.NEGATIVE_INFINITY

  const look = (change: Partial<Viewport>): void => {
    viewport = { ...viewport, ...change }
  }
  // Laying out SVG text costs more than all the painting, so during playback the text is on the canvas.
  const paintGround = (playing: boolean): void => {
    ground = graphBackground(input)
    const texts = visibleTexts(ground, front)
    // In a healthy large cluster only the numbers change, and arcs are slow to paint.
    const json = input.level === 'ring' ? JSON.stringify(ground.shapes) : ''
    const shapes = json !== '' && json === cached.json ? cached.shapes : ground.shapes
    cached = { shapes, json, texts: shapesOf(texts) }
    patchGroups(elements.texts, playing ? [] : texts)
    groundMs = performance.now()
  }
  const paintFront = (playing: boolean): void => {
    clearCanvas(context)
    paintScene(context, front.envelopes, palette, density)
    context.resetTransform()
    context.drawImage(shapeCache.paint(cached.shapes, palette, density), 0, 0)
    if (playing) {
      context.drawImage(textCache.paint(cached.texts, palette, density), 0, 0)
      paintScene(context, shapesOf(front.groups), palette, density)
    }
    patchGroups(elements.front, playing ? [] : front.groups)
  }

  return {
    pin: stage.pin,
    release: stage.release,
    get maxZoom() {
      return stage.maxZoom
    },
    get input() {
      return input
    },
    get cover() {
      return front.cover
    },
    targetAt: (at, by) => targetAt(input, at, by),
    painted: () => ({
      scene: flattenLayers(ground, front),
      palette,
      size: viewport.area,
      caption: graphCaption(run, input.t).text,
    }),
    showPartition(sideA) {
      marks = { ...marks, sideA }
    },
    highlight(target) {
      const pointed = target?.kind === 'message' || target?.kind === 'link' ? target : null
      if (JSON.stringify(pointed) !== JSON.stringify(marks.pointed)) marks = { ...marks, pointed }
    },
    hover(hovered) {
      if (hovered !== viewport.hovered) look({ hovered })
    },
    zoomTo: (zoom) => look({ zoom }),
    resize(next, nextDensity) {
      look({ area: next })
      // On paper, the text is scaled with the canvas.
      elements.texts.parentElement?.setAttribute('viewBox', `0 0 ${next.width} ${next.height}`)
      density = nextDensity
      canvas.width = Math.round(next.width * density)
      canvas.height = Math.round(next.height * density)
      for (const cache of [shapeCache, textCache]) cache.resize(canvas.width, canvas.height)
    },
    repaintTheme() {
      palette = readPalette(canvas)
      look({ textScale: palette.textScale })
      for (const cache of [shapeCache, textCache]) cache.invalidate()
    },
    paint(given, glides) {
      const { shownTick, trace, details } = run
      // Until React has made the picture for another number of nodes, this one stays as it is.
      if (trace.nodes !== input.frame.nodes) return false
      const { cursorTick, lastMove, playing, backward } = run.player.store.get()
      const round = Math.floor(shownTick / trace.ticksPerRound)
      const moved = stage.step(viewport, given.t)
      while (moved && !glides && stage.step(viewport, given.t));
      // The round on screen comes first, since one round is fetched at a time.
      if (input.level !== 'ring')
        for (const wanted of [round, round + (playing && backward ? -1 : 1)])
          details.prefetch(clamp(wanted, 0, trace.rounds))

      const stepped = [playing ? null : cursorTick, lastMove]
      const settings = [viewport, marks, run.viewState.get(), given.t, run.schedule, ...stepped]
      const data = [given.beside && given, trace.wordsOf(round), details.version]
      const isSame = !moved && areSame(settings, painted.settings)
      const isUnchanged = isSame && areSame(data, painted.data)
      if (isUnchanged && shownTick === painted.tick && !isGroundStale) return false
      painted = { settings, data, tick: shownTick }

      input = readGraphInput(run, stage.staging(), { ...given, ...marks })
      front = graphForeground(input)
      const isMoving = playing || (shownTick !== cursorTick && input.level === 'ring')
      isGroundStale = isSame && isMoving && performance.now() - groundMs < groundIntervalMs(trace.nodes)
      if (!isGroundStale) paintGround(playing)
      paintFront(playing)
      graphShown(run).report(input)
      return !isUnchanged
    },
  }
}

function areSame(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.every((each, i) => each === b[i])
}
