/** Paints the space–time diagram. Lanes and arrows are cached on an offscreen canvas, which each frame copies. */
import { paintScene } from '../../ui/draw/canvas.ts'
import type { PaintedScene } from '../../ui/draw/picture-source.ts'
import type { Scene } from '../../ui/draw/shape.ts'
import { clearedContext, type Surface } from '../../ui/draw/use-surface.ts'
import { requestPaint } from '../../ui/painters.ts'
import { areSame } from '../graph/stage.ts'
import { type Diagram, dynamicLayer, staticLayer } from './scene.ts'

interface DiagramRenderer {
  /** Does nothing if nothing has changed. */
  paint(canvas: HTMLCanvasElement, diagram: Diagram, surface: Surface): void
  painted(): PaintedScene | null
}

export function createDiagramRenderer(): DiagramRenderer {
  const background = document.createElement('canvas')
  let last: { diagram: Diagram; surface: Surface; below: Scene; above: Scene } | null = null
  background.addEventListener('contextrestored', () => {
    last = null
    requestPaint()
  })
  return {
    paint(canvas, diagram, surface) {
      const { palette, scale } = surface
      const kept =
        last?.surface === surface && areSame(staticSources(last.diagram), staticSources(diagram))
          ? last
          : null
      if (kept && areSame(dynamicSources(kept.diagram), dynamicSources(diagram))) return
      const context = clearedContext(canvas, surface)
      last = { diagram, surface, below: kept?.below ?? staticLayer(diagram), above: dynamicLayer(diagram) }
      if (!kept) paintScene(clearedContext(background, surface), last.below, palette, scale)
      context.drawImage(background, 0, 0)
      paintScene(context, last.above, palette, scale)
    },
    painted: () =>
      last && { scene: [...last.below, ...last.above], palette: last.surface.palette, size: last.surface },
  }
}

function staticSources({ layout, window, marked, cone }: Diagram): readonly unknown[] {
  const { fromTick, spanTicks, left, scroll, laneHeight, order } = layout
  return [fromTick, spanTicks, left, scroll, laneHeight, order.length, window, marked, cone]
}

function dynamicSources({ cursorTick, horizonTick, axis }: Diagram): readonly unknown[] {
  return [cursorTick, horizonTick, axis.labels.at(-1)?.text]
}
