import { type RefObject, useEffect, useState } from 'react'
import type { GraphRenderer } from './picture.ts'
import type { ZoomControl } from './zoom.ts'

export interface GraphZoom {
  /** Null until its code has loaded. */
  readonly control: ZoomControl | null
  readonly isZoomed: boolean
}

/** Lets the picture in `stage` be zoomed and panned. Another number of nodes starts unzoomed. */
export function useZoom(
  stage: RefObject<HTMLElement | null>,
  picture: RefObject<GraphRenderer | null>,
  nodes: number,
): GraphZoom {
  const [control, setControl] = useState<ZoomControl | null>(null)
  const [isZoomed, setZoomed] = useState(false)
  // biome-ignore lint/correctness/useExhaustiveDependencies: another number of nodes has another picture.
  useEffect(() => {
    let attached: ZoomControl | null = null
    let isMounted = true
    import('./zoom.ts').then(
      ({ attachZoom }) => {
        if (!isMounted || !stage.current) return
        attached = attachZoom(
          stage.current,
          () => picture.current?.maxZoom ?? 1,
          (zoom) => {
            picture.current?.zoomTo(zoom)
            setZoomed(zoom.k > 1)
          },
        )
        setControl(attached)
      },
      // The graph works without it.
      () => undefined,
    )
    return () => {
      isMounted = false
      attached?.dispose()
    }
  }, [stage, picture, nodes])
  return { control, isZoomed }
}
