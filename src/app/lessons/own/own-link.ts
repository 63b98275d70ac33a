/** A custom lesson as a link. The fragment holds the whole lesson, so nothing is sent anywhere. */
import { err, type Result } from '../../../core/problem.ts'
import type { Registry } from '../../../core/scenario.ts'
import { fromBase64Url, MAXIMUM_CHARACTERS, parseJson, toBase64Url } from '../../../run/share/link.ts'
import { pageUrl } from '../../page-address.ts'
import { type CustomLesson, type LessonJson, readCustomLesson } from './read-own.ts'

/** The value of `?lesson=` for a lesson that is in the link itself. */
export const CUSTOM_LESSON = 'own'
const FRAGMENT_PREFIX = '#ask='

/** Returns the public URL that opens the lesson. */
export function customLessonLink(lesson: LessonJson): string {
  const url = pageUrl()
  url.search = `?lesson=${CUSTOM_LESSON}`
  url.hash = customLessonFragment(lesson)
  return url.href
}

/** Encodes a lesson as a URL fragment. The whole lesson is in the link, so nothing is sent to a server. */
export function customLessonFragment(lesson: object): string {
  return FRAGMENT_PREFIX + toBase64Url(JSON.stringify(lesson))
}

/** Parses a lesson from a URL fragment. Never throws. */
export function readCustomLessonFragment(fragment: string, registry: Registry): Result<CustomLesson> {
  if (fragment.length > MAXIMUM_CHARACTERS) return err('too-long', { maximum: MAXIMUM_CHARACTERS })
  if (!fragment.startsWith(FRAGMENT_PREFIX)) return err('not-a-lesson', { name: 'lesson' })
  return readCustomLesson(parseJson(fromBase64Url(fragment.slice(FRAGMENT_PREFIX.length))), registry)
}
