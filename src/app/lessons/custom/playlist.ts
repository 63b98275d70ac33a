/** The user's own playlist, and the commands that the editor, the menu and the keyboard share. */

import type { LessonJson } from '../../../formats/lesson.ts'
import type { Run } from '../../../session/session.ts'
import { reportUnsaved, sharedStorage, storageChanges } from '../../../session/storage.ts'
import { navigate, PLAYLIST, route, updateRoute } from '../../route.ts'
import { CUSTOM_LESSON, customLessonFragment } from './custom-lesson.ts'
import { createPlaylistStore, PLAYLIST_KEY, type PlaylistStore, playlistToLesson } from './playlist-store.ts'
import { pauseForSnapshot } from './run-snapshot.ts'
import { captureMoment, type Moment } from './stops.ts'

let store: PlaylistStore | null = null

/** Returns the playlist that this browser keeps. All its tabs edit the same one. */
export function ownPlaylist({ registry }: Run): PlaylistStore {
  store ??= openPlaylist(registry)
  return store
}

function openPlaylist(registry: Run['registry']): PlaylistStore {
  const opened = createPlaylistStore(registry, sharedStorage)
  storageChanges.watch(opened.reload)
  opened.watch(() => {
    const { playlist, isStored } = opened.get()
    const toFile = () => ({ name: 'playlist.json', text: JSON.stringify(playlistToLesson(playlist)) })
    reportUnsaved(PLAYLIST_KEY, isStored || playlist.stops.length === 0 ? undefined : toFile)
  })
  return opened
}

/** Pauses the run and records its moment. Returns null, and says why, if a lesson cannot hold this run. */
export function takeMoment(
  run: Run,
  previous: Moment | undefined,
  snapshot = pauseForSnapshot(run),
): Moment | null {
  if (snapshot) return captureMoment(run, previous, snapshot)
  ownPlaylist(run).report({ code: run.simulation ? 'needs-trace' : 'incident-open', values: {} })
  return null
}

/** Presents a lesson, and returns to the editor when the lesson is closed. */
export function presentLesson(run: Run, lesson: LessonJson): void {
  run.viewState.set({ present: true })
  navigate({ lesson: CUSTOM_LESSON, fragment: customLessonFragment(lesson) })
  const unwatch = route.watch(() => {
    const { page, lesson: open } = route.get()
    if (open === CUSTOM_LESSON) return
    unwatch()
    run.viewState.set({ present: false })
    if (page === 'playground' && open === null) updateRoute({ at: PLAYLIST })
  })
}

/** Makes a lesson the user's playlist and opens the editor. Undo brings the earlier playlist back. */
export function editLesson(run: Run, lesson: LessonJson): void {
  const playlist = ownPlaylist(run)
  playlist.open(lesson)
  run.viewState.set({ present: false })
  navigate({ at: PLAYLIST })
}
