import { type RefObject, useEffect, useRef, useState } from 'react'
import { REDUCED_MOTION } from '../../ui/use-media.ts'
import { watchUserScroll } from './user-scroll.ts'

export interface SwipePages {
  /** The pages that are at least partly visible during a swipe. */
  readonly seen: ReadonlySet<string>
}

const NONE: ReadonlySet<string> = new Set()

/**
 * Keeps a row of swipeable pages in step with the selected view, in both directions. The pages are the children of
 * `row`, in the order of `names`.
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
    const looks = new IntersectionObserver(
      (entries) => setSeen((before) => withEntries(before, entries, names, box)),
      { root: box },
    )
    for (const page of box.children) looks.observe(page)
    sizes.observe(box)
    align()
    box.addEventListener('scroll', scrolled, { passive: true })
    return () => {
      looks.disconnect()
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
