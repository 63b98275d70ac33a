/**
 * Works out whose each thing in a folder or zip file is.
 *
 * 1. What a platform named is that student's, however deep it lies.
 * 2. Otherwise each script, folder and archive is a student's. Sections are opened, and so is a lone folder or zip file,
 *    unless it holds one student's work.
 * 3. What is named like a backup or a handout does not shape the class. Its contents decide whether it gets a row.
 */
import { dirname, resolve } from 'node:path'
import { hasScriptName } from '../../script-file.ts'
import { isOtherArchive, type Submission } from '../submission.ts'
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
import {
  genericWordIn,
  isWhollyGeneric,
  mayNamePerson,
  namesLateWork,
  namesSeveralPeople,
  sharedWordOf,
} from './generic-name.ts'
import {
  cannotBeOpened,
  isScript,
  MAX_STUDENT_ZIP_BYTES,
  mayHoldScript,
  NOT_A_SCRIPT,
  unreadFile,
} from './hand-in.ts'
import { filterInTurn, mapInTurn, someInTurn } from './in-turn.ts'
import { GRADESCOPE_METADATA, type Identity, identitiesIn, identityIn, stemOf } from './platforms.ts'

/** A file or folder, and whose it is. */
export interface Item {
  readonly node: TreeNode
  readonly owner: Owner | null
  /** Why it gets no row, unless it has an owner. */
  readonly skipReason?: string
  /** Who something without a script, such as `cy.pdf`, is named after. */
  readonly author?: Owner
  /** Whose row a backup or a handout becomes, if it may hold work that no other row has. */
  readonly extraOwner?: Owner
  /** The row of this zip file, which may be the whole class, if it cannot be opened. */
  readonly unread?: Submission
}

export interface Owner extends Identity {
  /** Tells namesakes apart, and the same student in two downloads. */
  readonly key: string
  /** Whether the name is that of a backup or a handout. */
  readonly hasGenericName?: boolean
}

/** Is told what was assumed about a layout. */
export type OnNote = (note: string) => void

const MAX_DOWNLOAD_BYTES = 1000 * MEGABYTE

/** What one person's project has at its top, and a class's download does not. */
const PROJECT_FILE = /^(\.git|\.github|\.gitignore|package\.json|src|docs?|tests?)$/
/** What is kept beside a class's work. A script among these is a tool's, such as `eslint.config.js`. */
const TEACHERS_FILE = /^(readme|licen[cs]e|index)\b|\.(csv|tsv|xlsx?|ods|json|ya?ml|log|sh|[cm]?js)$/i
const PICTURE = /\.(png|jpe?g|gif|svg|webp|avif|heic|bmp|tiff?)$/i
/** The end of `part1` or `submission_2`. */
const ATTEMPT_NUMBER = /(?<!\d)\d\d?$/

/**
 * Looks inside a folder or zip file that may be a class, one student's work, or a wrapper around either.
 * With a single script, it is taken for one student's unless it `isClass`.
 */
export async function itemsOf(node: TreeNode, onNote: OnNote, isClass = false): Promise<Item[]> {
  const whole = wholeItem(node)
  let folder: FolderNode
  try {
    folder = await open(node)
  } catch (error) {
    return [{ ...whole, unread: unreadFile(node.path, error) }]
  }
  if (await isProject(folder)) return [whole]
  const items = await itemsOfClass(folder, onNote)
  const owned = items.filter(({ owner }) => owner)
  const owner = owned[0]?.owner
  if (!owner) return isClass && items.some(({ author }) => author) ? items : [whole]
  if (countOwners(items) > 1 || owner.isCertain) return items
  if (!owned.every(({ node }) => isContainer(node))) {
    // An archive that cannot be opened may hold another student's script.
    const hasRival = await someInTurn(
      items,
      async ({ node, author }) =>
        author !== undefined && author.key !== owner.key && isArchive(node) && !(await contentsOf(node)),
    )
    return owner.platform || isClass || hasRival || hasSeveralStudents(items) ? items : [whole]
  }
  // The only folder or zip file is a wrapper, unless Canvas named it after its one student.
  const inner = (await mapInTurn(owned, ({ node }) => itemsOf(node, onNote))).flat()
  const isWrapper = countOwners(inner) > 1
  if (owner.platform && !isWrapper) return items
  const others = items.filter(({ owner }) => !owner)
  return [...(isWrapper ? await mapInTurn(others, withoutAuthor) : others), ...inner]
}

