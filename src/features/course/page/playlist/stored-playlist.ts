/**
 * A playlist as the browser stores it: the link of its lesson, with an extra key for whatever the editor shows and a
 * lesson cannot hold, such as unfinished answers.
 */

import { readLink } from '../../../../session/share/link.ts'
import { RULES_EDITION } from '../../../../sim/core/records/digest.ts'
import { type InputError, ok, type Result } from '../../../../sim/core/result.ts'
import type { Registry } from '../../../../sim/core/scenario.ts'
import type { LessonJson, QuestionJson } from '../../lesson-file.ts'
import { customLessonFragment, readCustomLessonFragment } from './custom-lesson.ts'
import { completeStop } from './stops.ts'

/** A playlist as it was typed. */
export interface PlaylistDraft {
  readonly title: string
  readonly stops: readonly QuestionJson[]
}

interface StoredPlaylist extends LessonJson {
  /** The title, and those fields of each stop that differ from the lesson's. */
  readonly typed?: { readonly title: string; readonly stops: readonly Partial<QuestionJson>[] }
}

const TYPED_KEYS = ['scene', 'question', 'why', 'form'] as const
/** A lesson needs a title. The editor shows none for this one, and shares its own word instead. */
const UNTITLED = '…'

export const isEmpty = ({ title, stops }: PlaylistDraft): boolean => title === '' && stops.length === 0

/** Returns the playlist as a lesson file. */
export function playlistToLesson({ title, stops }: PlaylistDraft, untitled: string = UNTITLED): LessonJson {
  return {
    rules: RULES_EDITION,
    version: 1,
    title: title.trim() || untitled,
    questions: stops.map(completeStop),
  }
}

export function lessonToDraft(lesson: LessonJson | null): PlaylistDraft {
  return { title: lesson && lesson.title !== UNTITLED ? lesson.title : '', stops: lesson?.questions ?? [] }
}

/** Returns the lesson, with all that was typed. */
export function storedPlaylistOf(draft: PlaylistDraft): StoredPlaylist {
  const lesson = playlistToLesson(draft)
  const stops = draft.stops.map((stop, at) => {
    const differs = (key: keyof QuestionJson): boolean =>
      JSON.stringify(stop[key]) !== JSON.stringify(lesson.questions[at]?.[key])
    return Object.fromEntries(
      TYPED_KEYS.flatMap((key) => (stop[key] && differs(key) ? [[key, stop[key]]] : [])),
    )
  })
  const isWhole =
    draft.title === lessonToDraft(lesson).title && stops.every((stop) => Object.keys(stop).length === 0)
  return isWhole ? lesson : { ...lesson, typed: { title: draft.title, stops } }
}

export function writeStoredPlaylist(draft: PlaylistDraft): string {
  return isEmpty(draft) ? '' : customLessonFragment(storedPlaylistOf(draft))
}

export function readStoredPlaylist(
  fragment: string,
  registry: Registry,
): Result<{ readonly draft: PlaylistDraft; readonly warnings: readonly InputError[] }> {
  if (fragment === '') return ok({ draft: lessonToDraft(null), warnings: [] })
  const link = readLink(fragment)
  if (!link.ok) return link
  const stored = link.value as unknown as StoredPlaylist
  // A title without a stop is no lesson yet.
  const read = stored.questions?.length === 0 ? null : readCustomLessonFragment(fragment, registry)
  if (read && !read.ok) return read
  const { title, stops } = lessonToDraft(read?.value.written ?? stored)
  return ok({
    draft: {
      title: stored.typed?.title ?? title,
      stops: stops.map((stop, at) => withEmptyNumber({ ...stop, ...stored.typed?.stops[at] })),
    },
    warnings: read?.value.warnings ?? [],
  })
}

/** JSON has turned the NaN of a missing right number into null. */
function withEmptyNumber(stop: QuestionJson): QuestionJson {
  const { form } = stop
  return form?.kind === 'number' ? { ...stop, form: { ...form, right: form.right ?? Number.NaN } } : stop
}
