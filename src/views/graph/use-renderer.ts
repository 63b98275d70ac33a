/** Creates the graph's renderer, paints it on each frame, and positions each node's button over its node. */
import { type RefObject, useEffect, useRef } from 'react'
import { peek, type SessionHandle } from '../../session/session.ts'
import { REDUCED_MOTION, useMedia } from '../../ui/hooks/use-media.ts'
import { requestPaint, usePainter } from '../../ui/painters.ts'
import { pixelRatio, useCanvasHost } from '../canvas/use-canvas-host.ts'
import { usePictureSource } from '../canvas/use-picture-source.ts'
import { OUTLINE_REACH } from './layout/list-placement.ts'
import { watchPlotArea } from './plot-area.ts'
import { createGraphRenderer, type GraphRenderer, type PageContext } from './renderer.ts'
import { radiusOf, type SceneInput } from './scene-input.ts'

/**
 * The most node buttons that follow moving nodes. Moving more would slow the animation, so they are
 * updated only once the graph is at rest.
 */
const MAX_MOVING_BUTTONS = 32

export function useRenderer(
  run: SessionHandle,
  stage: RefObject<HTMLElement | null>,
  page: PageContext,
): RefObject<GraphRenderer | null> {
  const renderer = useRef<GraphRenderer | null>(null)
  const context = useRef(page)
  context.current = page
  const isAnimated = !useMedia(REDUCED_MOTION)

  useEffect(() => {
    const box = stage.current
    const [messageCanvas, canvas] = box?.querySelectorAll('canvas') ?? []
    const texts = box?.querySelector<SVGElement>('.graph-text')
    const plotArea = box?.querySelector<HTMLElement>('.graph-room')
    if (!box || !canvas || !messageCanvas || !texts || !plotArea) return
    const created = createGraphRenderer(peek(run), { canvas, messageCanvas, texts, plotArea })
    created.resize({ width: box.clientWidth || 1, height: box.clientHeight || 1 }, pixelRatio())
    renderer.current = created
    // Reset the layout after opening a link, so that the picture does not depend on earlier frames.
    void run.opened.then(created.resetLayout)
    const stopWatching = watchPlotArea(plotArea, created.remeasure)
    return () => {
      stopWatching()
      renderer.current = null
    }
  }, [run, stage])
  useCanvasHost(stage, renderer)

  usePictureSource(
    stage,
    () => renderer.current?.painted() ?? null,
    () => renderer.current?.settled() ?? null,
  )

  const placed = useRef<unknown>(null)
  usePainter(() => {
    const [box, current] = [stage.current, renderer.current]
    // Request another frame after each one that painted, until nothing changes any more.
    if (current?.paint(context.current, isAnimated)) requestPaint()
    const input = current?.input
    if (!box || !input) return
    if (box.dataset.level !== input.level) box.dataset.level = input.level
    box.toggleAttribute('data-animating', !current.isAtRest)
    if (input.positions === placed.current) return
    const buttons = box.getElementsByClassName('graph-node') as HTMLCollectionOf<HTMLElement>
    // While the buttons are out of place, CSS disables their pointer events and nodes are found by hit
    // testing.
    const lags =
      buttons.length > MAX_MOVING_BUTTONS && !(input.cluster.motion === 'still' && current.isAtRest)
    box.toggleAttribute('data-moving', lags)
    if (lags) return
    // During playback, move only a hovered or focused button on every frame, because its outline is visible.
    // The others move when React renders the view.
    if (input.cluster.motion === 'playing' && !current.isAtRest) {
      for (const button of buttons) if (button.matches(':hover, :focus-visible')) placeButton(button, input)
      return
    }
    placed.current = input.positions
    for (const button of buttons) placeButton(button, input)
  })
  return renderer
}

const MIN_BUTTON_REACH = 6

export function placeButton(button: HTMLElement, input: SceneInput): void {
  const node = Number(button.dataset.node)
  const position = input.positions[node]
  if (!position) return
  const reach = Math.max((input.sizes?.reach ?? OUTLINE_REACH) * radiusOf(input, node), MIN_BUTTON_REACH)
  button.style.width = `${2 * reach}px`
  button.style.height = `${2 * reach}px`
  button.style.setProperty('--spacing', `${Math.floor(input.spacing)}px`)
  button.style.transform = `translate(${position.x - reach}px, ${position.y - reach}px)`
}
