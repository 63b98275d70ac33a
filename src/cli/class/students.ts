/** Divides the `grade` command's arguments among students: a platform's download, a folder for each, or single files. */
import { dirname, join, resolve, sep } from 'node:path'
import type { Context } from '../context.ts'
import { readBytes } from '../input.ts'
import { expandPatterns } from '../paths.ts'
import { isOtherArchive, type Submission, submissionOf } from '../submission.ts'
import {
  type FolderNode,
  isFolderNode,
  isZip,
  MEGABYTE,
  openZip,
  type TreeNode,
  treeAt,
  visibleChildren,
} from './file-tree.ts'
import {
  filesIn,
  isScript,
  MAX_STUDENT_ZIP_BYTES,
  NOT_A_SCRIPT,
  type OnSkip,
  submissionsIn,
} from './hand-in.ts'
import { type Identity, identitiesIn, identityIn, stemOf } from './platforms.ts'

export interface Student extends Identity {
  /** Never empty. */
  readonly submissions: readonly Submission[]
}

/** A file or folder, and whose it is. */
interface Item {
  readonly node: TreeNode
  readonly owner: Owner | null
  /** Why this zip file, which may be the whole class, cannot be opened. */
  readonly problem?: string
}

interface Owner extends Identity {
  /** Tells namesakes apart, and the same student in two downloads. */
  readonly key: string
}

interface HandIn {
  readonly owner: Owner
  /** What gets a row in any case, such as a file that the command line names. */
  readonly submissions: Submission[]
  /** What is still to be searched for scripts. */
  readonly nodes: TreeNode[]
}

const MAX_DOWNLOAD_BYTES = 1000 * MEGABYTE

/** What one person's project has at its top, and a class's download does not. */
const PROJECT_FILE = /^(\.git|\.github|\.gitignore|package\.json|src|docs?|tests?)$/

/** Returns each student once, in the order of the arguments. Files that get no row are named on standard error. */
export async function findStudents(args: readonly string[], context: Context): Promise<Student[]> {
  const onSkip: OnSkip = (path, reason) => context.stderr(`Skipped ${path}: ${reason}\n`)
  const roots = expandPatterns(args).map(treeAt)
  // A lone folder or zip file with a name like Canvas's may be the whole class.
  const identities = identitiesIn(
    roots.filter((root) => roots.length > 1 || !isContainer(root)).map(({ name }) => name),
  )
  const students = new Map<string, HandIn>()
  const studentOf = (owner: Owner): HandIn => {
    const student = students.get(owner.key) ?? { owner, nodes: [], submissions: [] }
    students.set(owner.key, student)
    return student
  }
  const add = ({ node, owner, problem }: Item): void => {
    if (!owner) onSkip(node.path, NOT_A_SCRIPT)
    else if (problem === undefined) studentOf(owner).nodes.push(node)
    else {
      context.stderr(`${node.path}: ${problem}\n`)
      studentOf(owner).submissions.push({ path: node.path, problem })
    }
  }
  for (const root of roots) {
    const owner = ownerInPath(root.path) ?? ownerOf(root, identities.get(root.name) ?? identityIn(root.name))
    if (!isContainer(root)) {
      studentOf(owner ?? ownerNamed(root.path, root)).submissions.push(
        await readNamedFile(root.path, context),
      )
      continue
    }
    const items = owner ? [{ node: root, owner }] : itemsOfArgument(root, roots.length)
    for (const item of items) add(item)
  }
  return [...students.values()].map(({ owner: { name, id }, nodes, submissions }) => ({
    name,
    id,
    submissions: nodes.length > 0 ? [...submissions, ...submissionsIn(nodes, onSkip)] : submissions,
  }))
}

/** A file that the command line names always gets a row. It may be standard input or a pipe. */
async function readNamedFile(path: string, context: Context): Promise<Submission> {
  try {
    return submissionOf(path, await readBytes(path, context, false))
  } catch (error) {
    return { path, problem: (error as Error).message }
  }
}

function itemsOfArgument(root: TreeNode, argumentCount: number): Item[] {
  const items = itemsOf(root)
  const isUnnamed = items.every(({ node, owner }) => !owner?.id && !identityIn(node.name))
  if (argumentCount === 1 || !isUnnamed || countOwners(items) > 1) return items
  // In `class/*`, the argument names the student better than a folder inside it does.
  return items.map((item) => ({ ...item, owner: ownerNamed(root.path, root) }))
}

