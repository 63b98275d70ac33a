/** Recognises the names of backups, handouts and versions. Such a name is a hint, and never a reason to skip a script. */
import { stemOf } from './platforms.ts'

/** Words for a version or a part of someone's work, and for the teacher's material. */
const WHOLE_NAME =
  /^(draft|final|old|new|v|version|part|code|src|report|starter|skeleton|assignment|task|instruction|screenshot|picture|image|img|figure|fig|asset)s?[ _-]?\d{0,2}$/i
/** These count anywhere in a name, as in `lab3-handout` or `backup-2027-01-30`. */
const BACKUP_OR_HANDOUT = /(handout|backup)s?/i
/** The end of `gossip-v2` or `gossip_old`. */
const VERSION = /(?<=.)([ _.-]+(draft|final|old|new|v|version|copy)[ _-]?\d{0,2})+$/i
/** The end of `swim2` or `swim (1)`, but not of `s01` or `student2`, which tell people apart. */
const VERSION_NUMBER = /(?<=\p{L})(?<!student|group|team)(?:[ _-]?\d| ?\(\d\d?\))$/iu
/** The folders of a project. */
const PROJECT_PART = /^(dist|build|out|lib|tests?|specs?)$/i
/** What anyone may call a piece of work, in any combination. */
const WORK_WORDS =
  /lab|gossip|protocol|script|solution|submission|attempt|main|index|example|template|report|notes?|readme|licen[cs]e|package/gi
/** What a teacher calls the folder for work that came in after the rest. */
const LATE_WORK =
  /^(lates?|re-?submi(ssions?|ts?|tted)|resits?|extensions?|make-?ups?|[补迟晚重]交|延期)[ _-]?(submissions?|work|作业)?[ _-]?\d{0,2}$/i

export function namesLateWork(name: string): boolean {
  return LATE_WORK.test(stemOf(name))
}

/** Returns the word that makes a name generic, such as `old` in `old-2.zip`. */
export function genericWordIn(name: string): string | undefined {
  const match = WHOLE_NAME.exec(stemOf(name)) ?? BACKUP_OR_HANDOUT.exec(name)
  return match?.[1]?.toLowerCase()
}

/** Returns the generic word that several names all have, as the clones of `lab3-handout` do. */
export function sharedWordOf(names: readonly string[]): string | undefined {
  const [word, ...others] = new Set(names.map(genericWordIn))
  const areSeveral = new Set(names.map(stemOf)).size > 1
  return areSeveral && others.length === 0 ? word : undefined
}

/** Whether nothing in a name could be a person's: true of `old` and `lab3-backup`, but not of `ada-handout`. */
export function isWhollyGeneric(name: string): boolean {
  return genericWordIn(name) !== undefined && personalPartOf(name) === ''
}

/** Returns what a name without an extension has in common with its versions. */
export function withoutVersion(stem: string): string {
  return stem.replace(VERSION, '').replace(VERSION_NUMBER, '').toLowerCase()
}

/** Whether a name may be a person's or a student number, unlike `lab3` or `gossip-report`. */
export function mayNamePerson(name: string): boolean {
  const rest = name.replace(WORK_WORDS, '')
  if (isWhollyGeneric(name) || PROJECT_PART.test(name)) return false
  return rest === name || /\p{L}|\d{3}/u.test(rest)
}

/** Whether handouts are named after several people, like `ada-handout.zip` and `bob-handout.zip`. */
export function namesSeveralPeople(names: readonly string[]): boolean {
  const handouts = names.filter((name) => genericWordIn(name) === 'handout' && !isWhollyGeneric(name))
  return new Set(handouts.map(personalPartOf)).size > 1
}

/** Returns what may be a person's name or student number. In a backup's name, a long number is usually a date. */
function personalPartOf(name: string): string {
  const numbers = genericWordIn(name) === 'handout' ? (name.match(/\d{4,}/g) ?? []) : []
  const letters = stemOf(name)
    .replace(WHOLE_NAME, '')
    .replace(BACKUP_OR_HANDOUT, '')
    .replace(/lab|gossip|\P{L}/giu, '')
  return letters + numbers.join('')
}
