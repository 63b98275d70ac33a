/** The parts that the Lessons and Experiments pages share: their frame, their cards and the document's title. */
import './content-page.css'
import { type ComponentProps, type ReactNode, useEffect, useRef } from 'react'
import { offerFocus } from '../ui/focus.ts'
import { useMessages } from '../ui/messages.ts'
import { usePage } from './page.ts'
import type { PAGES, Route } from './route.ts'
import { RouteLink } from './route-link.tsx'

/** Puts a name in the document's title while the component is mounted. */
export function useDocumentTitle(name: string): void {
  const { title } = useMessages()
  useEffect(() => {
    document.title = `${name} · ${title}`
    return () => {
      document.title = title
    }
  }, [name, title])
}

interface Props {
  readonly heading: string
  /** The list that this page belongs to. */
  readonly parent?: (typeof PAGES)[number]
  readonly children: ReactNode
}

/** A scrolling page of text. After a navigation the focus moves to its heading, so that it is announced. */
export function ContentPage({ heading, parent, children }: Props) {
  const page = usePage()
  const { pages } = useMessages()
  const start = useRef<HTMLHeadingElement>(null)
  useDocumentTitle(heading)
  useEffect(() => {
    if (page.route.get().navigations > 0) offerFocus(start.current)
  }, [page])
  return (
    <div className="content">
      <p className="content-back">
        <RouteLink to={{}} className="without-header">{`‹ ${pages.playground}`}</RouteLink>
        {parent && <RouteLink to={{ page: parent }}>{`‹ ${pages[parent]}`}</RouteLink>}
      </p>
      <h2 ref={start} tabIndex={-1}>
        {heading}
      </h2>
      {children}
    </div>
  )
}

interface CardProps extends ComponentProps<'li'> {
  readonly to: Partial<Route>
  readonly title: string | undefined
  readonly about: string | undefined
  /** A short remark, such as the duration. */
  readonly remark?: ReactNode
  readonly picture?: ReactNode
}

/** An item of a list with the class `cards`. Its children go below the link. */
export function LinkCard({ to, title, about, remark, picture, children, ...attributes }: CardProps) {
  return (
    <li {...attributes}>
      <RouteLink to={to}>
        {picture}
        <strong>{title}</strong>
        <span>{about}</span>
        {remark && <small>{remark}</small>}
      </RouteLink>
      {children}
    </li>
  )
}
