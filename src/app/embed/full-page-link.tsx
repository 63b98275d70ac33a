/** Moodle adds `embed=1` to the address of an uploaded file. Without this link, its readers could not reach the lessons. */
import { useStore } from '../../ui/hooks/use-store.ts'
import { useMessages } from '../../ui/messages.ts'
import { usePage } from '../page.ts'
import { routeUrl } from '../route.ts'

export function FullPageLink() {
  const { fullPage } = useMessages().embed
  const isShown = useStore(usePage().layout, ({ linksToFullPage }) => linksToFullPage)
  if (!isShown) return null
  const url = routeUrl({})
  url.searchParams.delete('embed')
  url.searchParams.delete('hide')
  // A new tab leaves the reader's run, and the host's connection, as they are.
  return (
    <a className="full-page-link" href={url.href} target="_blank" rel="noopener" data-over-stage>
      {fullPage}
    </a>
  )
}
