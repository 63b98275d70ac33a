/** Adds a stop to the playlist. The moment is noted at once, because the playlist's code may still have to load. */

import type { Page } from '../../../../app/page.ts'
import { PLAYLIST } from '../../../../app/route.ts'
import { loadWithRetry } from '../../../../session/downloads.ts'
import { takeSnapshot } from './snapshot.ts'

const loadPlaylist = () => loadWithRetry(() => import('./playlist.ts'))

/** Two imports of one module may resolve in either order. Sharing one keeps the stops in the order of the presses. */
let loading: ReturnType<typeof loadPlaylist> | undefined

/** Opens the editor and adds the moment at the cursor as the last stop. */
export function addMoment(page: Page): void {
  const { run, route } = page
  // The editor needs the panel, which a lesson takes and a link can hide.
  if (route.get().lesson !== null || run.viewState.get().hide.includes('panel')) return
  run.viewState.set({ present: false })
  route.update({ at: PLAYLIST })
  const snapshot = takeSnapshot(page)
  loading ??= loadPlaylist()
  void loading.then(({ ownPlaylist, takeMoment }) => {
    const playlist = ownPlaylist(page)
    const moment = takeMoment(page, playlist.get().playlist.stops.at(-1), snapshot)
    if (moment) playlist.add(moment)
  })
}
