/** A link to a page, a lesson or an experiment. */
import type { ComponentProps } from 'react'
import { usePage } from './page.ts'
import { type Route, routeUrl } from './route.ts'

interface Props extends ComponentProps<'a'> {
  readonly to: Partial<Route>
}

/** Navigates without reloading. A click with a modifier key is left to the browser, which opens a new tab. */
export function RouteLink({ to, ...attributes }: Props) {
  const page = usePage()
  return (
    <a
      {...attributes}
      href={routeUrl(to).href}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return
        event.preventDefault()
        page.route.navigate(to)
      }}
    />
  )
}
