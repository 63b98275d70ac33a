import { easeCubicInOut, interpolateNumber, timer } from 'd3'
import { useEffect, useState } from 'react'
import { REDUCED_MOTION } from '../../ui/hooks/use-media.ts'

const REFIT_MS = 500

/** Returns `value`. When a hold ends, it eases there from the last value of the hold. */
export function useEased(value: number, isHeld: boolean): number {
  const [easing, setEasing] = useState<{ readonly from: number; readonly share: number } | null>(null)
  if (isHeld && (easing?.from !== value || easing.share > 0)) setEasing({ from: value, share: 0 })
  const from = isHeld ? undefined : easing?.from
  useEffect(() => {
    if (from === undefined) return
    const isInstant = matchMedia(REDUCED_MOTION).matches
    const frames = timer((elapsedMs) => {
      const isOver = isInstant || elapsedMs >= REFIT_MS
      setEasing(isOver ? null : { from, share: easeCubicInOut(elapsedMs / REFIT_MS) })
    })
    return () => frames.stop()
  }, [from])
  return easing ? interpolateNumber(easing.from, value)(easing.share) : value
}
