/** Opens a lesson file at its address. */

import type { Page } from '../../../app/page.ts'
import { TOO_LONG_FOR_ADDRESS } from '../../../app/playground/share/file-limits.ts'
import type { ContentOf } from '../../../formats/reader.ts'
import { MAXIMUM_CHARACTERS } from '../../../session/share/link.ts'
import { ok, type Result } from '../../../sim/core/result.ts'
import { CUSTOM_LESSON } from './playlist/custom-lesson.ts'
import { lessonFileFragment } from './playlist/lesson-address.ts'

export function openLesson(page: Page, content: ContentOf<'lesson'>): Result<unknown> {
  const fragment = lessonFileFragment(content)
  if (fragment.length > MAXIMUM_CHARACTERS) return TOO_LONG_FOR_ADDRESS
  const warning = content.warnings.find(({ code }) => code === 'two-editions')
  page.course.set({ fileWarning: { fragment, warning } })
  return ok(page.route.navigate({ lesson: CUSTOM_LESSON, fragment }))
}
