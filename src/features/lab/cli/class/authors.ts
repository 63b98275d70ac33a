/** Finds the attempts at a protocol that may be different people's, so that two students do not share a mark. */
import { basename, dirname, resolve, sep } from 'node:path'
import { groupBy } from '../../../../sim/core/lists.ts'
import { PROTOCOL_NAMES, type Submission } from '../submission.ts'
import { isTemplate } from './extras.ts'
import { genericWordIn, isWhollyGeneric, mayNamePerson, withoutVersion } from './generic-name.ts'
import { stemOf } from './platforms.ts'

/** Returns each attempt once. A helper, a document, a copy and an unchanged template are not attempts. */
export function attemptsAmong(files: readonly Submission[]): Submission[] {
  const attempts = files.filter(({ text = '' }) => PROTOCOL_NAMES.test(text) && !isTemplate(text))
  return attempts.filter((one) => attempts.find(({ text }) => text === one.text) === one)
}

/** Returns a file for each name, if the paths part at names like two people's, such as `ada.js` and `bob/g.js`. */
export function rivalsAmong(files: readonly Submission[], depth = 0): Submission[] {
  const deepEnough = files.filter(({ path }) => namesIn(path).length > depth)
  const groups = groupBy(deepEnough, ({ path }) => namesIn(path)[depth] as string)
  const names = [...groups.keys()]
  // Without an original, `ada-backup` and `bob-backup` are two students' work.
  const originals = names.filter((name) => genericWordIn(name) !== 'backup' && !isWhollyGeneric(name))
  const current = originals.length > 0 ? originals : names
  const people = current.filter(
    (name) => isPersonal(name) && !current.some((other) => isPersonal(other) && isCopyOf(name, other)),
  )
  if (people.length > 1) return people.flatMap((name) => groups.get(name)?.[0] ?? [])
  return current.flatMap((name) => rivalsAmong(groups.get(name) ?? [], depth + 1))
}

/** Returns the names on the way from a folder to one of its files that may be a person's. */
export function personalNamesIn(path: string, folder: string): string[] {
  return namesIn(path).slice(resolve(folder).split(sep).length).filter(isPersonal)
}

function isPersonal(name: string): boolean {
  return mayNamePerson(name) && !/^[a-z]$/.test(name)
}

/** In any language, a copy's name is the original's with more words: `swim (1)` or `swim - 副本`. */
function isCopyOf(name: string, original: string): boolean {
  return name.startsWith(original) && /^[^a-z\d]/.test(name.slice(original.length))
}

/** Returns the parts of a path, without extensions and versions. A folder has no extension: `j.smith` and `j.jones` differ. */
function namesIn(path: string): string[] {
  const whole = resolve(path)
  const folders = dirname(whole).split(sep)
  return [...folders.map((name) => name.replace(/\.zip$/i, '')), stemOf(basename(whole))].map(withoutVersion)
}
