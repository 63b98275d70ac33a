import { type RefObject, useCallback, useEffect, useRef } from 'react'
import { contains } from '../../draw/box.ts'
import { pixelRatio } from '../../draw/density.ts'
import { registerPictureSource } from '../../draw/picture-source.ts'
import type { Size } from '../../draw/size.ts'
import { useCanvasHost } from '../../draw/use-stage.ts'
import type { Run } from '../../run/run.ts'
import { REDUCED_MOTION, useMedia } from '../../ui/use-media.ts'
import { usePainter, useVisible } from '../../ui/visible.ts'
import { createGraphRenderer, type GraphRenderer, type RendererContext } from './picture.ts'

/**
 * Keeps a picture in `stage` while the view is on the page: paints it once a frame, follows the stage's size, and moves
 * the nodes' buttons to where the nodes are.
 */
export function useGraphRenderer(
  run: Run,
  nodes: number,
  stage: RefObject<HTMLDivElement | null>,
  words: RefObject<RendererContext>,
): RefObject<GraphRenderer | null> {
  const picture = useRef<GraphRenderer | null>(null)
  const visible = useVisible()
  const glides = !useMedia(REDUCED_MOTION)
  // biome-ignore lint/correctness/useExhaustiveDependencies: another number of nodes needs another layout.
  useEffect(() => {
    const box = stage.current
    const canvas = box?.querySelector('canvas')
    const [texts, front] = box?.querySelector('.graph-text')?.children ?? []
    if (!box || !canvas || !texts || !front) return
    picture.current = createGraphRenderer(run, { canvas, texts, front }, sizeOf(box), words.current)
    picture.current.resize(sizeOf(box), pixelRatio())
    return () => {
      picture.current = null
    }
  }, [run, nodes, stage, words])
  useCanvasHost(stage, picture)
  useEffect(
    () =>
      visible ? registerPictureSource({ painted: () => picture.current?.painted() ?? null }) : undefined,
    [visible],
  )
  const paint = useCallback(() => {
    if (stage.current && picture.current?.paint(words.current, glides))
      moveButtons(stage.current, picture.current)
  }, [stage, words, glides])
  usePainter(paint)
  return picture
}

function sizeOf({ clientWidth, clientHeight }: HTMLElement): Size {
  return { width: Math.max(clientWidth, 1), height: Math.max(clientHeight, 1) }
}

function moveButtons(stage: HTMLElement, { input, cover }: GraphRenderer): void {
  const { places, radius, open, level } = input
  const reach = Math.max(radius * 1.6, 12)
  stage.dataset.level = level
  stage.querySelectorAll<HTMLElement>('.graph-node').forEach((button, node) => {
    const place = places[node]
    if (!place) return
    button.style.width = `${2 * reach}px`
    button.style.height = `${2 * reach}px`
    button.style.transform = `translate(${place.x - reach}px, ${place.y - reach}px)`
    // A table that opened on hover lets the mouse through to the nodes below it.
    const isCovered = cover !== null && open?.isSelected !== false && contains(cover, place)
    button.classList.toggle('covered', isCovered && node !== open?.node)
  })
}
