/** Restores a URL that mail, chat or a learning platform changed, before anything else reads it. */
import { linkKindOf, undoForwarding } from '../../session/share/link.ts'

/** The query parameters that the page reads. Others may be a host's signature, and must stay as they are. */
const PARAMETERS = [
  'page',
  'lesson',
  'at',
  'without',
  'embed',
  'hide',
  'locale',
  'theme',
  'budget',
  'workers',
]

/** Returns the URL with its query as it was shared. The fragment's reader deals with the rest. */
export function repairUrl(href: string): string {
  // The # itself may be encoded, which makes the fragment a part of the query or the path.
  const unescaped = href.replace(/%(?:25)*23(.*)/, (all, rest) => (linkKindOf(all) ? `#${rest}` : all))
  const url = new URL(linkKindOf(new URL(href).hash) ? href : unescaped)
  const query = new URLSearchParams(
    undoForwarding(url.search.slice(1))
      .replaceAll('?', '&')
      // No value of ours ends in punctuation.
      .replace(/[^\w=&]{1,9}(?=&|$)/g, ''),
  )
  if (PARAMETERS.some((name) => query.get(name) !== url.searchParams.get(name))) url.search = String(query)
  return url.href
}

/** Repairs the page's own URL, without adding a history entry. */
export function repairPageUrl(): void {
  const href = repairUrl(location.href)
  if (href !== location.href) history.replaceState(history.state, '', href)
}
