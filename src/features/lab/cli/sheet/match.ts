/** Finds each student's row in a sheet: by the platform's id, or else by a full name that is unique on both sides. */
import { basename } from 'node:path'
import type { Student } from '../class/students.ts'
import { isSameName, maySharePart, wordsOf } from './names.ts'
import type { Entry, Roster } from './roster.ts'

type Person = Pick<Student, 'name' | 'id' | 'platform' | 'userNames' | 'isExtra'>

export interface Match {
  readonly by: 'id' | 'name'
  /** The student's row. With a `problem`, the rows that may be theirs. */
  readonly entries: readonly Entry[]
  readonly problem?: string
}

/** A file that the command line names has its path as the student's name. */
const EXTENSION = /\.([cm]?js|json|zip|txt)$/i

/** Returns a match for each student. No row is given twice. */
export function matchStudents(students: readonly Person[], roster: Roster): Match[] {
  const knowsIds = students.some((student) => entriesWithId(student, roster).length > 0)
  const claims = students.map((student) => claimOf(student, roster, knowsIds))
  // An id beats a name, and either beats what was found in a backup.
  const rankOf = (index: number): number => {
    if (students[index]?.isExtra) return 0
    return claims[index]?.by === 'id' ? 2 : 1
  }
  return claims.map((claim, index) => {
    const { by, entries, problem } = claim
    const [entry, another] = entries
    if (problem) return claim
    if (!entry) return { ...claim, problem: 'no matching row' }
    if (another) return { ...claim, problem: `several rows fit this ${by}` }
    const isRival = (other: Match, otherIndex: number): boolean =>
      other !== claim &&
      !other.problem &&
      rankOf(otherIndex) >= rankOf(index) &&
      other.entries.includes(entry)
    return claims.some(isRival) ? { ...claim, problem: `another submission has this ${by}` } : claim
  })
}

function claimOf(student: Person, roster: Roster, knowsIds: boolean): Match {
  const { platform } = student
  const name = basename(student.name).replace(EXTENSION, '')
  const named = roster.entries.filter((entry) => isSameName(name, entry.name, platform === 'Canvas'))
  const entries = entriesWithId(student, roster)
  // Brightspace's download has an id of its own, which may happen to be another student's number.
  if (platform === 'Brightspace') {
    const confirmed = entries.filter((entry) => named.includes(entry))
    return confirmed.length > 0 ? { by: 'id', entries: confirmed } : { by: 'name', entries: named }
  }
  const [entry] = entries
  if (entry && contradicts(student, entry, named, roster))
    return { by: 'id', entries: named, problem: `this id belongs to ${entry.name || entry.label}` }
  const ids = new Set(entries.map(({ id }) => id))
  if (ids.size > 1) return { by: 'id', entries, problem: `the file's name fits ${[...ids].join(' and ')}` }
  if (entry) return { by: 'id', entries }
  // Where the others' ids are in the sheet, someone with another id is someone else.
  if (knowsIds && platform === roster.platform)
    return { by: 'id', entries: named, problem: 'no matching row' }
  return { by: 'name', entries: named }
}

/** One platform's ids mean nothing on another. */
function entriesWithId({ name, id, platform, userNames }: Person, roster: Roster): Entry[] {
  // A user name is also what a teacher calls a file that came in another way.
  const isUserName = platform === undefined && roster.platform === 'Blackboard'
  if (platform !== roster.platform && !isUserName) return []
  const keys = (userNames ?? [id ?? basename(name).replace(EXTENSION, '')]).map((key) => key.toLowerCase())
  return roster.entries.filter((entry) => keys.includes(entry.id.toLowerCase()))
}

/** Whether the name shows that the id is a group's, another assignment's, or a number in a hand-written name. */
function contradicts(
  { name, id, platform }: Person,
  entry: Entry,
  named: readonly Entry[],
  roster: Roster,
): boolean {
  // Blackboard's download has only the user name.
  if (id === null || named.includes(entry)) return false
  // Moodle has a group's name in a column after the participant's.
  const namesGroup = ({ cells }: Entry): boolean => cells.slice(2).some((cell) => isSameName(name, cell))
  if (platform === 'Moodle' && roster.entries.some(namesGroup)) return true
  if (entry.name === '') return false
  // With anonymous marking, Moodle's download has the word from the identifier in place of a name.
  const letters = (text: string): string => wordsOf(text).join('').replace(/\d/g, '')
  if (letters(name) === '' || (platform === 'Moodle' && letters(name) === letters(entry.cells[0] ?? '')))
    return false
  return named.length > 0 || !maySharePart(name, entry.name, platform === 'Canvas')
}
