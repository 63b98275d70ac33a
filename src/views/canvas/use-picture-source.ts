import { type RefObject, useContext, useEffect, useEffectEvent } from 'react'
import type { PictureSource } from '../../ui/draw/picture-source.ts'
import { useShell } from '../shell.ts'
import { PlacementContext } from './stage-pictures.tsx'

/** Hands a view's picture to the stage while the view has a place there. Without `painted`, it has no picture. */
export function usePictureSource(
  element: RefObject<HTMLElement | null>,
  painted: PictureSource['painted'] | null,
  settled?: PictureSource['settled'],
): void {
  const { pictures } = useShell()
  const placement = useContext(PlacementContext)
  const paintedNow = useEffectEvent(() => painted?.() ?? null)
  const settledNow = useEffectEvent(() => settled?.() ?? painted?.() ?? null)
  const hasPicture = painted !== null
  useEffect(() => {
    if (!placement?.place || !hasPicture || !element.current) return
    const { place } = placement
    pictures.set({
      [place]: { ...placement, element: element.current, painted: paintedNow, settled: settledNow },
    })
    return () => pictures.set({ [place]: null })
  }, [pictures, placement, hasPicture, element])
}