export function hasSeveralStudents(items: readonly Item[]): boolean {
  const extras = items.filter(({ node, extraOwner }) => extraOwner && isArchive(node))
  return countOwners(items) > 1 || namesSeveralPeople(extras.map(({ node }) => node.name))
}

function wholeItem(node: TreeNode): Item {
  return { node, owner: namesakeOf(node) }
}

function namesakeOf(node: TreeNode): Owner {
  return ownerNamed(isFolderNode(node) ? node.name : stemOf(node.name), node)
}

/** Returns what is named like a backup or a handout. A word that all siblings share says nothing about any of them. */
function genericAmong(nodes: readonly TreeNode[], work: readonly TreeNode[]): TreeNode[] {
  const siblings = nodes.filter((node) => work.includes(node) || isFolderNode(node) || isArchive(node))
  const namesOf = (some: readonly TreeNode[]): string[] => some.map(({ name }) => name)
  // With one script among them, `part1` and `part2` are not a class.
  const shared =
    sharedWordOf(namesOf(work)) ?? sharedWordOf(namesOf(siblings).filter((name) => !isWhollyGeneric(name)))
  return nodes.filter(({ name }) => {
    const word = genericWordIn(name)
    // Beside `lab3-handout-ada` and `lab3-handout-bob`, `lab3-handout.pdf` is still the handout.
    const isOriginal = siblings
      .filter((other) => genericWordIn(other.name) === word)
      .every((other) => spacedWords(other.name).includes(spacedWords(stemOf(name))))
    return word !== undefined && (word !== shared || isOriginal)
  })
}

/** Puts a space around each word and number, so that `dan` is not found in `daniel`. */
function spacedWords(name: string): string {
  const words = name.match(/\p{L}+|\d+/gu) ?? []
  return ` ${words.join(' ')} `
}

async function itemsOfClass(folder: FolderNode, onNote: OnNote, isSection = false): Promise<Item[]> {
  const children = visibleChildren(folder)
  const identities = await identitiesIn(children)
  const unnamed = children.filter(({ name }) => !identities.has(name))
  const work = await filterInTurn(unnamed, hasScript)
  const hasUnzippedWork = work.some((node) => !isZip(node))
  const generic = genericAmong(
    children,
    children.filter((node) => identities.has(node.name) || work.includes(node)),
  )
  const extras = generic.filter((node) => !work.includes(node) || (isZip(node) && hasUnzippedWork))
  const sections = isSection || identities.size > 0 ? [] : await sectionsAmong(children, work, generic)
  const hasSections = sections.length > 0
  if (hasSections)
    onNote(`Took the folders in ${folder.path} for sections, and each folder in those for a student.`)
  const sources = await filterInTurn(work, (node) => isSourceOf(node, work))
  // Several such zip files are students' own, beside the files that they were given to start from.
  const source = sources.length === 1 ? sources[0] : undefined
  const areScriptsLoose =
    hasUnzippedWork && work.filter(isContainer).every((node) => node === source || extras.includes(node))

  const itemsOfChild = async (node: TreeNode): Promise<Item | Item[]> => {
    const owner = ownerOf(node, identities.get(node.name))
    if (owner) return { node, owner }
    const inside = await contentsOf(node)
    if (inside && (sections.includes(node) || (await holdsStudents(inside)) || (await isLateSection(node))))
      return itemsOfClass(inside, onNote, true)
    if (inside && node === source) return itemsOfClass(unwrapped(inside), onNote, true)
    const hasGenericName = generic.includes(node) && !hasScriptName(node.name)
    const namesake = { ...namesakeOf(node), hasGenericName }
    if (extras.includes(node)) return { node, owner: null, extraOwner: namesake }
    const isDocument = !isFolderNode(node) && !isArchive(node) && !work.includes(node)
    const isAside = isDocument || (areScriptsLoose && !work.includes(node) && isArchiveOrPictures(node))
    if (!isAside) return { node, owner: namesake }
    const isStudents = !isDocument || (!hasSections && !TEACHERS_FILE.test(node.name))
    const skipReason = isDocument ? NOT_A_SCRIPT : 'it has no script.'
    return { node, owner: null, author: isStudents ? namesake : undefined, skipReason }
  }
  const items = (await mapInTurn(children, itemsOfChild)).flat()
  // A platform names every student's file.
  const isNamed = items.some(({ owner }) => owner?.platform)
  return isNamed
    ? mapInTurn(items, async (item) => (children.includes(item.node) ? withoutAuthor(item) : item))
    : items
}

