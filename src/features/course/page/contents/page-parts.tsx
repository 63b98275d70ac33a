/** What the course's pages share: their addresses, the table of contents, and printing. */
import './course.css'
import { type ReactNode, useEffect } from 'react'
import { usePage } from '../../../../app/page.ts'
import type { Route } from '../../../../app/route.ts'
import { RouteLink } from '../../../../app/route-link.tsx'
import { offerFocus } from '../../../../ui/focus.ts'
import { Icon } from '../../../../ui/icon.tsx'
import { useMessages } from '../../../../ui/messages.ts'
import { scrollToElement } from '../../../../ui/scroll.ts'
import { CHAPTERS, type Chapter } from '../../registry.ts'

/** Returns the route to a page of the course, or to a place in it: `teach-clock` is in the page `teach`. */
export function courseRoute(at: string): Partial<Route> {
  return { page: 'lessons', at }
}

/** Returns the attributes of the element to which `at` leads. */
export function place(at: string): { readonly id: string; readonly tabIndex: number } {
  return { id: `course-${at}`, tabIndex: -1 }
}

/** Scrolls to the place that the address names and focuses it, once the content is there. */
export function useScrollToPlace(isReady = true): void {
  const page = usePage()
  useEffect(() => {
    const { at } = page.route.get()
    if (isReady && at !== null) scrollToPlace(at)
  }, [page, isReady])
}

function scrollToPlace(at: string): void {
  const target = document.getElementById(place(at).id)
  scrollToElement(target)
  offerFocus(target)
}

interface ContentsProps {
  /** What precedes a chapter's name in `at`. */
  readonly prefix: string
  /** Returns a short remark on a chapter. */
  remark?(chapter: Chapter): ReactNode
}

/** Links to the chapters. */
export function Contents({ prefix, remark }: ContentsProps) {
  const { course } = useMessages()
  return (
    <nav className="course-contents" aria-label={course.contents}>
      <ol>
        {CHAPTERS.map((chapter, i) => (
          // A link to the current address does not navigate, but the reader may have scrolled away.
          <li key={chapter.name} onClickCapture={() => scrollToPlace(prefix + chapter.name)}>
            <RouteLink to={courseRoute(prefix + chapter.name)} className="course-entry">
              <b>{i + 1}</b>
              <span>{course.chapters[chapter.name]}</span>
              {remark && <small>{remark(chapter)}</small>}
            </RouteLink>
          </li>
        ))}
      </ol>
    </nav>
  )
}

export function PrintButton({ children }: { readonly children: string }) {
  return (
    <button type="button" className="course-print" onClick={() => window.print()}>
      {children}
    </button>
  )
}

export function DoneMark() {
  const { lessons } = useMessages()
  return (
    <span className="course-done">
      <Icon name="check" />
      {lessons.done}
    </span>
  )
}
