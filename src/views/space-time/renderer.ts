/** Paints the space–time diagram. Lanes and arrows are cached on an offscreen canvas, which each frame copies. */

import { lastValue } from '../../model/last-value.ts'
import { paintScene } from '../../ui/draw/canvas.ts'
import type { PaintedScene } from '../../ui/draw/picture-source.ts'
import type { Scene } from '../../ui/draw/shape.ts'
import { requestPaint } from '../../ui/painters.ts'
import { clearedContext, type Surface } from '../canvas/use-surface.ts'
import { annotations } from './annotations.ts'
import type { Diagram } from './diagram.ts'
import { cursorLayer, staticLayer } from './scene.ts'

interface DiagramRenderer {
  /** Does nothing if nothing has changed. */
  paint(canvas: HTMLCanvasElement, diagram: Diagram, surface: Surface): void
  painted(): PaintedScene | null
}

export function createDiagramRenderer(): DiagramRenderer {
  const background = document.createElement('canvas')
  let cachedBelow = lastValue<Scene>()
  const cachedAbove = lastValue<Scene>()
  const cachedFrame = lastValue<PaintedScene>()
  let painted: PaintedScene | null = null
  background.addEventListener('contextrestored', () => {
    cachedBelow = lastValue()
    requestPaint()
  })
  return {
    paint(canvas, diagram, surface) {
      const { palette, scale } = surface
      const { window, spotlight, position, horizonTick } = diagram
      const below = cachedBelow([surface, ...staticSources(diagram)], () => {
        const scene = staticLayer(diagram)
        paintScene(clearedContext(background, surface), scene, palette, scale)
        return scene
      })
      const lastNote = window.notes.findLast((note) => note.position <= position)
      const above = cachedAbove(
        [
          below,
          spotlight,
          lastNote,
          Math.ceil(position),
          diagram.faults.length,
          diagram.silence?.points,
          diagram.silence?.minMs,
          diagram.silence?.maxMs,
        ],
        () => annotations(diagram),
      )
      painted = cachedFrame([above, position, horizonTick], () => {
        const scene = [...cursorLayer(diagram), ...above]
        const context = clearedContext(canvas, surface)
        context.drawImage(background, 0, 0)
        paintScene(context, scene, palette, scale)
        return { scene: [...below, ...scene], palette, size: surface }
      })
    },
    painted: () => painted,
  }
}

function staticSources({
  layout,
  window,
  marked,
  cone,
  spotlight,
  story,
  axis,
}: Diagram): readonly unknown[] {
  const { fromTick, spanTicks, left, laneHeight, shown, keyLines } = layout
  // The times of a log depend on the chosen time zone.
  const texts = [...shown, ...keyLines, story ? '' : axis().labels.at(-1)?.text].join()
  const bracket = spotlight?.brackets.at(-1)
  return [
    bracket?.node,
    bracket?.fromTick,
    fromTick,
    spanTicks,
    left,
    laneHeight,
    layout.bottom,
    texts,
    window,
    marked,
    cone,
    spotlight?.step,
  ]
}
