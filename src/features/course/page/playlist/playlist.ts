/** The user's own playlist, and its commands. */

import type { Page } from '../../../../app/page.ts'
import { PLAYLIST } from '../../../../app/route.ts'
import { peek } from '../../../../session/session.ts'
import { reportUnsaved, sharedStorage, storageChanges } from '../../../../session/storage/storage.ts'
import type { LessonJson } from '../../lesson-file.ts'
import { CUSTOM_LESSON, customLessonFragment } from './custom-lesson.ts'
import { createPlaylistStore, PLAYLIST_KEY, type PlaylistStore } from './playlist-store.ts'
import { takeSnapshot } from './snapshot.ts'
import { captureMoment, type Moment } from './stops.ts'
import { isEmpty, storedPlaylistOf } from './stored-playlist.ts'

/** Returns the playlist that this browser keeps. All its tabs edit the same one. */
export function ownPlaylist(page: Page): PlaylistStore {
  return page.feature(openPlaylist)
}

function openPlaylist({ run }: Page): PlaylistStore {
  const opened = createPlaylistStore(run.registry, sharedStorage)
  storageChanges.watch(opened.reload)
  opened.watch(() => {
    const { playlist, isStored } = opened.get()
    const toFile = () => ({ name: 'playlist.json', text: JSON.stringify(storedPlaylistOf(playlist)) })
    reportUnsaved(PLAYLIST_KEY, isStored || isEmpty(playlist) ? undefined : toFile)
  })
  return opened
}

/** Pauses the run and records its moment. Returns null, and says why, if a lesson cannot hold this run. */
export function takeMoment(
  page: Page,
  previous: Moment | undefined,
  snapshot = takeSnapshot(page),
): Moment | null {
  if (snapshot.ok) return captureMoment(peek(page.run), previous, snapshot.value)
  ownPlaylist(page).report(snapshot.error)
  return null
}

/** Presents a lesson, and returns to the editor when the lesson is closed. */
export function presentLesson({ run, route }: Page, lesson: LessonJson): void {
  run.viewState.set({ present: true })
  route.navigate({ lesson: CUSTOM_LESSON, fragment: customLessonFragment(lesson) })
  const unwatch = route.watch(() => {
    const { page, lesson: open } = route.get()
    if (open === CUSTOM_LESSON) return
    unwatch()
    run.viewState.set({ present: false })
    if (page === 'playground' && open === null) route.update({ at: PLAYLIST })
  })
}

/** Makes a lesson the user's playlist and opens the editor. Undo brings the earlier playlist back. */
export function editLesson(page: Page, lesson: LessonJson): void {
  const { run, route } = page
  const playlist = ownPlaylist(page)
  playlist.open(lesson)
  run.viewState.set({ present: false })
  route.navigate({ at: PLAYLIST })
}
