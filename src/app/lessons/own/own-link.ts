/** A custom lesson as a link. The fragment holds the whole lesson, so nothing is sent anywhere. */
import { bad, type Result } from '../../../core/problem.ts'
import type { Registry } from '../../../core/scenario.ts'
import { fromBase64Url, MAXIMUM_CHARACTERS, parseJson, toBase64Url } from '../../../run/share/link.ts'
import { pageAddress } from '../../page-address.ts'
import { type OwnLesson, readOwnLesson, type WrittenLesson } from './read-own.ts'

/** The value of `?lesson=` for a lesson that is in the link itself. */
export const OWN = 'own'
const FRAGMENT_PREFIX = '#ask='

/** Returns the public URL that opens the lesson. */
export function ownLessonLink(lesson: WrittenLesson): string {
  const url = pageAddress()
  url.search = `?lesson=${OWN}`
  url.hash = ownFragment(lesson)
  return url.href
}

/** Encodes a lesson as a URL fragment. The whole lesson is in the link, so nothing is sent to a server. */
export function ownFragment(lesson: object): string {
  return FRAGMENT_PREFIX + toBase64Url(JSON.stringify(lesson))
}

/** Parses a lesson from a URL fragment. Never throws. */
export function readOwnFragment(fragment: string, registry: Registry): Result<OwnLesson> {
  if (fragment.length > MAXIMUM_CHARACTERS) return bad('too-long', { maximum: MAXIMUM_CHARACTERS })
  if (!fragment.startsWith(FRAGMENT_PREFIX)) return bad('not-a-lesson', { name: 'lesson' })
  return readOwnLesson(parseJson(fromBase64Url(fragment.slice(FRAGMENT_PREFIX.length))), registry)
}
