/** Links that reach a page that is already open, through the address bar or the clipboard. */

import { isRunFragment, linkKindOf, readFragment, readLink, writeLink } from '../../session/share/link.ts'
import type { Page } from '../page.ts'
import { readRoute, showsOwnRun } from '../route.ts'

/**
 * Opens links beside the current run, which stays as a branch. A link that cannot be read is reported instead.
 * A frame calls `reload` when its address changes, because its host waits for it to load and to say that it is ready.
 */
export function openPastedLinks({ run, route }: Page, reload: () => void): void {
  const openAddress = (formerUrl: string): void => {
    const fragment = location.hash
    // The router opens plans and lessons.
    if (route.isSessionEntry() || !isRunFragment(fragment)) return
    const link = run.reportError(readFragment(fragment, run.loadRegistry))
    if (!link.ok) history.replaceState(history.state, '', formerUrl)
    else if (parent !== window) reload()
    else {
      route.adoptEntry()
      if (showsOwnRun(route.get())) void run.openLink(link.value)
      else route.navigate({ fragment }, { replace: true })
    }
  }
  addEventListener('hashchange', ({ oldURL }) => openAddress(oldURL))
  // The address may have changed while this module was loading.
  if (route.get().navigations > 0) openAddress(location.href)
  addEventListener('paste', ({ target, clipboardData }) => {
    if (target instanceof Element && target.closest('input, textarea, [data-text-input], dialog')) return
    const text = clipboardData?.getData('text/plain') ?? ''
    const kind = linkKindOf(text)
    if (kind === null) return
    const link = run.reportError(readLink(text))
    if (!link.ok) return
    const fragment = writeLink(kind, JSON.stringify(link.value))
    route.navigate({ ...readRoute({ search: '', hash: fragment }), fragment })
  })
}
