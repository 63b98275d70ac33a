/** Tells by their names whether the files in a folder are one student's, so that two students never share a mark. */
import { basename, dirname, resolve, sep } from 'node:path'
import { groupBy } from '../../sim/core/lists.ts'
import { PROTOCOL_NAMES, type Submission } from '../submission.ts'
import { isTemplate } from './extras.ts'
import { genericWordIn, isWhollyGeneric, mayNamePerson, withoutVersion } from './generic-name.ts'
import { stemOf } from './platforms.ts'

interface Work {
  /** The parts of its path, each without its extension and version. */
  readonly names: readonly string[]
  /** Whether it is an attempt at a protocol, unlike a helper, a template or a document. */
  readonly isAttempt: boolean
}

/** The work that has one name at some depth. */
type Group = readonly [name: string, work: readonly Work[]]

/**
 * Whether the files may be several students'. One student has one attempt at the protocol, and versions of it. Other
 * files count only where both they and the attempt may be named after people, like `ada.js` and `bob.pdf`.
 */
export function mayBeSeveralPeoples(files: readonly Pick<Submission, 'path' | 'text'>[]): boolean {
  const work = files.map(({ path, text = '' }) => ({
    names: namesIn(resolve(path)).map(withoutVersion),
    isAttempt: PROTOCOL_NAMES.test(text) && !isTemplate(text),
  }))
  return differ(work, 0)
}

/** A folder has no extension: `j.smith` and `j.jones` differ. */
function namesIn(path: string): string[] {
  const folders = dirname(path).split(sep)
  return [...folders.map((name) => name.replace(/\.zip$/i, '')), stemOf(basename(path))]
}

function differ(work: readonly Work[], depth: number): boolean {
  const deepEnough = work.filter(({ names }) => names.length > depth)
  const all = [...groupBy(deepEnough, ({ names }) => names[depth] as string)]
  const isBackup = ([name]: Group): boolean => genericWordIn(name) === 'backup'
  const hasAttempt = ([, group]: Group): boolean => group.some(({ isAttempt }) => isAttempt)
  // Without an original, `ada-backup` and `bob-backup` are two students' work.
  const hasOriginal = all.some((one) => hasAttempt(one) && !isBackup(one))
  const named = all.filter((one) => !isWhollyGeneric(one[0]) && !(hasOriginal && isBackup(one)))
  const attempts = named.filter(hasAttempt)
  const people = named.filter(([name]) => mayNamePerson(name))
  if (attempts.length > 1 || (people.length > 1 && attempts.every((one) => people.includes(one)))) return true
  // Beside the attempt, whatever is in a folder such as `old` is a version of it.
  return (attempts.length > 0 ? named : all).some(([, group]) => differ(group, depth + 1))
}
