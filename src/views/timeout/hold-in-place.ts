import { REDUCED_MOTION } from '../../ui/hooks/use-media.ts'

const SETTLE_MS = 250
/** A smaller shift stays within the margins. */
const COVERS_PX = 8

/**
 * Keeps an element where it is on the screen, whatever appears above it, such as the figures of a new run. Returns a
 * function that lets it slide to its proper place.
 */
export function holdInPlace(element: Element | null | undefined): () => void {
  if (!(element instanceof HTMLElement)) return () => {}
  const { top } = element.getBoundingClientRect()
  let shiftPx = 0
  const keep = (): void => {
    shiftPx += top - element.getBoundingClientRect().top
    element.style.translate = `0 ${shiftPx}px`
    element.toggleAttribute('data-covers', shiftPx < -COVERS_PX)
    frame = requestAnimationFrame(keep)
  }
  let frame = requestAnimationFrame(keep)
  return () => {
    cancelAnimationFrame(frame)
    element.style.translate = ''
    element.removeAttribute('data-covers')
    if (matchMedia(REDUCED_MOTION).matches) return
    element.animate({ translate: [`0 ${shiftPx}px`, '0'] }, { duration: SETTLE_MS, easing: 'ease' })
  }
}
