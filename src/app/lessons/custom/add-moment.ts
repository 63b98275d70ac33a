/** The command that adds a stop. Its key works before the playlist's code has loaded. */
import type { Run } from '../../../session/session.ts'
import { PLAYLIST, route, updateRoute } from '../../route.ts'
import type * as Playlist from './playlist.ts'
import { pauseForSnapshot } from './run-snapshot.ts'

/** Separate imports can resolve in any order, so early stops all wait for the same one. */
let pendingImport: Promise<typeof Playlist> | null = null

/** Opens the editor and adds the moment at the cursor as the last stop. */
export async function addMoment(run: Run): Promise<void> {
  // The editor needs the panel, which a lesson takes and a link can hide.
  if (route.get().lesson !== null || run.viewState.get().hide.includes('panel')) return
  run.viewState.set({ present: false })
  updateRoute({ at: PLAYLIST })
  const snapshot = pauseForSnapshot(run)
  pendingImport ??= import('./playlist.ts').finally(() => {
    pendingImport = null
  })
  const { ownPlaylist, takeMoment } = await pendingImport
  const playlist = ownPlaylist(run)
  const moment = takeMoment(run, playlist.get().playlist.stops.at(-1), snapshot)
  if (moment) playlist.add(moment)
}
