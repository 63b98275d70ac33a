/** Keeps a swipe that scrolls the page from moving a slider. */

/** How far a finger has to move before its direction is clear. */
const SLOP_PX = 8

interface HeldSlider {
  readonly slider: HTMLInputElement
  readonly value: string
  readonly start: Touch
  isScrolling: boolean
  /** The value under the finger. */
  touchedValue?: number
}

/**
 * Chromium moves a slider to a finger as soon as it lands, even if it then scrolls the page. This holds every slider
 * still until the finger moves sideways, or lifts after a tap.
 */
export function ignoreSwipesOverSliders(): void {
  let held: HeldSlider | null = null

  const hold = ({ target, changedTouches }: TouchEvent): void => {
    const start = changedTouches[0]
    if (start && target instanceof HTMLInputElement && target.type === 'range')
      held = { slider: target, value: target.value, start, isScrolling: false }
  }
  const release = (): void => {
    held = null
  }
  const findDirection = ({ changedTouches }: TouchEvent): void => {
    const touch = changedTouches[0]
    if (!touch || !held || held.isScrolling) return
    const dx = Math.abs(touch.clientX - held.start.clientX)
    const dy = Math.abs(touch.clientY - held.start.clientY)
    if (Math.max(dx, dy) < SLOP_PX) return
    if (dx > dy) release()
    else held.isScrolling = true
  }
  const revert = (event: Event): void => {
    if (held?.slider !== event.target) return
    event.stopPropagation()
    held.touchedValue = held.slider.valueAsNumber
    held.slider.value = held.value
  }
  const applyTap = (): void => {
    if (!held) return
    const { slider, touchedValue, isScrolling } = held
    release()
    if (isScrolling || touchedValue === undefined) return
    // React would take a write to `value` for its own, and report no change.
    slider.valueAsNumber = touchedValue
    for (const type of ['input', 'change']) slider.dispatchEvent(new Event(type, { bubbles: true }))
  }

  const options = { capture: true, passive: true }
  addEventListener('touchstart', hold, options)
  addEventListener('touchmove', findDirection, options)
  addEventListener('touchend', applyTap, options)
  addEventListener('touchcancel', release, options)
  addEventListener('input', revert, options)
}
