/**
 * Paints the matrix on two canvases: one for the cells, of which only changed ones are repainted, and an
 * overlay for margins and highlights.
 */

import type { Run } from '../../session/session.ts'
import { clearCanvas, paintScene } from '../../ui/draw/canvas.ts'
import type { Size } from '../../ui/draw/geometry.ts'
import { readPalette } from '../../ui/draw/palette.ts'
import type { PaintedScene } from '../../ui/draw/picture-source.ts'
import { type MatrixGeometry, type MatrixViewport, matrixGeometry } from './geometry.ts'
import { type MatrixInput, type MatrixOptions, readMatrix } from './input.ts'
import { fillStyles, matrixOverlayScene, matrixScene } from './scene.ts'
import { createSprites } from './sprites.ts'

export interface MatrixRenderer {
  readonly geometry: MatrixGeometry
  /** The node order of the last paint, or null before the first. */
  readonly order: Int32Array | null
  resize(size: Size, scale: number): void
  repaintTheme(): void
  paint(options: MatrixOptions): void
  painted(): PaintedScene | null
}

export function createMatrixRenderer(
  run: Run,
  cells: HTMLCanvasElement,
  marks: HTMLCanvasElement,
): MatrixRenderer {
  const cellContext = cells.getContext('2d') as CanvasRenderingContext2D
  const markContext = marks.getContext('2d') as CanvasRenderingContext2D
  const sprites = createSprites()
  const { nodes } = run.trace
  let palette = readPalette(cells)
  let viewport: MatrixViewport = {
    width: 1,
    height: 1,
    scale: 1,
    textScale: palette.textScale,
    coarse: false,
  }
  let geometry = matrixGeometry(nodes, viewport)
  let styles = new Uint8Array(nodes * nodes)
  let painted = new Uint8Array(nodes * nodes)
  let isDirty = true
  let seen: readonly unknown[] = []
  let seenMoment = ''
  let seenMargins = ''
  let input: MatrixInput | null = null

  const relayout = (): void => {
    geometry = matrixGeometry(nodes, viewport)
    sprites.renew(palette, Math.round(geometry.cell * viewport.scale), viewport.scale)
    isDirty = true
  }
  /** Paints the changed cells and returns whether there were any. */
  const paintCells = (): boolean => {
    const size = Math.round(geometry.cell * viewport.scale)
    const left = Math.round(geometry.left * viewport.scale)
    const top = Math.round(geometry.top * viewport.scale)
    if (isDirty) clearCanvas(cellContext)
    cellContext.setTransform(1, 0, 0, 1, 0, 0)
    let changed = false
    for (let at = 0; at < styles.length; at++) {
      if (!isDirty && styles[at] === painted[at]) continue
      changed = true
      const x = left + (at % nodes) * size
      const y = top + Math.floor(at / nodes) * size
      if (!isDirty) cellContext.clearRect(x, y, size, size)
      sprites.draw(cellContext, styles[at] as number, x, y)
    }
    ;[styles, painted] = [painted, styles]
    return changed
  }
  relayout()

  return {
    get geometry() {
      return geometry
    },
    get order() {
      return input?.order ?? null
    },
    resize(size, scale) {
      viewport = {
        ...size,
        scale,
        textScale: palette.textScale,
        coarse: matchMedia('(pointer: coarse)').matches,
      }
      for (const canvas of [cells, marks]) {
        canvas.width = Math.round(viewport.width * viewport.scale)
        canvas.height = Math.round(viewport.height * viewport.scale)
      }
      relayout()
    },
    repaintTheme() {
      palette = readPalette(cells)
      viewport = { ...viewport, textScale: palette.textScale }
      relayout()
    },
    paint(options) {
      const { frame, trace } = run
      const { selected, observer, pair, muted, followed } = run.viewState.get()
      const inputs = [...Object.values(options), selected, observer, pair, muted, followed]
      const same = !isDirty && inputs.every((part, i) => part === seen[i])
      const moment = `${frame.tick} ${trace.rounds} ${options.otherRun?.frame.tick}`
      // Skip the paint if nothing has changed.
      if (same && moment === seenMoment) return
      seen = inputs
      seenMoment = moment
      input = readMatrix(run, options, geometry)
      fillStyles(input, styles)
      const changed = paintCells()
      const margins = `${input.order} ${input.borders} ${frame.up} ${frame.frozen}`
      if (
        !same ||
        options.otherRun !== null ||
        margins !== seenMargins ||
        followed !== null ||
        (changed && geometry.lens !== null)
      ) {
        seenMargins = margins
        clearCanvas(markContext)
        // After the swap, `painted` holds the current styles.
        paintScene(markContext, matrixOverlayScene(input, painted), palette, viewport.scale)
      }
      isDirty = false
    },
    painted: () => input && { scene: matrixScene(input), palette, size: viewport },
  }
}
