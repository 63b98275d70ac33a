/** A teacher's lesson as a link: the whole lesson is in it, and nothing is sent anywhere. */
import { bad, type Result } from '../../../core/problem.ts'
import type { Registry } from '../../../core/scenario.ts'
import { fromBase64Url, MAXIMUM_CHARACTERS, parseJson, toBase64Url } from '../../../run/share/link.ts'
import { pageAddress } from '../../page-address.ts'
import { type OwnLesson, readOwnLesson, type WrittenLesson } from './read-own.ts'

/** What the address calls a lesson that is in the link itself. */
export const OWN = 'own'
const PREFIX = '#ask='

/** The address that opens a lesson, where others find this page. */
export function ownLessonLink(lesson: WrittenLesson): string {
  const url = pageAddress()
  url.search = `?lesson=${OWN}`
  url.hash = ownFragment(lesson)
  return url.href
}

/** What the address holds of a lesson. */
export function ownFragment(lesson: object): string {
  return PREFIX + toBase64Url(JSON.stringify(lesson))
}

/** Reads the lesson out of a fragment; never throws. */
export function readOwnFragment(fragment: string, registry: Registry): Result<OwnLesson> {
  if (fragment.length > MAXIMUM_CHARACTERS) return bad('too-long', { maximum: MAXIMUM_CHARACTERS })
  if (!fragment.startsWith(PREFIX)) return bad('not-a-lesson', { name: 'lesson' })
  return readOwnLesson(parseJson(fromBase64Url(fragment.slice(PREFIX.length))), registry)
}
