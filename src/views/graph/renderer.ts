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
  visibleTexts,
} from './scene.ts'
import type { GraphSceneInput } from './scene-input.ts'
import { readGraphInput, type SceneContext } from './scene-reader.ts'
import { graphShown } from './shown.ts'
import { createGraphStage, type GraphStage, NO_ZOOM, type Viewport, type Zoom } from './stage.ts'

export type RendererContext = Pick<SceneContext, 'words' | 'beside'>

export interface GraphElements {
  readonly canvas: HTMLCanvasElement
  /** The two groups of the text layer: the nodes' text, and what lies above it. */
  readonly texts: Element
  readonly front: Element
}

export interface GraphRenderer extends Pick<GraphStage, 'pin' | 'release' | 'maxZoom'> {
  /** What was painted last. */
  readonly input: GraphSceneInput
  /** The open table or the merge, which lies over the nodes. */
  readonly cover: Box | null
  resize(size: Size, density: number): void
  /** Reads the theme's colours and text size again. */
  repaintTheme(): void
  painted(): PaintedScene
  /** Paints the run's drawn moment. Returns whether the nodes' buttons have to follow. */
  paint(words: RendererContext, glides: boolean): boolean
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
 * While more nodes than these are moving through a tick, their rings and numbers are drawn once for that
 * tick.
 */
const LARGE_NODES = 64

export function createGraphRenderer(
  run: Run,
  elements: GraphElements,
  area: Size,
  first: RendererContext,
): GraphRenderer {
  const { canvas } = elements
  const context = canvas.getContext('2d') as CanvasRenderingContext2D
  const backing = createBackgroundCache()
  let palette = readPalette(canvas)
  let density = 1
  let viewport: Viewport = { area, textScale: palette.textScale, zoom: NO_ZOOM, hovered: null }
  let marks: Pick<SceneContext, 'pointed' | 'sideA'> = { pointed: null, sideA: null }
  const stage = createGraphStage(run, viewport, first.words)
  let input = readGraphInput(run, stage.staging(), { ...first, ...marks })
  let ground: GraphBackground = { shapes: [], texts: [] }
  let front: GraphForeground = { envelopes: [], groups: [], cover: null }
  let backed: { readonly shapes: Scene; readonly json: string } = { shapes: [], json: '' }
  let painted: readonly unknown[] = []
  let paintedTick = Number.NaN
  let groundTick = Number.NaN

  const look = (change: Partial<Viewport>): void => {
    viewport = { ...viewport, ...change }
  }
  const paintGround = (): void => {
    ground = graphBackground(input)
    // In a healthy large cluster only the numbers change, and they are not on the canvas.
    const json = input.level === 'ring' ? JSON.stringify(ground.shapes) : ''
    if (json === '' || json !== backed.json) backed = { shapes: ground.shapes, json }
    patchGroups(elements.texts, visibleTexts(ground, front))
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
      caption: graphCaption(run, input.words).text,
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
      backing.resize(canvas.width, canvas.height)
    },
    repaintTheme() {
      palette = readPalette(canvas)
      look({ textScale: palette.textScale })
      backing.invalidate()
    },
    paint(words, glides) {
      const { shownTick, trace, details } = run
      // Until React has made the picture for another number of nodes, this one stays as it is.
      if (trace.nodes !== input.frame.nodes) return false
      const { cursorTick, lastMove, playing, backward } = run.player.store.get()
      const round = Math.floor(shownTick / trace.ticksPerRound)
      const moved = stage.step(viewport, words.words)
      while (moved && !glides && stage.step(viewport, words.words));
      // The round on screen comes first, since one round is fetched at a time.
      if (input.level !== 'ring')
        for (const wanted of [round, round + (playing && backward ? -1 : 1)])
          details.prefetch(clamp(wanted, 0, trace.rounds))

      const viewState = run.viewState.get()
      const stepped = [playing ? null : cursorTick, lastMove]
      const sources = [
        viewport,
        marks,
        viewState,
        words.words,
        words.beside && words,
        run.schedule,
        trace.wordsOf(round),
        details.version,
        ...stepped,
      ]
      const isSame = !moved && sources.every((source, i) => source === painted[i])
      if (isSame && shownTick === paintedTick) return false
      painted = sources
      paintedTick = shownTick

      input = readGraphInput(run, stage.staging(), { ...words, ...marks })
      front = graphForeground(input)
      const isCoarse =
        input.level === 'ring' && trace.nodes > LARGE_NODES && (playing || shownTick !== cursorTick)
      const tick = isCoarse ? Math.floor(shownTick) + 0.5 : shownTick
      if (!isSame || tick !== groundTick) paintGround()
      groundTick = tick
      clearCanvas(context)
      paintScene(context, front.envelopes, palette, density)
      context.resetTransform()
      context.drawImage(backing.paint(backed.shapes, palette, density), 0, 0)
      patchGroups(elements.front, front.groups)
      graphShown(run).report(input)
      return !isSame
    },
  }
}
