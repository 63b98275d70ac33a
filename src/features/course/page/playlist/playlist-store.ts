/** A playlist that is being edited, with its undo history and its copy in the browser's storage. */

import { createStore, type Watched } from '../../../../session/store.ts'
import type { InputError } from '../../../../sim/core/result.ts'
import type { Registry } from '../../../../sim/core/scenario.ts'
import type { LessonJson, QuestionJson } from '../../lesson-file.ts'
import type { Stop } from './stops.ts'
import {
  isEmpty,
  lessonToDraft,
  type PlaylistDraft,
  readStoredPlaylist,
  writeStoredPlaylist,
} from './stored-playlist.ts'

interface Playlist extends PlaylistDraft {
  /** Edits keep it. A playlist that replaces another has a new one. */
  readonly id: number
  readonly stops: readonly Stop[]
}

interface PlaylistState {
  readonly playlist: Playlist
  readonly past: readonly Playlist[]
  readonly future: readonly Playlist[]
  /** Why the last change was refused, or why the stored playlist could not be read or may now run differently. */
  readonly error: InputError | null
  /** False if the browser refused to store it. */
  readonly isStored: boolean
  /** The stop that was just added, until its caption has taken the focus. */
  readonly added: number | null
}

export interface PlaylistStore extends Watched<PlaylistState> {
  add(stop: QuestionJson): void
  /** Successive edits of the same fields of a stop are one undo step, as typing is. */
  edit(id: number, change: Partial<QuestionJson>): void
  move(id: number, by: 1 | -1): void
  remove(id: number): void
  rename(title: string): void
  /** Replaces the playlist with a lesson, or with an empty one. It can be undone, also after a reload. */
  open(lesson: LessonJson | null): void
  undo(): void
  redo(): void
  /** Adopts what another tab has stored, if anything. */
  reload(): void
  /** Shows an error, or clears it with null. */
  report(error: InputError | null): void
  clearAdded(): void
}

export const PLAYLIST_KEY = 'gossip-playground-playlist'
/** The links of the playlists that were replaced, one per line, oldest first. */
export const REPLACED_KEY = 'gossip-playground-replaced-playlists'
const MAX_REPLACED = 20
export const MAX_UNDO_STEPS = 200
const OTHER_TAB = 'other tab'

/**
 * Creates the store. Every change is read back from its stored form, so that the playlist can always be reopened,
 * and shared once its questions are finished. `storage` may throw.
 */
