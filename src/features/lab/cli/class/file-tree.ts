/** Shows a folder on disk and the inside of a zip file as the same kind of tree. Nothing is written to disk. */
import { isUtf8 } from 'node:buffer'
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { basename, join, resolve, sep } from 'node:path'
import { CliError, reasonOf } from '../../../../cli/errors.ts'
import { byName, isFolder } from '../../../../cli/paths.ts'
import { decodeFileName } from './file-name.ts'
import type { ZipEntry } from './zip.ts'

interface Place {
  readonly name: string
  /** It goes on through a zip file as through a folder. */
  readonly path: string
  /** Whether the name is in a code page, and so may show as other characters than its author wrote. */
  readonly hasLegacyName?: boolean
}

export interface FileNode extends Place {
  readonly size: number
  /** How many zip files it is in. */
  readonly depth: number
  /** @throws a `CliError` */
  read(): Promise<Uint8Array>
}

export interface FolderNode extends Place {
  /** Sorted by name, and including the hidden ones. */
  readonly children: readonly TreeNode[]
}

export type TreeNode = FileNode | FolderNode

/** A file was not read, which says nothing about what is in it. */
export class ReadError extends CliError {
  readonly obstacle: 'unreadable file' | 'placeholder' | 'hidden file'

  constructor(message: string, obstacle: ReadError['obstacle'] = 'unreadable file') {
    super(message)
    this.obstacle = obstacle
  }
}

export const MEGABYTE = 1_000_000
const MAX_ZIP_DEPTH = 4
const MAX_FOLDER_DEPTH = 100

