/** Works out whose each thing in a folder or zip file is: a platform's download, sections, or something for each student. */
import { dirname, join, resolve } from 'node:path'
import { hasScriptName } from '../../formats/script-file.ts'
import { isOtherArchive } from '../submission.ts'
import {
  type FolderNode,
  isFolderNode,
  isZip,
  MEGABYTE,
  openZip,
  type TreeNode,
  visibleChildren,
} from './file-tree.ts'
import { filesIn, isScript, MAX_STUDENT_ZIP_BYTES } from './hand-in.ts'
import { GRADESCOPE_METADATA, type Identity, identitiesIn, identityIn, stemOf } from './platforms.ts'

/** A file or folder, and whose it is. */
export interface Item {
  readonly node: TreeNode
  readonly owner: Owner | null
  /** Who a file without a script, such as `cy.pdf`, is named after. It counts only in a gradebook. */
  readonly author?: Owner
  /** Why this zip file, which may be the whole class, cannot be opened. */
  readonly problem?: string
}

export interface Owner extends Identity {
  /** Tells namesakes apart, and the same student in two downloads. */
  readonly key: string
}

/** Is told what was assumed about a layout. */
export type OnNote = (note: string) => void

const MAX_DOWNLOAD_BYTES = 1000 * MEGABYTE

/** What one person's project has at its top, and a class's download does not. */
const PROJECT_FILE = /^(\.git|\.github|\.gitignore|package\.json|src|docs?|tests?)$/
/** What is kept beside a class's work. A script among these is a tool's, such as `eslint.config.js`. */
const TEACHERS_FILE = /^(readme|licen[cs]e|index)\b|\.(csv|tsv|xlsx?|ods|json|ya?ml|log|sh|[cm]?js)$/i
/** The end of `part1` or `submission_2`. */
const ATTEMPT_NUMBER = /(?<!\d)\d\d?$/

/**
 * Looks inside a folder or zip file that may be a class, one student's work, or a wrapper around either.
 * With a single script, it is taken for one student's unless it `isClass`.
 */
export function itemsOf(node: TreeNode, onNote: OnNote, isClass = false): Item[] {
  const whole = wholeItem(node)
  let folder: FolderNode
  try {
    folder = open(node)
  } catch (error) {
    return [{ ...whole, problem: (error as Error).message }]
  }
  if (isProject(folder)) return [whole]
  const items = itemsOfClass(folder, onNote)
  const owned = items.filter(({ owner }) => owner)
  const owner = owned[0]?.owner
  if (!owner) return isClass && items.some(({ author }) => author) ? items : [whole]
  if (countOwners(items) > 1 || owner.isCertain) return items
  // The only folder or zip file is a wrapper, unless Canvas named it after its one student.
  const hasCanvasName = owner.id !== null
  if (!owned.every(({ node }) => isContainer(node))) return hasCanvasName || isClass ? items : [whole]
  const inner = owned.flatMap(({ node }) => itemsOf(node, onNote))
  const isWrapper = countOwners(inner) > 1
  if (hasCanvasName && !isWrapper) return items
  const others = items.filter(({ owner }) => !owner)
  return [...(isWrapper ? others.map(withoutAuthor) : others), ...inner]
}

function wholeItem(node: TreeNode): Item {
  return { node, owner: ownerNamed(isFolderNode(node) ? node.name : stemOf(node.name), node) }
}

/** Unless the platform's name says whose it is, each folder, archive and file is a student's. */
function itemsOfClass(folder: FolderNode, onNote: OnNote, isSection = false): Item[] {
  const children = visibleChildren(folder)
  const identities = identitiesIn(children)
  const hasSections = !isSection && identities.size === 0 && isDividedIntoSections(children)
  if (hasSections)
    onNote(`Took the folders in ${folder.path} for sections, and each folder in those for a student.`)
  const items = children.flatMap((node): Item | Item[] => {
    const owner = ownerOf(node, identities.get(node.name))
    if (owner) return { node, owner }
    const inside = contentsOf(node)
    if (inside && (hasSections || holdsStudents(inside))) return itemsOfClass(inside, onNote, true)
    if (isFolderNode(node) || isZip(node) || isOtherArchive(node.name) || isScript(node))
      return wholeItem(node)
    const isStudents = !hasSections && !TEACHERS_FILE.test(node.name)
    return { node, owner: null, author: isStudents ? ownerNamed(stemOf(node.name), node) : undefined }
  })
  // A platform names every student's file.
  const isNamed = items.some(({ owner }) => owner && isFromPlatform(owner))
  return isNamed ? items.map((item) => (children.includes(item.node) ? withoutAuthor(item) : item)) : items
}

