/** Divides the `grade` command's arguments among students. */
import { existsSync, readdirSync } from 'node:fs'
import { basename, dirname, join, sep } from 'node:path'
import type { Context } from '../../../../cli/context.ts'
import { readBytes } from '../../../../cli/input.ts'
import { distinctPaths, expandPatterns, isWithin, pathKey, prefixOf } from '../../../../cli/paths.ts'
import { showControls } from '../../../../sim/core/input/control-characters.ts'
import { groupBy } from '../../../../sim/core/lists.ts'
import { hasScriptName } from '../../script-file.ts'
import { holdsScript, PROTOCOL_NAMES, type Submission, submissionOf } from '../submission.ts'
import { attemptsAmong, personalNamesIn, rivalsAmong } from './authors.ts'
import { withoutNeedlessExtras } from './extras.ts'
import { isContainer, isFolderNode, legacyNamesIn, type TreeNode, treeAt } from './file-tree.ts'
import { genericWordIn } from './generic-name.ts'
import { cannotBeOpened, type FoundSubmission, type OnSkip, submissionsIn } from './hand-in.ts'
import { filterInTurn, mapInTurn } from './in-turn.ts'
import {
  hasSeveralStudents,
  type Item,
  isClone,
  isDividedIntoSections,
  isLateSection,
  itemsOf,
  type OnNote,
  type Owner,
  ownerNamed,
  ownerOf,
} from './layout.ts'
import { withPastedScript } from './online-text.ts'
import { GRADESCOPE_METADATA, identitiesIn, identityIn, stemOf } from './platforms.ts'

export interface Student extends Omit<Owner, 'key' | 'isLate'> {
  /** Whether it would be skipped as a backup or a handout, but for its contents. It does not change the exit code. */
  readonly isExtra: boolean
  /** Whether the files were found in a platform's download, and so are all that the student handed in. */
  readonly isFromDownload: boolean
  /** Never empty. */
  readonly submissions: readonly StudentFile[]
  /** The files that could not be looked into, and so may hold a better script. */
  readonly unread: readonly Submission[]
  /** The path of a file beside the scripts that was not graded but may hold work, such as `answer.docx`. */
  readonly otherWork?: string
  /** The paths of the scripts that were not graded, because they may be several students'. */
  readonly unclearPaths?: readonly string[]
}

export type StudentFile = FoundSubmission & {
  /** Puts the files of all students in the order given. */
  readonly position: number
  readonly isLate: boolean
}

interface OrderedItem extends Item {
  readonly position: number
}

interface Argument {
  readonly root: TreeNode
  /** Whose it is, if it is one student's. */
  readonly owner: Owner
  readonly items: Item[]
}

interface HandIn {
  readonly owner: Owner
  readonly items: OrderedItem[]
}

/**
 * Returns each student once, in the order of the arguments. Files that get no row are named on standard error.
 */
export async function findStudents(args: readonly string[], context: Context): Promise<Student[]> {
  const onNote: OnNote = (note) => context.stderr(`${showControls(note)}\n`)
  const onSkip: OnSkip = (path, reason) => onNote(`Skipped ${path}: ${reason}`)
  const roots = await rootsOf(args)
  const found = await withoutUnpackedCopies(await itemsOfArguments(roots, onNote), onNote)
  const items = await withoutNeedlessExtras(found, roots)
  const legacy = items.filter(rowOwnerOf).flatMap(({ node }) => legacyNamesIn(node))[0]
  if (legacy)
    onNote(
      `Names that are not in UTF-8, such as ${legacy.path}, may be shown wrongly. They may then not match a row or be recognised as late work. To correct them, unpack the work on the computer that zipped it, and grade that folder.`,
    )
  const handIns = new Map<string, HandIn>()
  for (const [position, item] of items.entries()) {
    const { node, unread, skipReason = '' } = item
    const owner = rowOwnerOf(item)
    if (!owner) {
      onSkip(node.path, skipReason)
      continue
    }
    if (unread) onNote(`${node.path}: ${unread.problem}`)
    const handIn = handIns.get(owner.key) ?? { owner, items: [] }
    handIn.items.push({ ...item, position })
    handIns.set(owner.key, handIn)
  }
  const students: Student[] = []
  for (const handIn of handIns.values()) {
    const files = await filesOf(handIn, roots, context, onSkip)
    const { key, isLate, ...owner } = handIn.owner
    const isExtra = handIn.items.every((item) => !item.owner && item.extraOwner)
    const doubt = isExtra ? null : doubtAbout(handIn, files.submissions)
    const isFromDownload =
      owner.platform !== undefined && !handIn.items.some(({ node }) => roots.includes(node))
    students.push({
      ...owner,
      isExtra,
      isFromDownload,
      ...(doubt
        ? { submissions: [doubt], unread: [], unclearPaths: files.submissions.map(({ path }) => path) }
        : files),
    })
  }
  return students
}

