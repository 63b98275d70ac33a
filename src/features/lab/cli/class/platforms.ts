/** Finds the student in the name that a learning platform gives to a file or folder of its download. */
import { parse } from 'yaml'
import { decodeLossily } from '../../../../formats/encoding.ts'
import { canvasNamesIn } from './canvas.ts'
import { isFolderNode, MEGABYTE, type TreeNode } from './file-tree.ts'

export type Platform = 'Moodle' | 'Canvas' | 'Blackboard' | 'Brightspace' | 'Gradescope'

export interface Identity {
  readonly name: string
  /** Null if the platform gives only a name. */
  readonly id: string | null
  readonly platform?: Platform
  /** What Blackboard's user name may be. Without a receipt, `Lab_j_smith` is j_smith's or smith's. */
  readonly userNames?: readonly string[]
  /** Whether only a platform would name a file in this way. */
  readonly isCertain?: boolean
  /** Whether the name marks this upload as late. */
  readonly isLate?: boolean
}

/** `Ada Lovelace_123_assignsubmission_file` is a folder, or the start of a file's name. */
const MOODLE = /^(?<name>.*?)_(?<id>\d+)_assignsubmission_/
/** `123-456 - Ada Lovelace - Feb 1, 2027 1015 AM`, once for each attempt. */
const BRIGHTSPACE = /^(?<id>\d+)-\d+ - (?<name>.+?) - /
/** Counts only beside the metadata, because a student may number attempts in the same way. */
const GRADESCOPE = /^(?<name>submission_(?<id>\d+))$/
export const GRADESCOPE_METADATA = 'submission_metadata.yml'
/** `Lab 3_alovelace_attempt_2027-02-01-10-15-00_gossip.js`. The first group is the assignment and the user name. */
const BLACKBOARD = /^(.+?_.+?)_attempt_\d{4}(-\d\d){5}/
/** The receipt for an attempt, which has a line such as `Name: Ada Lovelace (alovelace)`. */
export const BLACKBOARD_RECEIPT = /_attempt_\d{4}(-\d\d){5}\.txt$/
/** `anon_Qk7Ze_456_gossip.js`, with `LATE` before it if it was. */
const CANVAS_ANONYMOUS = /^(?<late>late_)?(?<name>anon_(?<id>[a-z\d]+))_(\d+_|(link|text)\.html$)/i

const PATTERNS: readonly (readonly [Platform, RegExp])[] = [
  ['Moodle', MOODLE],
  ['Brightspace', BRIGHTSPACE],
  ['Canvas', CANVAS_ANONYMOUS],
  ['Gradescope', GRADESCOPE],
]

const MAX_METADATA_BYTES = 20 * MEGABYTE

/** Returns the student in a name that only a platform would give. */
export function identityIn(name: string, isInGradescope = false): Identity | undefined {
  const user = BLACKBOARD.exec(name)?.[1]
  if (user)
    return {
      name: user.slice(assignmentIn([user]).length),
      id: null,
      platform: 'Blackboard',
      userNames: sharedPrefixes([user]).map((prefix) => user.slice(prefix.length)),
      isCertain: true,
    }
  for (const [platform, pattern] of PATTERNS) {
    const groups = pattern.exec(name)?.groups
    if (groups && (platform !== 'Gradescope' || isInGradescope))
      return {
        name: groups.name ?? '',
        id: groups.id ?? null,
        platform,
        isCertain: true,
        isLate: groups.late !== undefined,
      }
  }
  return undefined
}