function withoutAuthor(item: Item): Item {
  return { ...item, author: undefined }
}

/** Whether a folder is a class or a section of one: it has students that a platform named, or several clones. */
function holdsStudents(folder: FolderNode): boolean {
  const children = visibleChildren(folder)
  if (children.some(({ name }) => identityIn(name) || name === GRADESCOPE_METADATA)) return true
  const ids = new Set([...identitiesIn(children).values()].map(({ id }) => id))
  const folders = children.filter(isFolderNode)
  return ids.size > 1 || folders.filter(isClone).length > 1 || folders.some(holdsStudents)
}

/**
 * Whether the layout is like `A/ada/`, `A/bob/` and `B/cy/`: the folders keep their scripts in further folders, at least
 * half of them in several, and those all have different names, unlike `src` or `part1` and `part2`.
 */
function isDividedIntoSections(nodes: readonly TreeNode[]): boolean {
  const isWork = (node: TreeNode): boolean => isZip(node) || hasScriptName(node.name)
  const sections: string[][] = []
  for (const node of nodes.filter(isContainer)) {
    const inside = contentsOf(node)
    if (!inside || holdsStudents(inside) || hasProjectFile(inside)) return false
    const children = visibleChildren(inside)
    if (children.some(isWork)) return false
    const students = children.filter((child) => filesIn(child).some(isWork))
    if (students.length === 0) return false
    sections.push(students.map(({ name }) => name.toLowerCase().replace(ATTEMPT_NUMBER, '')))
  }
  const names = sections.flat()
  const scriptCount = nodes.filter(({ name }) => hasScriptName(name)).length
  return (
    sections.length + scriptCount > 1 &&
    names.length > scriptCount &&
    new Set(names).size === names.length &&
    2 * sections.filter((students) => students.length > 1).length >= sections.length
  )
}

function isClone({ children }: FolderNode): boolean {
  return children.some(({ name }) => name === '.git')
}

function hasProjectFile({ children }: FolderNode): boolean {
  return children.some(({ name }) => PROJECT_FILE.test(name))
}

/** A teacher may keep the class in a repository too, but that has zip files or several scripts. */
function isProject(folder: FolderNode): boolean {
  if (!hasProjectFile(folder) || holdsStudents(folder)) return false
  const files = visibleChildren(folder)
    .filter(({ name }) => !PROJECT_FILE.test(name))
    .flatMap(filesIn)
  return !files.some(isZip) && files.filter(isScript).length <= 1
}

/** @throws a `CliError` if it is not a zip file that can be read. */
function open(node: TreeNode): FolderNode {
  if (isFolderNode(node)) return node
  return openZip(node, node.depth === 0 ? MAX_DOWNLOAD_BYTES : MAX_STUDENT_ZIP_BYTES)
}

/** Returns null for a plain file, and for an unreadable zip file, whose row gives the cause. */
function contentsOf(node: TreeNode): FolderNode | null {
  try {
    return isContainer(node) ? open(node) : null
  } catch {
    return null
  }
}

export function isContainer(node: TreeNode): boolean {
  return isFolderNode(node) || isZip(node)
}

export function isFromPlatform({ id, isCertain }: Identity): boolean {
  return isCertain || id !== null
}

export function countOwners(items: readonly Item[]): number {
  return new Set(items.flatMap(({ owner }) => owner?.key ?? [])).size
}

export function ownerOf({ path }: Pick<TreeNode, 'path'>, identity: Identity | undefined): Owner | null {
  return identity ? { ...identity, key: join(dirname(path), `${identity.name}_${identity.id}`) } : null
}

/** `ada.js`, `ada.zip` and the folder `ada` are the same student's. */
export function ownerNamed(name: string, node: TreeNode): Owner {
  const isWholeName = isFolderNode(node) || (name === node.path && !isZip(node))
  return { name, id: null, isCertain: false, key: resolve(isWholeName ? node.path : stemOf(node.path)) }
}