function rowOwnerOf({ owner, extraOwner, author }: Item): Owner | null {
  return owner ?? extraOwner ?? author ?? null
}

/** Returns the arguments' trees, without repeats and without those that are graded as part of another's folder. */
async function rootsOf(args: readonly string[]): Promise<TreeNode[]> {
  const roots = distinctPaths(expandPatterns(args)).map(treeAt)
  const prefixes = new Map(roots.map((root) => [root, prefixOf(root.path)]))
  const covered: TreeNode[] = []
  for (const folder of roots.filter(isFolderNode)) {
    const prefix = prefixOf(folder.path)
    const inside = roots.filter((root) => root !== folder && prefixes.get(root)?.startsWith(prefix))
    if (inside.length === 0) continue
    for (const { node, owner } of (await itemsOf(folder, () => {}, true)).filter(rowOwnerOf)) {
      const { rows } = await submissionsIn([node])
      // Several scripts in one folder may be several students', so an argument that names them stays.
      if (rows.length === 1 || owner?.platform)
        covered.push(...inside.filter((root) => rows.some(({ path }) => isWithin(path, root.path))))
    }
  }
  return roots.filter((root) => !covered.includes(root))
}

async function filesOf(
  { items }: HandIn,
  roots: readonly TreeNode[],
  context: Context,
  onSkip: OnSkip,
): Promise<Pick<Student, 'submissions' | 'unread' | 'otherWork'>> {
  const files: StudentFile[] = []
  const toSearch: TreeNode[] = []
  for (const item of items) {
    const { node, unread } = item
    if (unread) files.push(fileOf(unread, item))
    else if (isContainer(node) || !roots.includes(node)) toSearch.push(node)
    else files.push(fileOf(await readNamedFile(node.path, context), item))
  }
  const unreadNamed = files.filter(({ obstacle }) => obstacle)
  if (toSearch.length === 0) return { submissions: files, unread: unreadNamed }
  const { rows, unread, otherWork } = await submissionsIn(toSearch, onSkip)
  for (const found of rows) {
    const item = items.find(({ node }) => isWithin(found.path, node.path)) as OrderedItem
    files.push(fileOf(found, item))
  }
  return { submissions: files, unread: [...unreadNamed, ...unread], otherWork }
}

function fileOf(submission: FoundSubmission, { position, owner }: OrderedItem): StudentFile {
  return { ...submission, position, isLate: owner?.isLate ?? false }
}

/** A file that the command line names always gets a row. It may be standard input or a pipe. */
async function readNamedFile(path: string, context: Context): Promise<FoundSubmission> {
  try {
    const submission = withPastedScript(submissionOf(path, await readBytes(path, context, false)))
    return hasScriptName(path) || holdsScript(submission) ? submission : { ...submission, isMissing: true }
  } catch (error) {
    return { path, problem: (error as Error).message, obstacle: 'unreadable file' }
  }
}