async function withoutAuthor(item: Item): Promise<Item> {
  const { node } = item
  const mayHoldWork = isFolderNode(node) || isArchive(node) || (await cannotBeOpened(node))
  return mayHoldWork ? item : { ...item, author: undefined }
}

function isArchive(node: TreeNode): boolean {
  return isZip(node) || (!isFolderNode(node) && isOtherArchive(node.name))
}

function isArchiveOrPictures(node: TreeNode): boolean {
  if (!isFolderNode(node)) return isArchive(node)
  const files = filesIn(node)
  return files.length > 0 && files.every(({ name }) => PICTURE.test(name))
}

/** Returns the sections of a class, if it has any. A handout with a script may lie beside them. */
async function sectionsAmong(
  nodes: readonly TreeNode[],
  work: readonly TreeNode[],
  generic: readonly TreeNode[],
): Promise<TreeNode[]> {
  const withGenericWork = nodes.filter((node) => work.includes(node) || !generic.includes(node))
  const withoutGeneric = nodes.filter((node) => !generic.includes(node))
  for (const candidates of [withGenericWork, withoutGeneric])
    if (await isDividedIntoSections(candidates)) return candidates.filter((node) => work.includes(node))
  return []
}

/**
 * Whether the layout is like `A/ada/`, `A/bob/` and `B/cy/`: the folders keep their scripts in further folders, at least
 * half of them in several, and those all have different names, unlike `src` or `part1` and `part2`.
 */
export async function isDividedIntoSections(nodes: readonly TreeNode[]): Promise<boolean> {
  const isWork = (node: TreeNode): boolean => isZip(node) || hasScriptName(node.name)
  const sections: string[][] = []
  let hasDownload = false
  for (const node of nodes.filter(isContainer)) {
    const inside = await contentsOf(node)
    if (!inside) continue
    if (hasProjectFile(inside)) return false
    hasDownload ||= await holdsStudents(inside)
    const children = visibleChildren(inside)
    if (children.some(isWork)) return false
    const students = children.filter((child) => filesIn(child).some(isWork))
    if (!students.some(({ name }) => mayNamePerson(name))) return false
    sections.push(students.map(({ name }) => name.toLowerCase().replace(ATTEMPT_NUMBER, '')))
  }
  // Beside a download, a folder with one folder in it is a late student's.
  if (hasDownload && (sections.length < 2 || sections.some((students) => students.length < 2))) return false
  const names = sections.flat()
  const scriptCount = nodes.filter(({ name }) => hasScriptName(name)).length
  return (
    sections.length + scriptCount > 1 &&
    names.length > scriptCount &&
    new Set(names).size === names.length &&
    2 * sections.filter((students) => students.length > 1).length >= sections.length
  )
}

