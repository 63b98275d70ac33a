/**
 * The address at which a lesson file opens. Students' answers are stored by address, so a file must keep the one that
 * earlier releases gave it, whatever the reader warns of today.
 */
import { matchName } from '../../../../formats/names.ts'
import type { ContentOf } from '../../../../formats/reader.ts'
import { SHORTENED_PRESETS } from '../../../../migrations/former-defaults.ts'
import { isRecord } from '../../../../sim/core/scenario.ts'
import { customLessonFragment } from './custom-lesson.ts'

/**
 * Returns the fragment for a lesson file. It holds the clean form, or the lesson as written if that has an error, which
 * the lesson's panel then finds in the address. The `rules` key and bare ticks under a φ preset once counted as slips.
 */
export function lessonFileFragment({ lesson, written, warnings }: ContentOf<'lesson'>): string {
  const isAsWritten =
    warnings.some(({ code }) => code !== 'two-editions') ||
    valueAt(written, 'rules') !== undefined ||
    listAt(written, 'questions').some((question) => hasBareTicks(valueAt(question, 'scenario')))
  return customLessonFragment(isAsWritten ? { rules: lesson.rules, ...written } : lesson)
}

function hasBareTicks(scenario: unknown): boolean {
  const params = valueAt(scenario, 'params')
  if (!matchName(valueAt(scenario, 'preset'), SHORTENED_PRESETS)) return false
  if (valueAt(params, 'ticksPerRound') !== undefined) return false
  return [params, ...listAt(scenario, 'actions')]
    .filter(isRecord)
    .flatMap((record) => Object.entries(record))
    .some(([key, value]) => /^(at|every)$|ticks$/i.test(key) && Number(value) > 0)
}

/** Returns the value under a key in any spelling. */
function valueAt(record: unknown, key: string): unknown {
  if (!isRecord(record)) return undefined
  return Object.entries(record).find(([written]) => matchName(written, [key]))?.[1]
}

function listAt(record: unknown, key: string): readonly unknown[] {
  const value = valueAt(record, key)
  return Array.isArray(value) ? value : []
}