/** Returns the students of the files and folders in one folder, by the names of those. */
export async function identitiesIn(nodes: readonly TreeNode[]): Promise<Map<string, Identity>> {
  const names = nodes.map(({ name }) => name)
  const metadata = nodes.find(({ name }) => name === GRADESCOPE_METADATA)
  const submitters = submittersIn(await textOf(metadata))
  const parts = names.flatMap(blackboardPart)
  const known = await assignmentInReceipt(nodes)
  const assignment = known ?? assignmentIn(parts)
  const prefixes = known === undefined ? sharedPrefixes(parts) : [known]
  const identities = new Map<string, Identity>()
  for (const { node, name, id, late } of canvasNamesIn(nodes.filter(({ name }) => !identityIn(name))))
    identities.set(node.name, { name, id, platform: 'Canvas', isLate: late !== undefined })
  for (const name of names) {
    const identity = identityIn(name, metadata !== undefined)
    if (!identity) continue
    const [part] = blackboardPart(name)
    const user = part?.startsWith(assignment) ? part.slice(assignment.length) : identity.name
    const fitting = prefixes.flatMap((prefix) => (part?.startsWith(prefix) ? part.slice(prefix.length) : []))
    const userNames = fitting.length > 0 ? fitting : identity.userNames
    identities.set(name, submitters.get(name) ?? { ...identity, name: user, userNames })
  }
  return identities
}

/** Returns a name without its extension, which an archive shares with the folder that it was unpacked to. */
export function stemOf(name: string): string {
  return name.replace(/(?<=.)(\.(tar|test|spec))?\.([a-z][a-z\d]{0,4}|7z)$/i, '')
}

function blackboardPart(name: string): string[] {
  return BLACKBOARD.exec(name)?.slice(1, 2) ?? []
}

/** Both the assignment and a user name may have underscores, and the receipt tells where one ends. */
async function assignmentInReceipt(nodes: readonly TreeNode[]): Promise<string | undefined> {
  const receipt = nodes.find(({ name }) => BLACKBOARD_RECEIPT.test(name))
  const [part] = blackboardPart(receipt?.name ?? '')
  const user = /\(([^()]+)\)\s*$/.exec((await textOf(receipt)).split('\n', 1)[0] ?? '')?.[1]
  return user && part?.endsWith(`_${user}`) ? part.slice(0, -user.length) : undefined
}

/** Returns whatever all the names begin with, up to an underscore. */
function sharedPrefixes(parts: readonly string[]): string[] {
  const [first = ''] = parts
  const prefixes = [...first.matchAll(/_/g)].map(({ index }) => first.slice(0, index + 1))
  return prefixes.filter((prefix) => parts.every((part) => part.startsWith(prefix)))
}

/** Returns the longest shared prefix, but leaves the `s` to the user name `s_101`. */
function assignmentIn(parts: readonly string[]): string {
  const shared = sharedPrefixes(parts).at(-1) ?? ''
  const leavesNumbers = parts.every((part) => /^\d+$/.test(part.slice(shared.length)))
  return leavesNumbers ? shared.replace(/(?<=_)[a-z]+_$/i, '') : shared
}

type Metadata = Record<string, { ':submitters': Record<string, string | undefined>[] }>

/** Reads Gradescope's metadata. A group shares a row. If the text is damaged, the rows keep the folders' names. */
function submittersIn(text: string): Map<string, Identity> {
  const identities = new Map<string, Identity>()
  try {
    // This schema keeps an id's leading zeros.
    const metadata: Metadata = parse(text, { schema: 'failsafe', logLevel: 'error' }) ?? {}
    for (const [folder, { ':submitters': people }] of Object.entries(metadata)) {
      const name = people.map((person) => person[':name']).join('; ')
      const id = people.map((person) => person[':sid'] || person[':email'] || folder).join('; ')
      if (name) identities.set(folder, { name, id, platform: 'Gradescope', isCertain: true })
    }
    return identities
  } catch {
    return new Map()
  }
}

/** Returns no text if the file is missing, too large or unreadable. */
async function textOf(node: TreeNode | undefined): Promise<string> {
  if (!node || isFolderNode(node) || node.size > MAX_METADATA_BYTES) return ''
  try {
    return decodeLossily(await node.read())
  } catch {
    return ''
  }
}