export function createPlaylistStore(
  registry: Registry,
  storage: () => Pick<Storage, 'getItem' | 'setItem'>,
): PlaylistStore {
  let lastId = 0
  /** What the last change edited. */
  let lastEdit: string | null = null
  /** What this tab last read from the storage or wrote to it. */
  let known = { id: 0, fragment: '' }
  const store = createStore<PlaylistState>({
    playlist: { id: 0, title: '', stops: [] },
    past: [],
    future: [],
    error: null,
    isStored: true,
    added: null,
  })
  const withIds = ({ title, stops }: PlaylistDraft): Playlist => ({
    id: ++lastId,
    title,
    stops: stops.map((stop) => ({ ...stop, id: ++lastId })),
  })
  const read = (fragment: string) => readStoredPlaylist(fragment, registry)
  const replaced = (): string[] => storage().getItem(REPLACED_KEY)?.split('\n') ?? []
  /** Overwrites only an earlier state of the same playlist. Anything else, readable or not, is kept first. */
  const write = (id: number, fragment: string): void => {
    const old = storage().getItem(PLAYLIST_KEY)
    if (old && old !== fragment && (old !== known.fragment || id !== known.id)) {
      const kept = [...replaced().filter((one) => one !== old), old]
      storage().setItem(REPLACED_KEY, kept.slice(-MAX_REPLACED).join('\n'))
    }
    storage().setItem(PLAYLIST_KEY, fragment)
    known = { id, fragment }
  }
  const save = (next: Pick<PlaylistState, 'playlist' | 'past' | 'future'>): boolean => {
    const fragment = writeStoredPlaylist(next.playlist)
    const check = read(fragment)
    const { playlist, error } = store.get()
    // Saving stamps the current edition, so this warning would never return. It stays until it is dismissed.
    const keepsWarning = error?.code === 'corrected-rules' && next.playlist.id === playlist.id
    store.set(check.ok ? { ...next, error: keepsWarning ? error : null } : { error: check.error })
    if (!check.ok) return false
    try {
      write(next.playlist.id, fragment)
      store.set({ isStored: true })
    } catch {
      store.set({ isStored: false })
    }
    return true
  }
  const change = (part: Partial<Playlist>, edit: string | null = null): boolean => {
    const { playlist, past } = store.get()
    const steps = edit !== null && edit === lastEdit ? past : [...past, playlist].slice(-MAX_UNDO_STEPS)
    const isSaved = save({ playlist: { ...playlist, ...part }, past: steps, future: [] })
    if (isSaved) lastEdit = edit
    return isSaved
  }
  const stops = (): readonly Stop[] => store.get().playlist.stops
  const reload = (): void => {
    try {
      const fragment = storage().getItem(PLAYLIST_KEY) ?? ''
      if (fragment === known.fragment) return
      const stored = read(fragment)
      if (!stored.ok) {
        // No playlist has this id, so the next write keeps what it cannot read.
        known = { id: -1, fragment }
        store.set({ error: stored.error })
        return
      }
      const { playlist, past } = store.get()
      // All that another tab does between two changes in this one is one undo step.
      const isStep = !isEmpty(playlist) && lastEdit !== OTHER_TAB
      if (isStep) lastEdit = OTHER_TAB
      const adopted = withIds(stored.value.draft)
      const corrected = stored.value.warnings.find(({ code }) => code === 'corrected-rules')
      known = { id: adopted.id, fragment }
      store.set({
        playlist: adopted,
        past: isStep ? [...past, playlist].slice(-MAX_UNDO_STEPS) : past,
        future: [],
        ...(corrected && { error: corrected }),
      })
    } catch {
      store.set({ isStored: false })
    }
  }
  reload()
  if (store.get().isStored) {
    const lessons = replaced()
      .filter((fragment) => fragment !== known.fragment)
      .map(read)
    store.set({
      past: lessons.flatMap((one) => (one.ok ? [withIds(one.value.draft)] : [])),
    })
  }

  return {
    get: store.get,
    watch: store.watch,
    reload,
    add(stop) {
      if (change({ stops: [...stops(), { ...stop, id: ++lastId }] })) store.set({ added: lastId })
    },
    edit(id, part) {
      const edited = stops().map((stop) => (stop.id === id ? { ...stop, ...part } : stop))
      change({ stops: edited }, `${id} ${Object.keys(part)}`)
    },
    move(id, by) {
      const from = stops().findIndex((stop) => stop.id === id)
      const [stop, other] = [stops()[from], stops()[from + by]]
      if (stop && other)
        change({
          stops: stops()
            .with(from, other)
            .with(from + by, stop),
        })
    },
    remove: (id) => void change({ stops: stops().filter((stop) => stop.id !== id) }),
    rename: (title) => void change({ title }, 'title'),
    open: (lesson) => void change(withIds(lessonToDraft(lesson))),
    undo() {
      const { playlist, past, future } = store.get()
      const previous = past.at(-1)
      lastEdit = null
      if (previous) save({ playlist: previous, past: past.slice(0, -1), future: [playlist, ...future] })
    },
    redo() {
      const { playlist, past, future } = store.get()
      lastEdit = null
      if (future[0]) save({ playlist: future[0], past: [...past, playlist], future: future.slice(1) })
    },
    report: (error) => store.set({ error }),
    clearAdded: () => store.set({ added: null }),
  }
}
