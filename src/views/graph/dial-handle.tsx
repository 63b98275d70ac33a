/** Lays the timeout's handle over the dial's circle. */
import { easeCubicInOut, interpolateNumber, timer } from 'd3'
import { type RefObject, useEffect, useEffectEvent, useState } from 'react'
import { LIMIT } from '../../model/presenters/presenter.ts'
import { distance } from '../../ui/draw/geometry.ts'
import { REDUCED_MOTION } from '../../ui/hooks/use-media.ts'
import { usePainter } from '../../ui/painters.ts'
import { TimeoutHandle } from '../timeout/timeout-handle.tsx'
import { type DrawnLimit, type Timeout, useTimeout } from '../timeout/use-timeout.ts'
import { dialRadius } from './layout/by-age.ts'
import type { GraphRenderer } from './renderer.ts'

const REFIT_MS = 600

/** The dial is drawn to the scale of its timeout. It holds still during a drag, and then eases to the new scale. */
export function useDialTimeout(limit: DrawnLimit | undefined): Timeout {
  const timeout = useTimeout(limit, { refits: true })
  const { axis, value, isDragged, slider } = timeout
  const [held, setHeld] = useState<number | null>(null)
  if (isDragged && held !== axis) setHeld(axis)
  if (!slider && held !== null) setHeld(null)
  const refit = useEffectEvent(() => {
    const axisAt = interpolateNumber(held ?? axis, axis)
    const isInstant = matchMedia(REDUCED_MOTION).matches
    const easing = timer((elapsedMs) => {
      const isOver = isInstant || elapsedMs >= REFIT_MS
      setHeld(isOver ? null : axisAt(easeCubicInOut(elapsedMs / REFIT_MS)))
    })
    return () => easing.stop()
  })
  const isDue = held !== null && !isDragged && axis === value
  useEffect(() => (isDue ? refit() : undefined), [isDue])
  // Outside a drag, the circle waits for the run, and so keeps its place.
  return held === null ? { ...timeout, line: axis } : { ...timeout, axis: held }
}

interface Props {
  readonly timeout: Timeout
  readonly renderer: RefObject<GraphRenderer | null>
}

export function DialHandle({ timeout, renderer }: Props) {
  const [dial, setDial] = useState({ x: 0, y: 0, scale: 0 })
  usePainter(() => {
    // The graph's own painter may come after this one.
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
