/** Tracks whether the user is scrolling an element by touch, wheel or momentum. */
export interface UserScroll {
  isOn(): boolean
  end(): void
}

/** Scrolling counts as over after this long without a scroll event. */
const REST_MS = 150

const TOUCHES = ['touchstart', 'touchend', 'touchcancel'] as const

/** Watches an element, and calls `began` whenever the user starts to scroll it. */
export function watchUserScroll(element: HTMLElement, began: () => void): UserScroll {
  let fingers = 0
  let on = false
  let timer: ReturnType<typeof setTimeout> | undefined
  const rest = (): void => {
    clearTimeout(timer)
    timer = setTimeout(() => {
      on = fingers > 0
    }, REST_MS)
  }
  const begin = (): void => {
    on = true
    began()
    rest()
  }
  const touch = (event: TouchEvent): void => {
    fingers = event.touches.length
    if (event.type === 'touchstart') begin()
    else rest()
  }
  element.addEventListener('scroll', rest, { passive: true })
  element.addEventListener('wheel', begin, { passive: true })
  for (const kind of TOUCHES) element.addEventListener(kind, touch, { passive: true })
  return {
    isOn: () => on,
    end() {
      clearTimeout(timer)
      element.removeEventListener('scroll', rest)
      element.removeEventListener('wheel', begin)
      for (const kind of TOUCHES) element.removeEventListener(kind, touch)
    },
  }
}