async function itemsOfArguments(roots: readonly TreeNode[], onNote: OnNote): Promise<Item[]> {
  // A lone folder or zip file with a name like Canvas's may be the whole class.
  const identities = await identitiesIn(roots.filter((root) => roots.length > 1 || !isContainer(root)))
  const found = await mapInTurn(roots, async (root): Promise<Argument> => {
    const owner = ownerInPath(root.path) ?? ownerOf(root, identities.get(root.name) ?? identityIn(root.name))
    const whole = { node: root, owner: owner ?? ownerNamed(root.path, root) }
    const items =
      owner || !isContainer(root)
        ? [whole]
        : await itemsOf(root, onNote, roots.length === 1 || (await isLateSection(root)))
    return { root, owner: whole.owner, items }
  })
  const isClass = await classTestFor(found, onNote)
  const opened = await mapInTurn(found, async (argument) => {
    const { root, owner, items } = argument
    const isOpened =
      roots.length === 1 ||
      items.some(({ owner }) => owner?.platform) ||
      isClass(argument) ||
      (await isLateSection(root))
    if (!isOpened && isFolderNode(root) && isClone(root))
      return withoutNamedApart([{ node: root, owner }], root, roots)
    // In `class/*`, the argument names the student better than a folder inside it does.
    return withoutNamedApart(isOpened ? items : items.map((item) => ({ ...item, owner })), root, roots)
  })
  return opened.flat()
}

/** Returns a test of whether an argument holds several students. In `class/*`, a folder among students' folders does not. */
async function classTestFor(
  all: readonly Argument[],
  onNote: OnNote,
): Promise<(argument: Argument) => boolean> {
  if (all.length === 1) return () => true
  const roots = all.map(({ root }) => root)
  const classes = new Set(await filterInTurn(all, holdsSeveralPeople))
  const containers = all.filter(({ root }) => isContainer(root))
  for (const [parent, siblings] of groupBy(containers, ({ root }) => pathKey(dirname(root.path)))) {
    const nodes = siblings.map(({ root }) => root)
    const isNamed = roots.some(({ path }) => isWithin(parent, path))
    if (isNamed || nodes.length < 2 || !areAllFoldersBeside(nodes)) continue
    const hasSubfolders = await isDividedIntoSections(nodes)
    if (hasSubfolders || (await mayBeSections(siblings, classes))) {
      onNote(`Took the folders in ${dirname(nodes[0]?.path ?? '')} for sections.`)
      if (hasSubfolders) for (const one of siblings) classes.add(one)
    } else for (const one of siblings) classes.delete(one)
  }
  return (argument) => classes.has(argument)
}

/** Whether the arguments leave out no folder beside them, as with a pattern. */
function areAllFoldersBeside(nodes: readonly TreeNode[]): boolean {
  const names = new Set(nodes.map(({ path }) => basename(path)))
  try {
    const entries = readdirSync(dirname(nodes[0]?.path ?? ''), { withFileTypes: true })
    return entries.every(
      (entry) => !entry.isDirectory() || entry.name.startsWith('.') || names.has(entry.name),
    )
  } catch {
    return false
  }
}

/** Students give their scripts the task's name, or the same names. In sections, each has a name of its own. */
async function mayBeSections(
  siblings: readonly Argument[],
  classes: ReadonlySet<Argument>,
): Promise<boolean> {
  if (siblings.some(({ root }) => isFolderNode(root) && isClone(root))) return false
  const names: string[][] = []
  for (const one of siblings) {
    const attempts = attemptsAmong(await rowsOf(one))
    const people = new Set(attempts.flatMap(({ path }) => personalNamesIn(path, one.root.path)[0] ?? []))
    if (attempts.length > 0) names.push([...people])
  }
  const classCount = siblings.filter((one) => classes.has(one)).length
  // Large sections may well have a name in common.
  const all = names.flat()
  const repeats = all.length - new Set(all).size
  return 2 * classCount >= names.length && names.every(({ length }) => length > 0) && 3 * repeats < all.length
}

/** A script with its helpers and versions is one student's work, although it has several items. */
async function holdsSeveralPeople(argument: Argument): Promise<boolean> {
  if (!hasSeveralStudents(argument.items)) return false
  const work = (await rowsOf(argument)).filter(({ text }) => text === undefined || PROTOCOL_NAMES.test(text))
  return rivalsAmong(work).length > 0
}

