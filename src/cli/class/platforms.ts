/** Finds the student in the name that a learning platform gives to a file or folder of its download. */

import { hasScriptName } from '../../formats/script-file.ts'

export interface Identity {
  readonly name: string
  /** Null if the platform gives only a name. */
  readonly id: string | null
}

/** `Ada Lovelace_123_assignsubmission_file` is a folder, or the start of a file's name. */
const MOODLE = /^(?<name>.*?)_(?<id>\d+)_assignsubmission_/
/** `123-456 - Ada Lovelace - Feb 1, 2027 1015 AM`, once for each attempt. */
const BRIGHTSPACE = /^(?<id>\d+)-\d+ - (?<name>.+?) - /
const GRADESCOPE = /^(?<name>submission_(?<id>\d+))$/
/** `Lab 3_alovelace_attempt_2027-02-01-10-15-00_gossip.js`. The first group is the assignment and the user name. */
const BLACKBOARD = /^(.+?_.+?)_attempt_\d{4}(-\d\d){5}/
/** `anon_Qk7Ze_456_gossip.js`, with `LATE` before it if it was. */
const CANVAS_ANONYMOUS = /^(late_)?(?<name>anon_(?<id>[a-z\d]+))_(\d+_|(link|text)\.html$)/i
/**
 * `lovelaceada_123_456_gossip.js`, with `LATE` after the name if it was. 456 identifies the upload. A group's name may
 * have underscores, and may end in a small number, as `team_1` does.
 */
const CANVAS =
  /^(?<name>.+?(_\d\d?(?=_\d{2,}_\d{2,}_))?)_(late_)?(?<id>\d+)_((?<upload>\d+)_|(link|text)\.html$)/i

/** What unpacking a zip file twice adds to the folder's name. */
const COPY_NUMBER = / \(?\d\)?$/

/** Returns the student in a name that only a platform would give. */
export function identityIn(name: string): Identity | undefined {
  const user = BLACKBOARD.exec(name)?.[1]
  if (user) return { name: user.slice(user.lastIndexOf('_') + 1), id: null }
  return matchOf(name, [MOODLE, BRIGHTSPACE, GRADESCOPE, CANVAS_ANONYMOUS])
}

/**
 * Returns the students of the names in one folder. Anyone may write a name like Canvas's, such as
 * `lab_3_2027_report.pdf`, so those count only if they outnumber the scripts with other names.
 */
export function identitiesIn(names: readonly string[]): Map<string, Identity> {
  const canvasNames = names.filter((name) => CANVAS.test(name) && !identityIn(name))
  const otherScripts = names.filter((name) => hasScriptName(name) && !CANVAS.test(name) && !identityIn(name))
  const isCanvas = canvasNames.length > otherScripts.length && hasDistinctUploads(canvasNames)
  const assignment = commonPrefix(names.flatMap((name) => BLACKBOARD.exec(name)?.[1] ?? []))
  const identities = new Map<string, Identity>()
  for (const name of names) {
    // Both the assignment and a user name may have underscores.
    const user = BLACKBOARD.exec(name)?.[1]?.slice(assignment.length)
    const identity = user ? { name: user, id: null } : identityIn(name)
    const found = identity ?? (isCanvas ? matchOf(name, [CANVAS]) : undefined)
    if (found) identities.set(name, found)
  }
  return identities
}

/** Returns a name without its extension, which an archive shares with the folder that it was unpacked to. */
export function stemOf(name: string): string {
  return name.replace(/(?<=.)\.[a-z][a-z\d]{0,4}$/i, '')
}

function matchOf(fileName: string, patterns: readonly RegExp[]): Identity | undefined {
  const { name, id } = patterns.map((pattern) => pattern.exec(fileName)?.groups).find(Boolean) ?? {}
  return name === undefined || id === undefined ? undefined : { name, id }
}

/** In `lab_3_2027_ada` and `lab_3_2027_bob`, 2027 cannot be the number of an upload. */
function hasDistinctUploads(names: readonly string[]): boolean {
  const stems = new Map<string, string>()
  return names.every((name) => {
    const match = CANVAS.exec(name)
    if (!match?.groups?.upload) return true
    const stem = stemOf(name).replace(COPY_NUMBER, '')
    const first = stems.get(match[0]) ?? stem
    stems.set(match[0], first)
    return first === stem
  })
}

/** Returns what all the names begin with, up to an underscore. */
function commonPrefix([first = '', ...others]: readonly string[]): string {
  const prefixes = [...first.matchAll(/_/g)].map(({ index }) => first.slice(0, index + 1))
  return prefixes.findLast((prefix) => others.every((name) => name.startsWith(prefix))) ?? ''
}
