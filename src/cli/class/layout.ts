/**
 * Works out whose each thing in a folder or zip file is.
 *
 * 1. What a platform named is that student's, however deep it lies.
 * 2. Otherwise each script, folder and archive is a student's. Sections are opened, and so is a lone folder or zip file,
 *    unless it holds one student's work.
 * 3. Backups and handouts are known by a generic name, and are nobody's.
 */
import { dirname, join, resolve } from 'node:path'
import { hasScriptName } from '../../formats/script-file.ts'
import { isOtherArchive, OTHER_ARCHIVE, type Submission } from '../submission.ts'
import {
  type FolderNode,
  filesIn,
  isContainer,
  isFolderNode,
  isZip,
  MEGABYTE,
  openZip,
  type TreeNode,
  visibleChildren,
} from './file-tree.ts'
import { isScript, MAX_STUDENT_ZIP_BYTES, mayHoldScript, NOT_A_SCRIPT, unreadFile } from './hand-in.ts'
import { GRADESCOPE_METADATA, type Identity, identitiesIn, identityIn, stemOf } from './platforms.ts'

/** A file or folder, and whose it is. */
export interface Item {
  readonly node: TreeNode
  readonly owner: Owner | null
  /** Why it gets no row, unless it has an owner. */
  readonly skipReason?: string
  /** Who something without a script, such as `cy.pdf`, is named after. It counts only in a gradebook. */
  readonly author?: Owner
  /** The row of this zip file, which may be the whole class, if it cannot be opened. */
  readonly unread?: Submission
}

export interface Owner extends Identity {
  /** Tells namesakes apart, and the same student in two downloads. */
  readonly key: string
}

/** Is told what was assumed about a layout. */
export type OnNote = (note: string) => void

const MAX_DOWNLOAD_BYTES = 1000 * MEGABYTE

const NOT_A_STUDENT = "its name is not a student's. If it is someone's work, rename it after them."

/** What one person's project has at its top, and a class's download does not. */
const PROJECT_FILE = /^(\.git|\.github|\.gitignore|package\.json|src|docs?|tests?)$/
/** What is kept beside a class's work. A script among these is a tool's, such as `eslint.config.js`. */
const TEACHERS_FILE = /^(readme|licen[cs]e|index)\b|\.(csv|tsv|xlsx?|ods|json|ya?ml|log|sh|[cm]?js)$/i
const PICTURE = /\.(png|jpe?g|gif|svg|webp|avif|heic|bmp|tiff?)$/i
/** The end of `part1` or `submission_2`. */
const ATTEMPT_NUMBER = /(?<!\d)\d\d?$/
/** Words for a version or a part of someone's work, and for the teacher's material. */
const GENERIC_NAME =
  /^(draft|final|old|new|v|version|part|code|src|report|starter|skeleton|assignment|task|instruction|screenshot|picture|image|img|figure|fig|asset)s?[ _-]?\d{0,2}$/i
/** These are nobody's name, so they count anywhere, as in `lab3-handout` or `backup-2027-01-30`. */
const GENERIC_WORD = /handout|backup/i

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
    return [{ ...whole, unread: unreadFile(node.path, error) }]
  }
  if (isProject(folder)) return [whole]
  const items = itemsOfClass(folder, onNote)
  const owned = items.filter(({ owner }) => owner)
  const owner = owned[0]?.owner
  if (!owner) return isClass && items.some(({ author }) => author) ? items : [whole]
  if (countOwners(items) > 1 || owner.isCertain) return items
  if (!owned.every(({ node }) => isContainer(node))) {
    // An archive that cannot be opened may hold another student's script.
    const hasRival = items.some(
      ({ node, author }) => author && author.key !== owner.key && isArchive(node) && !contentsOf(node),
    )
    return owner.platform || isClass || hasRival ? items : [whole]
  }
  // The only folder or zip file is a wrapper, unless Canvas named it after its one student.
  const inner = owned.flatMap(({ node }) => itemsOf(node, onNote))
  const isWrapper = countOwners(inner) > 1
  if (owner.platform && !isWrapper) return items
  const others = items.filter(({ owner }) => !owner)
  return [...(isWrapper ? others.map(withoutAuthor) : others), ...inner]
}

/** Whether a name, such as `old.zip` or `screenshots`, is not a person's. */
export function isGenericName(name: string): boolean {
  return GENERIC_NAME.test(stemOf(name)) || GENERIC_WORD.test(name)
}

function wholeItem(node: TreeNode): Item {
  return { node, owner: ownerNamed(isFolderNode(node) ? node.name : stemOf(node.name), node) }
}

