import { afterEach, expect, test, vi } from 'vitest'
import { ownPlaylist } from '../../../../../src/features/course/page/playlist/playlist.ts'
import { PLAYLIST_KEY } from '../../../../../src/features/course/page/playlist/playlist-store.ts'
import { saveDraft } from '../../../../../src/session/storage/drafts.ts'
import { storageChanges } from '../../../../../src/session/storage/storage.ts'
import { openPage } from '../../../../support/page.ts'
import { openSmallRun } from '../../../../support/small-run.ts'

afterEach(() => vi.unstubAllGlobals())

test('the playlist follows another tab’s edits, and no other change to storage', () => {
  const stored = new Map<string, string>()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => stored.set(key, value),
  })
  const playlist = ownPlaylist(openPage(openSmallRun().run))
  playlist.add({ scenario: { nodes: 3 }, asked: 20 })
  const untitled = stored.get(PLAYLIST_KEY) ?? ''
  playlist.rename('Week 1')
  playlist.undo()
  const before = playlist.get()
  saveDraft('swim', 'unrelated')
  expect(playlist.get()).toBe(before)

  playlist.redo()
  expect(playlist.get().playlist.title).toBe('Week 1')
  stored.set(PLAYLIST_KEY, untitled)
  storageChanges.increment()
  expect(playlist.get().playlist.title).toBe('')
})
