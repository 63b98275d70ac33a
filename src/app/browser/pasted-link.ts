/** Links that reach a page that is already open, through the address bar or the clipboard. */
import type { Run } from '../../session/session.ts'
import { isRunFragment, linkKindOf, readFragment, readLink, writeLink } from '../../session/share/link.ts'
import { isSessionEntry, navigate, readRoute } from '../route.ts'

/**
 * Opens pasted links, and calls `reload` when the address has become another run's. A link that cannot be
 * read is reported instead, and the current run stays.
 */
export function openPastedLinks(run: Run, reload: () => void): void {
  addEventListener('hashchange', ({ oldURL }) => {
    // The router opens plans and lessons.
    if (isSessionEntry() || !isRunFragment(location.hash)) return
    if (run.reportError(readFragment(location.hash, run.loadRegistry)).ok) reload()
    else history.replaceState(history.state, '', oldURL)
  })
  addEventListener('paste', ({ target, clipboardData }) => {
    if (target instanceof Element && target.closest('input, textarea, [data-text-input], dialog')) return
    const text = clipboardData?.getData('text/plain') ?? ''
    const kind = linkKindOf(text)
    if (kind === null) return
    const link = run.reportError(readLink(text))
    if (!link.ok) return
    const fragment = writeLink(kind, JSON.stringify(link.value))
    navigate({ ...readRoute({ search: '', hash: fragment }), fragment })
  })
}
