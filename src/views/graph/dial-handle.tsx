/** The drag handle on the dial's timeout circle. */
import { type RefObject, useState } from 'react'
import { LIMIT } from '../../model/presenters/presenter.ts'
import { distance } from '../../ui/draw/geometry.ts'
import { usePainter } from '../../ui/painters.ts'
import { TimeoutHandle } from '../timeout/timeout-handle.tsx'
import { useEased } from '../timeout/use-eased.ts'
import { type DrawnLimit, type Timeout, useTimeout } from '../timeout/use-timeout.ts'
import { dialRadius } from './layout/by-age.ts'
import type { GraphRenderer } from './renderer.ts'

interface DialTimeout extends Timeout {
  /** The timeout value that the dial's scale is based on. */
  readonly axis: number
}

/**
 * Returns the timeout and the dial's scale, which is based on that timeout. The scale is frozen from the
 * start of a drag until the pointer leaves, and then eases to the new value.
 */
export function useDialTimeout(limit: DrawnLimit | undefined): DialTimeout {
  const timeout = useTimeout(limit)
  const isHeld = timeout.placement !== null
  const inRun = limit?.value ?? 0
  const [scale, setScale] = useState(inRun)
  if (!isHeld && scale !== inRun) setScale(inRun)
  const axis = useEased(scale, isHeld)
  // Outside a drag, draw the circle at the run's timeout and not the slider's, so that it does not move
  // before the run is recomputed.
  return { ...timeout, isHeld, axis, line: isHeld ? timeout.line : inRun }
}

interface Props {
  readonly timeout: DialTimeout
  readonly renderer: RefObject<GraphRenderer | null>
}

export function DialHandle({ timeout, renderer }: Props) {
  const [dial, setDial] = useState({ x: 0, y: 0, scale: 0 })
  usePainter(() => {
    // Wait for a microtask, because the graph's painter may run after this one in the same frame.
    queueMicrotask(() => {
      const input = renderer.current?.input
      if (input?.layoutName !== 'age') return
      const { offset, scale } = input.projection
      if (offset.x !== dial.x || offset.y !== dial.y || scale.x !== dial.scale)
        setDial({ ...offset, scale: scale.x })
    })
  })
  const { x, y, scale } = dial
  if (scale === 0) return null
  const r = scale * dialRadius((LIMIT * timeout.line) / timeout.axis)
  return (
    <TimeoutHandle
      timeout={timeout}
      direction="vertical"
      path={`M${x},${y - r}a${r},${r} 0 0 0 0,${2 * r}a${r},${r} 0 0 0 0,${-2 * r}`}
      knob={{ x, y: y - r }}
      valueAt={(point) => (timeout.axis * dialRadius.invert(distance(point, dial) / scale)) / LIMIT}
    />
  )
}