function itemsOfClass(folder: FolderNode, onNote: OnNote, isSection = false): Item[] {
  const children = visibleChildren(folder)
  const identities = identitiesIn(children)
  const unnamed = children.filter(({ name }) => !identities.has(name))
  const work = unnamed.filter(hasScript)
  const hasUnzippedWork = work.some((node) => !isZip(node))
  const extras = unnamed.filter(
    (node) => isGenericName(node.name) && (!work.includes(node) || (isZip(node) && hasUnzippedWork)),
  )
  const candidates = children.filter((node) => work.includes(node) || !extras.includes(node))
  const hasSections = !isSection && identities.size === 0 && isDividedIntoSections(candidates)
  if (hasSections)
    onNote(`Took the folders in ${folder.path} for sections, and each folder in those for a student.`)
  const sources = work.filter((node) => isSourceOf(node, work))
  // Several such zip files are students' own, beside the files that they were given to start from.
  const source = sources.length === 1 ? sources[0] : undefined
  const areScriptsLoose =
    hasUnzippedWork && work.filter(isContainer).every((node) => node === source || extras.includes(node))

  const items = children.flatMap((node): Item | Item[] => {
    const owner = ownerOf(node, identities.get(node.name))
    if (owner) return { node, owner }
    const inside = contentsOf(node)
    if (inside && ((hasSections && work.includes(node)) || holdsStudents(inside)))
      return itemsOfClass(inside, onNote, true)
    if (inside && node === source) return itemsOfClass(unwrapped(inside), onNote, true)
    if (extras.includes(node)) return { node, owner: null, skipReason: NOT_A_STUDENT }
    const isDocument = !isFolderNode(node) && !isArchive(node) && !work.includes(node)
    const isAside = isDocument || (areScriptsLoose && !work.includes(node) && isArchiveOrPictures(node))
    if (!isAside) return wholeItem(node)
    const isStudents = !isDocument || (!hasSections && !TEACHERS_FILE.test(node.name))
    const author = (isStudents && wholeItem(node).owner) || undefined
    return { node, owner: null, author, skipReason: describeLackOfScript(node) }
  })
  // A platform names every student's file.
  const isNamed = items.some(({ owner }) => owner?.platform)
  return isNamed ? items.map((item) => (children.includes(item.node) ? withoutAuthor(item) : item)) : items
}

function withoutAuthor(item: Item): Item {
  return isFolderNode(item.node) || isArchive(item.node) ? item : { ...item, author: undefined }
}

function isArchive(node: TreeNode): boolean {
  return isZip(node) || (!isFolderNode(node) && isOtherArchive(node.name))
}

function isArchiveOrPictures(node: TreeNode): boolean {
  if (!isFolderNode(node)) return isArchive(node)
  const files = filesIn(node)
  return files.length > 0 && files.every(({ name }) => PICTURE.test(name))
}

function describeLackOfScript(node: TreeNode): string {
  if (!isContainer(node)) return isOtherArchive(node.name) ? OTHER_ARCHIVE : NOT_A_SCRIPT
  try {
    open(node)
    return 'it has no script.'
  } catch (error) {
    return (error as Error).message
  }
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
    if (students.every(({ name }) => isGenericName(name))) return false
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

/** Whether a folder is a download or holds one: it has students that a platform named, or several clones. */
function holdsStudents(folder: FolderNode | null): boolean {
  if (!folder) return false
  const children = visibleChildren(folder)
  if (children.some(({ name }) => identityIn(name) || name === GRADESCOPE_METADATA)) return true
  const ids = new Set([...identitiesIn(children).values()].map(({ id }) => id))
  const folders = children.filter(isFolderNode)
  return ids.size > 1 || folders.filter(isClone).length > 1 || folders.some(holdsStudents)
}

/** Whether it is the zip file that most of the other work in its folder was unpacked from. One name may be chance. */
function isSourceOf(zip: TreeNode, work: readonly TreeNode[]): boolean {
  if (!isZip(zip)) return false
  const names = new Set(unwrapped(open(zip)).children.map(({ name }) => name))
  const others = work.filter(
    (node) => node !== zip && !(isFolderNode(node) && node.name === stemOf(zip.name)),
  )
  const shared = others.filter(({ name }) => names.has(name)).length
  return shared > 1 && 2 * shared > others.length
}

function unwrapped(folder: FolderNode): FolderNode {
  const [first, second] = visibleChildren(folder)
  return first && !second && isFolderNode(first) ? first : folder
}

function isClone({ children }: FolderNode): boolean {
  return children.some(({ name }) => name === '.git')
}

function hasProjectFile({ children }: FolderNode): boolean {
  return children.some(({ name }) => PROJECT_FILE.test(name))
}

/** A teacher may keep the class in a repository too, but that has several scripts, or zip files that are not backups. */
function isProject(folder: FolderNode): boolean {
  if (!hasProjectFile(folder) || holdsStudents(folder)) return false
  const files = visibleChildren(folder)
    .filter(({ name }) => !PROJECT_FILE.test(name))
    .flatMap(filesIn)
  const isBackup = (zip: TreeNode): boolean =>
    folder.children.includes(zip) &&
    isGenericName(zip.name) &&
    !holdsStudents(contentsOf(zip)) &&
    filesIn(folder).some(isScript)
  return files.filter(isZip).every(isBackup) && files.filter(isScript).length <= 1
}

function hasScript(node: TreeNode): boolean {
  const contents = isContainer(node) ? contentsOf(node) : node
  return contents !== null && mayHoldScript(contents)
}

/** @throws a `CliError` if it is not a zip file that can be read. */
function open(node: TreeNode): FolderNode {
  if (isFolderNode(node)) return node
  return openZip(node, node.depth === 0 ? MAX_DOWNLOAD_BYTES : MAX_STUDENT_ZIP_BYTES)
}

/** Returns null for a plain file, and for an unreadable zip file. */
function contentsOf(node: TreeNode): FolderNode | null {
  try {
    return isContainer(node) ? open(node) : null
  } catch {
    return null
  }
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
  return { name, id: null, key: resolve(isWholeName ? node.path : stemOf(node.path)) }
}
