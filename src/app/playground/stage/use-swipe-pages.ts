/** Lets the user swipe between views on a narrow screen. */
import { type RefObject, useEffect, useRef, useState } from 'react'
import { REDUCED_MOTION } from '../../../ui/use-media.ts'

interface SwipePages {
  /** The pages that are at least partly visible during a swipe. */
  readonly seen: ReadonlySet<string>
}

const NONE: ReadonlySet<string> = new Set()

/**
 * Keeps a row of swipeable pages in step with the selected view, in both directions. The pages are the
 * children of `row`, in the order of `names`.
 */
export function useSwipePages(
  row: RefObject<HTMLElement | null>,
  active: boolean,
  names: readonly string[],
  view: string,
  show: (view: string) => void,
): SwipePages {
  const [seen, setSeen] = useState(NONE)
  const current = useRef(view)
  current.current = view
  /** The target of a programmatic scroll. Pages passed on the way are ignored. */
  const goal = useRef<number | null>(null)

  useEffect(() => {
    const box = row.current
    if (!active || !box) return
    const align = (): void => turnTo(box, names.indexOf(current.current), 'instant')
    const scroll = watchUserScroll(box, () => {
      goal.current = null
    })
    const scrolled = (): void => {
      const page = nearestPage(box)
      if (goal.current === page) goal.current = null
      if (goal.current !== null) return
      const name = names[page]
      if (name === undefined || name === current.current) return
      // A scroll that the user did not make, such as to a focused element, does not change the page.
      if (scroll.isOn()) show(name)
      else align()
    }
    const sizes = new ResizeObserver(align)
    const visibility = new IntersectionObserver(
      (entries) => setSeen((before) => withEntries(before, entries, names, box)),
      // Without the margin, the next page would count as visible because it touches the edge.
      { root: box, rootMargin: '0px -2px' },
    )
    for (const page of box.children) visibility.observe(page)
    sizes.observe(box)
    align()
    box.addEventListener('scroll', scrolled, { passive: true })
    return () => {
      visibility.disconnect()
      sizes.disconnect()
      box.removeEventListener('scroll', scrolled)
      scroll.end()
      setSeen(NONE)
    }
  }, [row, active, names, show])

  useEffect(() => {
    const box = row.current
    const page = names.indexOf(view)
    // A swipe is already heading there.
    if (!active || !box || nearestPage(box) === page) return
    goal.current = page
    turnTo(box, page, matchMedia(REDUCED_MOTION).matches ? 'instant' : 'smooth')
  }, [row, active, names, view])

  return { seen }
}

function nearestPage(box: HTMLElement): number {
  return Math.round(box.scrollLeft / Math.max(1, box.clientWidth))
}

function turnTo(box: HTMLElement, page: number, behavior: ScrollBehavior): void {
  box.scrollTo({ left: page * box.clientWidth, behavior })
}

function withEntries(
  before: ReadonlySet<string>,
  entries: readonly IntersectionObserverEntry[],
  names: readonly string[],
  box: HTMLElement,
): ReadonlySet<string> {
  const after = new Set(before)
  const pages = [...box.children]
  for (const { target, isIntersecting } of entries) {
    const name = names[pages.indexOf(target)] as string
    if (isIntersecting) after.add(name)
    else after.delete(name)
  }
  return after
}

/** Tracks whether the user is scrolling an element by touch, wheel or momentum. */
interface UserScroll {
  isOn(): boolean
  end(): void
}

/** Scrolling counts as over after this long without a scroll event. */
const REST_MS = 150

const TOUCHES = ['touchstart', 'touchend', 'touchcancel'] as const

/** Watches an element, and calls `began` whenever the user starts to scroll it. */
function watchUserScroll(element: HTMLElement, began: () => void): UserScroll {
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
