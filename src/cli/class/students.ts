/** Divides the `grade` command's arguments among students, and says what it had to assume. */
import { existsSync } from 'node:fs'
import { dirname, join, resolve, sep } from 'node:path'
import { showControls } from '../../sim/core/input/control-characters.ts'
import type { Context } from '../context.ts'
import { readBytes } from '../input.ts'
import { expandPatterns } from '../paths.ts'
import { type Submission, submissionOf } from '../submission.ts'
import { type TreeNode, treeAt } from './file-tree.ts'
import { filesIn, NOT_A_SCRIPT, type OnSkip, submissionsIn } from './hand-in.ts'
import {
  countOwners,
  type Item,
  isContainer,
  isFromPlatform,
  itemsOf,
  type OnNote,
  type Owner,
  ownerNamed,
  ownerOf,
} from './layout.ts'
import { GRADESCOPE_METADATA, type Identity, identitiesIn, identityIn, stemOf } from './platforms.ts'

export interface Student extends Pick<Identity, 'name' | 'id'> {
  /** Never empty. */
  readonly submissions: readonly Submission[]
}

interface HandIn {
  readonly owner: Owner
  /** What gets a row in any case, such as a file that the command line names. */
  readonly submissions: Submission[]
  /** What is still to be searched for scripts. */
  readonly nodes: TreeNode[]
}

/**
 * Returns each student once, in the order of the arguments. Files that get no row are named on standard error.
 * In a gradebook, a lone file without a script is a student's too.
 */
export async function findStudents(
  args: readonly string[],
  context: Context,
  { isGradebook = false } = {},
): Promise<Student[]> {
  const onNote: OnNote = (note) => context.stderr(`${showControls(note)}\n`)
  const onSkip: OnSkip = (path, reason) => onNote(`Skipped ${path}: ${reason}`)
  const roots = expandPatterns(args).map(treeAt)
  const items = itemsOfArguments(roots, onNote, isGradebook)
  const handIns = new Map<string, HandIn>()
  for (const item of withoutUnpackedCopies(items, onNote)) {
    const { node, author, problem } = item
    const owner = item.owner ?? (isGradebook ? author : null)
    if (!owner) {
      onSkip(node.path, NOT_A_SCRIPT)
      continue
    }
    const handIn = handIns.get(owner.key) ?? { owner, nodes: [], submissions: [] }
    handIns.set(owner.key, handIn)
    if (problem !== undefined) {
      onNote(`${node.path}: ${problem}`)
      handIn.submissions.push({ path: node.path, problem })
    } else if (isContainer(node) || !roots.includes(node)) handIn.nodes.push(node)
    else handIn.submissions.push(await readNamedFile(node.path, context))
  }
  return [...handIns.values()].map((handIn) => {
    const { owner, nodes, submissions } = handIn
    if (nodes.length > 0) submissions.push(...submissionsIn(nodes, onSkip))
    if (isGradebook && mayBeSeveralStudents(handIn, handIns.size)) onNote(describeMerge(handIn, roots))
    return { name: owner.name, id: owner.id, submissions }
  })
}

/** A file that the command line names always gets a row. It may be standard input or a pipe. */
async function readNamedFile(path: string, context: Context): Promise<Submission> {
  try {
    return submissionOf(path, await readBytes(path, context, false))
  } catch (error) {
    return { path, problem: (error as Error).message }
  }
}

function itemsOfArguments(roots: readonly TreeNode[], onNote: OnNote, isGradebook: boolean): Item[] {
  // A lone folder or zip file with a name like Canvas's may be the whole class.
  const identities = identitiesIn(roots.filter((root) => roots.length > 1 || !isContainer(root)))
  return roots.flatMap((root): Item | Item[] => {
    const owner = ownerInPath(root.path) ?? ownerOf(root, identities.get(root.name) ?? identityIn(root.name))
    const whole = { node: root, owner: owner ?? ownerNamed(root.path, root) }
    if (owner || !isContainer(root)) return whole
    const items = itemsOf(root, onNote, roots.length === 1)
    // Even a class without any script has a row.
    if (!isGradebook && countOwners(items) === 0) return whole
    if (roots.length === 1 || items.some(({ owner }) => owner && isFromPlatform(owner))) return items
    // In `class/*`, the argument names the student better than a folder inside it does.
    if (countOwners(items) < 2) return items.map((item) => ({ ...item, owner: whole.owner }))
    if (isGradebook)
      onNote(
        `Took ${root.path} for several students' work. If it is one student's, give only the folder around it.`,
      )
    return items
  })
}

/** A pattern may reach into a student's folder. */
function ownerInPath(path: string): Owner | null {
  const folders = dirname(join(path)).split(sep)
  for (const [index, name] of folders.entries()) {
    const folder = folders.slice(0, index + 1).join(sep)
    const identity = identityIn(name, existsSync(join(dirname(folder), GRADESCOPE_METADATA)))
    if (identity) return ownerOf({ path: folder }, identity)
  }
  return null
}

/** Leaves out whatever a download's zip file has that was also unpacked beside it. */
function withoutUnpackedCopies(items: readonly Item[], onNote: OnNote): Item[] {
  const zips = new Set<string>()
  const kept = items.filter(({ node, owner }) => {
    const zip = zipAround(node.path)
    if (zip === undefined) return true
    // Only a platform's name is sure to be the same student's in a folder of another name.
    const place = resolve(owner && isFromPlatform(owner) ? dirname(zip) : stemOf(zip)) + sep
    const isCopy = ({ name, path }: TreeNode): boolean =>
      name === node.name && zipAround(path) === zipAround(zip) && resolve(path).startsWith(place)
    if (!items.some((other) => isCopy(other.node))) return true
    zips.add(zip)
    return false
  })
  for (const zip of zips)
    onNote(
      `Skipped the files in ${zip} that are also unpacked beside it. To grade those instead, give only the zip file.`,
    )
  return kept
}

/** Returns the path of the innermost zip file that a path goes through. */
function zipAround(path: string): string | undefined {
  return /^.*\.zip(?=[\\/].)/i.exec(path)?.[0]
}

function mayBeSeveralStudents({ owner, nodes, submissions }: HandIn, studentCount: number): boolean {
  const isOneCanvasUpload = owner.id !== null && nodes.length === 1
  if (owner.isCertain || isOneCanvasUpload) return false
  if (new Set(submissions.flatMap(({ text }) => text ?? [])).size > 1) return true
  // A folder with `ada.js` and `bob.pdf` looks like one with a script and its report.
  return studentCount === 1 && nodes.some((node) => isContainer(node) && filesIn(node).length > 1)
}

function describeMerge({ owner, nodes, submissions }: HandIn, roots: readonly TreeNode[]): string {
  const folder = owner.id === null ? nodes.find(isContainer) : undefined
  if (!folder || roots.includes(folder)) {
    const paths = folder?.path ?? submissions.map(({ path }) => path).join(', ')
    return `Took ${paths} for one student's work. If not, grade the files one at a time, or leave out --csv.`
  }
  const remedy = zipAround(folder.path)
    ? 'unpack the zip file, and give that path instead.'
    : `run: grade --csv "${folder.path}"`
  return `Took ${folder.path} for one student's work. If it holds several students, ${remedy}`
}