/** Whether it is a folder or zip file such as `late`, with work that is named after people. */
export async function isLateSection(node: TreeNode): Promise<boolean> {
  const inside = namesLateWork(node.name) ? await contentsOf(node) : null
  return inside !== null && visibleChildren(inside).some(({ name }) => mayNamePerson(stemOf(name)))
}

/** Whether a folder is a download or holds one: it has students that a platform named, or several clones. */
async function holdsStudents(folder: FolderNode | null): Promise<boolean> {
  if (!folder) return false
  const children = visibleChildren(folder)
  if (children.some(({ name }) => identityIn(name) || name === GRADESCOPE_METADATA)) return true
  const ids = new Set([...(await identitiesIn(children)).values()].map(({ id }) => id))
  const folders = children.filter(isFolderNode)
  return ids.size > 1 || folders.filter(isClone).length > 1 || someInTurn(folders, holdsStudents)
}

/** Whether it is the zip file that most of the other work in its folder was unpacked from. One name may be chance. */
async function isSourceOf(zip: TreeNode, work: readonly TreeNode[]): Promise<boolean> {
  if (!isZip(zip)) return false
  const names = new Set(unwrapped(await open(zip)).children.map(({ name }) => name))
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

export function isClone({ children }: FolderNode): boolean {
  return children.some(({ name }) => name === '.git')
}

function hasProjectFile({ children }: FolderNode): boolean {
  return children.some(({ name }) => PROJECT_FILE.test(name))
}

/** A teacher may keep the class in a repository too, but that has several scripts, or zip files that are not backups. */
async function isProject(folder: FolderNode): Promise<boolean> {
  if (!hasProjectFile(folder) || (await holdsStudents(folder))) return false
  const files = visibleChildren(folder)
    .filter(({ name }) => !PROJECT_FILE.test(name))
    .flatMap(filesIn)
  const isBackup = async (zip: TreeNode): Promise<boolean> =>
    folder.children.includes(zip) &&
    genericWordIn(zip.name) !== undefined &&
    !(await holdsStudents(await contentsOf(zip))) &&
    someInTurn(filesIn(folder), isScript)
  const zips = files.filter(isZip)
  if (namesSeveralPeople(zips.map(({ name }) => name))) return false
  for (const zip of zips) if (!(await isBackup(zip))) return false
  return (await filterInTurn(files, isScript)).length <= 1
}

async function hasScript(node: TreeNode): Promise<boolean> {
  const contents = isContainer(node) ? await contentsOf(node) : node
  return contents !== null && mayHoldScript(contents)
}

/** @throws a `CliError` if it is not a zip file that can be read. */
async function open(node: TreeNode): Promise<FolderNode> {
  if (isFolderNode(node)) return node
  return openZip(node, node.depth === 0 ? MAX_DOWNLOAD_BYTES : MAX_STUDENT_ZIP_BYTES)
}

/** Returns null for a plain file, and for an unreadable zip file. */
async function contentsOf(node: TreeNode): Promise<FolderNode | null> {
  try {
    return isContainer(node) ? await open(node) : null
  } catch {
    return null
  }
}

function countOwners(items: readonly Item[]): number {
  return new Set(items.flatMap(({ owner }) => owner?.key ?? [])).size
}

export function ownerOf({ path }: Pick<TreeNode, 'path'>, identity: Identity | undefined): Owner | null {
  return identity ? { ...identity, key: resolve(dirname(path), `${identity.name}_${identity.id}`) } : null
}

/** `ada.js`, `ada.zip` and the folder `ada` are the same student's. */
export function ownerNamed(name: string, node: TreeNode): Owner {
  const isWholeName = isFolderNode(node) || (name === node.path && !isZip(node))
  // A hidden file's path does not end in the name that it goes by.
  const key = isWholeName ? resolve(node.path) : resolve(dirname(node.path), stemOf(node.name))
  return { name, id: null, key }
}