/** Looks inside a folder or zip file that may be a class, one student's work, or a wrapper around either. */
function itemsOf(node: TreeNode): Item[] {
  const whole = { node, owner: ownerNamed(isFolderNode(node) ? node.name : stemOf(node.name), node) }
  let folder: FolderNode
  try {
    folder = isFolderNode(node)
      ? node
      : openZip(node, node.depth === 0 ? MAX_DOWNLOAD_BYTES : MAX_STUDENT_ZIP_BYTES)
  } catch (error) {
    return [{ ...whole, problem: (error as Error).message }]
  }
  if (isProject(folder)) return [whole]
  const items = itemsOfClass(folder)
  const [only, ...others] = items.filter(({ owner }) => owner)
  if (!only) return [whole]
  if (others.length > 0 || identityIn(only.node.name)) return items
  // The only folder or zip file is a wrapper, unless Canvas named it after its one student.
  const hasCanvasName = only.owner?.id !== null
  if (!isContainer(only.node)) return hasCanvasName ? items : [whole]
  const inner = itemsOf(only.node)
  if (hasCanvasName && countOwners(inner) < 2) return items
  return [...items.filter((item) => item !== only), ...inner]
}

/** Unless the platform's name says whose it is, each folder, archive and script is a student's. */
function itemsOfClass(folder: FolderNode): Item[] {
  const children = visibleChildren(folder)
  const identities = identitiesIn(children.map(({ name }) => name))
  return children.flatMap((node): Item | Item[] => {
    if (isFolderNode(node) && !identityIn(node.name) && holdsStudents(node)) return itemsOfClass(node)
    const owner = ownerOf(node, identities.get(node.name))
    if (owner) return { node, owner }
    if (isFolderNode(node)) return { node, owner: ownerNamed(node.name, node) }
    const isWork = isZip(node) || isOtherArchive(node.name) || isScript(node)
    return { node, owner: isWork ? ownerNamed(stemOf(node.name), node) : null }
  })
}

/** Whether a folder is a class or a section of one: it has students that a platform named, or several clones. */
function holdsStudents(folder: FolderNode): boolean {
  const children = visibleChildren(folder)
  const names = children.map(({ name }) => name)
  if (names.some(identityIn)) return true
  const ids = new Set([...identitiesIn(names).values()].map(({ id }) => id))
  const folders = children.filter(isFolderNode)
  return ids.size > 1 || folders.filter(isClone).length > 1 || folders.some(holdsStudents)
}

function isClone({ children }: FolderNode): boolean {
  return children.some(({ name }) => name === '.git')
}

/** A teacher may keep the class in a repository too, but that has zip files or several scripts. */
function isProject(folder: FolderNode): boolean {
  if (!folder.children.some(({ name }) => PROJECT_FILE.test(name)) || holdsStudents(folder)) return false
  const files = visibleChildren(folder)
    .filter(({ name }) => !PROJECT_FILE.test(name))
    .flatMap(filesIn)
  return !files.some(isZip) && files.filter(isScript).length <= 1
}

function isContainer(node: TreeNode): boolean {
  return isFolderNode(node) || isZip(node)
}

function countOwners(items: readonly Item[]): number {
  return new Set(items.flatMap(({ owner }) => owner?.key ?? [])).size
}

function ownerOf({ path }: Pick<TreeNode, 'path'>, identity: Identity | undefined): Owner | null {
  return identity ? { ...identity, key: join(dirname(path), `${identity.name}_${identity.id}`) } : null
}

/** `ada.js`, `ada.zip` and the folder `ada` are the same student's. */
function ownerNamed(name: string, node: TreeNode): Owner {
  const isWholeName = isFolderNode(node) || (name === node.path && !isZip(node))
  return { name, id: null, key: resolve(isWholeName ? node.path : stemOf(node.path)) }
}

/** A pattern may reach into a student's folder. */
function ownerInPath(path: string): Owner | null {
  const folders = dirname(join(path)).split(sep)
  const index = folders.findIndex(identityIn)
  return ownerOf({ path: folders.slice(0, index + 1).join(sep) }, identityIn(folders[index] ?? ''))
}