async function rowsOf({ items }: Argument): Promise<Submission[]> {
  const owned = items.filter(({ owner, extraOwner }) => owner || extraOwner)
  return (await mapInTurn(owned, ({ node }) => submissionsIn([node]))).flatMap(({ rows }) => rows)
}

/** Leaves out a folder's items whose scripts all get their rows through other arguments. */
async function withoutNamedApart(
  items: Item[],
  folder: TreeNode,
  roots: readonly TreeNode[],
): Promise<Item[]> {
  if (!isFolderNode(folder)) return items
  const inside = roots.filter((root) => root !== folder && isWithin(root.path, folder.path))
  if (inside.length === 0) return items
  const isNamed = ({ path }: FoundSubmission): boolean => inside.some((root) => isWithin(path, root.path))
  return filterInTurn(items, async ({ node }) => {
    const { rows } = await submissionsIn([node])
    return rows.length === 0 || !rows.every(isNamed)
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
async function withoutUnpackedCopies(items: readonly Item[], onNote: OnNote): Promise<Item[]> {
  const zips = new Set<string>()
  const kept = await mapInTurn(items, async (item): Promise<Item | []> => {
    const { node, owner } = item
    const zip = zipAround(node.path)
    if (zip === undefined) return item
    // Only a platform's name is sure to be the same student's in a folder of another name.
    const place = owner?.platform ? dirname(zip) : stemOf(zip)
    const isCopy = ({ name, path }: TreeNode): boolean =>
      name === node.name &&
      zipAround(path) === zipAround(zip) &&
      (pathKey(dirname(path)) === pathKey(dirname(zip)) || isWithin(path, place))
    if (!items.some((other) => isCopy(other.node))) return item
    // Unlike a download, a backup may have other scripts under the same names.
    if (owner && genericWordIn(basename(zip)) && !(await cannotBeOpened(node)))
      return { node, owner: null, extraOwner: { ...owner, hasGenericName: true } }
    zips.add(zip)
    return []
  })
  for (const zip of zips)
    onNote(
      `Skipped the files in ${zip} that are also unpacked beside it. To grade those instead, give only the zip file.`,
    )
  return kept.flat()
}

/** Returns the path of the innermost zip file that a path goes through. */
function zipAround(path: string): string | undefined {
  return /^.*\.zip(?=[\\/].)/i.exec(path)?.[0]
}

/** Returns a row without a mark, if the attempts may be several students'. A platform or a clone settles that. */
function doubtAbout({ owner, items }: HandIn, submissions: readonly StudentFile[]): StudentFile | null {
  // A hand-written name such as `lab_3_2701_ada.js` has the form of Canvas's, but with a tiny id.
  if (owner.isCertain || (owner.id !== null && owner.id.length > 1)) return null
  if (items.some(({ node }) => isFolderNode(node) && isClone(node))) return null
  const [first, second] = rivalsAmong(attemptsAmong(submissions))
  if (!first || !second) return null
  const problem = [
    `${first.path} and ${second.path} are different attempts, and their names may be two students'.`,
    `If so, ${wayToSeparate(owner, first.path, second.path)}.`,
    "If they are one student's, keep one script. Move the rest out of the class's folder to grade only that one, or into a folder called old beside it to let the best count.",
  ].join(' ')
  return fileOf({ path: first.path, problem, obstacle: 'unclear author' }, items[0] as OrderedItem)
}

function wayToSeparate({ id }: Owner, first: string, second: string): string {
  if (id !== null) return 'rename each file after its student alone'
  const zip = zipAround(first)
  if (zip !== undefined && zip === zipAround(second)) return `unpack ${zip}, and grade again`
  let folder = dirname(first)
  while (!isWithin(second, folder) && folder !== dirname(folder)) folder = dirname(folder)
  return `give both the class's folder and ${folder} as arguments`
}
