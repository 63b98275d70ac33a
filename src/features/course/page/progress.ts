/** Records which lessons, challenges and tasks are completed. The record is reported only to an embedding page. */

import type { Page } from '../../../app/page.ts'
import { readJson, type StorageArea, save } from '../../../session/storage/storage.ts'

const KEY = 'gossip-playground-lessons'

/** The prefix that distinguishes a challenge's name from a lesson's. */
export const CHALLENGE_PREFIX = 'challenge-'

/** The prefix of a debugging task's name. A task is a kind of challenge. */
export const TASK_PREFIX = `${CHALLENGE_PREFIX}text-`

/** Returns the names of the completed lessons and challenges. */
export function completedLessons(storage?: StorageArea): ReadonlySet<string> {
  const stored = readJson(KEY, storage)
  return new Set(Array.isArray(stored) ? stored.filter((name) => typeof name === 'string') : [])
}

/** Marks a lesson or a challenge as completed. */
export function markCompleted(page: Page, name: string): void {
  page.course.set({ completed: { name } })
  save(
    `${KEY} ${name}`,
    (storage) => storage.setItem(KEY, JSON.stringify([...new Set([...completedLessons(storage), name])])),
    () => ({ name: 'completed.txt', text: [...completedLessons()].join('\n'), isProgress: true }),
  )
}