/** What systems and tools leave behind. Moodle writes ". Ratna" for someone with a single name, and that is not hidden. */
const CLUTTER = /^(\._|\.(?! |.*_assignsubmission_)|(__MACOSX|node_modules|Thumbs\.db|desktop\.ini)$)/
/** iCloud leaves `.gossip.js.icloud` in place of a file that it has not downloaded. `._` begins macOS's metadata. */
const PLACEHOLDER = /^\.(?!_).+\.icloud$/
/** A hidden script or archive, but not a tool's own, such as `._gossip.js`, `.eslintrc.js` or `.pnp.cjs`. */
const HIDDEN_WORK = /^\.(?![_#]|pnp\.|pnpmfile\.).*(?<!rc|\.config)\.([cm]?js|zip|7z|rar|tar|t?gz)$/i
const DOCUMENT = /\.(pdf|docx?|od[pst]|pages|md|pptx?|key|xlsx?|csv|png|jpe?g|gif|heic|mov|mp4)$/i

/** Gives hidden work its ordinary name, so that it finds its student, and counts there as a file that was not read. */
function revealed(file: FileNode): FileNode {
  if (!isHiddenWork(file.name)) return file
  const name = file.name.slice(1).replace(/\.icloud$/, '')
  // A document would not be opened even if it were here, so its placeholder leaves no more doubt than it would.
  if (DOCUMENT.test(name)) return { ...file, name }
  const error = PLACEHOLDER.test(file.name)
    ? new ReadError(`This is only iCloud's placeholder for ${name}. Download the file.`, 'placeholder')
    : new ReadError('The file is hidden. To grade it, remove the dot that begins its name.', 'hidden file')
  return { ...file, name, read: () => Promise.reject(error) }
}

function isHiddenWork(name: string): boolean {
  return CLUTTER.test(name) && (PLACEHOLDER.test(name) || HIDDEN_WORK.test(name))
}

export function visibleChildren({ children }: FolderNode): TreeNode[] {
  return children.filter(({ name }) => !CLUTTER.test(name))
}

export function isFolderNode(node: TreeNode): node is FolderNode {
  return 'children' in node
}

export function isZip(node: TreeNode): boolean {
  return !isFolderNode(node) && /\.zip$/i.test(node.name)
}

export function isContainer(node: TreeNode): boolean {
  return isFolderNode(node) || isZip(node)
}

/** Returns the visible files at any depth, without opening zip files. */
export function filesIn(node: TreeNode): FileNode[] {
  return isFolderNode(node) ? visibleChildren(node).flatMap(filesIn) : [node]
}

/** Returns the tree at a path. If there is no such file, reading it says so. */
export function treeAt(path: string): TreeNode {
  const place = { name: basename(resolve(path)), path }
  const location = Buffer.from(path)
  return isFolder(path) ? diskFolder(place, location, []) : diskFile(place, location)
}

/** The `location` is bytes, because unpacking can leave names that are not UTF-8. */
function diskFile(place: Place, location: Buffer): FileNode {
  const read = async (): Promise<Uint8Array> => {
    try {
      return readFileSync(location)
    } catch (error) {
      throw new ReadError(`Cannot read ${place.path}: ${reasonOf(error)}.`)
    }
  }
  return { ...place, size: existsSync(location) ? statSync(location).size : 0, depth: 0, read }
}

function diskFolder(place: Place, location: Buffer, ancestors: readonly string[]): FolderNode | FileNode {
  let names: Buffer[]
  try {
    names = readdirSync(location, 'buffer')
  } catch {
    // Reading it as a file gives the cause.
    return diskFile(place, location)
  }
  const realPath = realpathSync.native(location, 'latin1')
  // A symbolic link may lead back up.
  if (ancestors.includes(realPath)) return { ...place, children: [] }
  const children = names.flatMap((bytes): TreeNode | [] => {
    const child = placeIn(place, decodeFileName(bytes), !isUtf8(bytes))
    if (CLUTTER.test(child.name) && !isHiddenWork(child.name)) return { ...child, children: [] }
    const childLocation = Buffer.concat([location, Buffer.from(sep), bytes])
    const stats = existsSync(childLocation) ? statSync(childLocation) : null
    if (stats?.isDirectory()) return diskFolder(child, childLocation, [...ancestors, realPath])
    // A pipe or a device may never end.
    return stats?.isFile() === false ? [] : revealed(diskFile(child, childLocation))
  })
  return { ...place, children: sorted(children) }
}

/** @throws a `CliError` if the zip file cannot be read, or is past a limit. */
export async function openZip(file: FileNode, maxBytes: number): Promise<FolderNode> {
  if (file.depth >= MAX_ZIP_DEPTH)
    throw new CliError(`The zip files are nested deeper than the limit of ${MAX_ZIP_DEPTH}.`)
  if (file.size > maxBytes)
    throw new CliError(`The zip file is larger than the limit of ${describeSize(maxBytes)}.`)
  // Every command imports this file, and few need zip.js.
  const { readZip } = await import('./zip.ts')
  const entries = (await readZip(await file.read())).map((entry) => ({
    entry,
    parts: entry.name.split('/').filter((part) => !['', '.', '..'].includes(part)),
  }))
  if (entries.some(({ parts }) => parts.length > MAX_FOLDER_DEPTH))
    throw new CliError(`The zip file has folders nested deeper than the limit of ${MAX_FOLDER_DEPTH}.`)
  return zipFolder({ name: file.name, path: file.path }, entries, file.depth + 1)
}

interface RelativeEntry {
  readonly entry: ZipEntry
  /** Its path from the folder at hand. */
  readonly parts: readonly string[]
}

function zipFolder(place: Place, entries: readonly RelativeEntry[], depth: number): FolderNode {
  const children: TreeNode[] = []
  const folders = new Map<string, RelativeEntry[]>()
  for (const { entry, parts } of entries) {
    const [name, ...rest] = parts
    if (name === undefined) continue
    if (rest.length === 0 && !entry.name.endsWith('/')) {
      const { size, read, hasLegacyName } = entry
      children.push(revealed({ ...placeIn(place, name, hasLegacyName), size, depth, read }))
      continue
    }
    const inside = folders.get(name) ?? []
    if (!CLUTTER.test(name)) inside.push({ entry, parts: rest })
    folders.set(name, inside)
  }
  for (const [name, inside] of folders) {
    const isLegacy = inside.every(({ entry }) => entry.hasLegacyName)
    children.push(zipFolder(placeIn(place, name, isLegacy), inside, depth))
  }
  return { ...place, children: sorted(children) }
}

/** Returns the node and those below it whose names are in a code page. */
export function legacyNamesIn(node: TreeNode): TreeNode[] {
  const below = isFolderNode(node) ? visibleChildren(node).flatMap(legacyNamesIn) : []
  return node.hasLegacyName ? [node, ...below] : below
}

export function describeSize(bytes: number): string {
  return `${(bytes / MEGABYTE).toLocaleString('en')} MB`
}

function placeIn(folder: Place, name: string, isInCodePage: boolean): Place {
  return { name, path: join(folder.path, name), hasLegacyName: isInCodePage && /\P{ASCII}/u.test(name) }
}

function sorted(nodes: TreeNode[]): TreeNode[] {
  return nodes.sort((a, b) => byName(a.name, b.name))
}
