/** Expands the folders and patterns among a command's file arguments. Windows shells leave patterns to the program. */
import { existsSync, statSync } from 'node:fs'
import { isAbsolute, join, resolve, sep } from 'node:path'
import { globSync, isDynamicPattern } from 'tinyglobby'

export interface InputPath {
  readonly path: string
  /** The folder in which it was found. Absent if an argument names the file, or matches it. */
  readonly folder?: string
}

/** Hidden files are left out too. */
const IGNORED = ['**/__MACOSX/**', '**/node_modules/**', '**/Thumbs.db', '**/desktop.ini']

export const byName = new Intl.Collator('en', { numeric: true }).compare

/** Keeps the arguments' order. One that yields no file stays as it is, so that reading it reports the error. */
export function expandPaths(args: readonly string[]): InputPath[] {
  return expandPatterns(args).flatMap((path): InputPath[] => {
    const names = isFolder(path) ? globSync('**', { cwd: path, ignore: IGNORED }).sort(byName) : []
    return names.length > 0 ? names.map((name) => ({ path: join(path, name), folder: path })) : [{ path }]
  })
}

/** Like `expandPaths`, but leaves folders as they are. */
export function expandPatterns(args: readonly string[]): string[] {
  return args.flatMap(matchesOf)
}

export function isFolder(path: string): boolean {
  return path !== '-' && existsSync(path) && statSync(path).isDirectory()
}

/** Is the same for every spelling of a path. Links are not followed, since two students' files may link to one. */
export function pathKey(path: string): string {
  return process.platform === 'win32' ? resolve(path).toLowerCase() : resolve(path)
}

/** Whether a path is `place` itself, or lies below it. */
export function isWithin(path: string, place: string): boolean {
  return prefixOf(path).startsWith(prefixOf(place))
}

export function prefixOf(path: string): string {
  return join(pathKey(path), sep)
}

/** Keeps the first spelling of each path. */
export function distinctPaths(paths: readonly string[]): string[] {
  const byKey = new Map<string, string>()
  for (const path of paths) if (!byKey.has(pathKey(path))) byKey.set(pathKey(path), path)
  return [...byKey.values()]
}

function matchesOf(arg: string): string[] {
  const pattern = arg.replaceAll(sep, '/')
  if (arg === '' || existsSync(arg) || !isDynamicPattern(pattern)) return [arg]
  // `**` reaches the files of a folder by itself.
  const onlyFiles = pattern.includes('**')
  const matches = globSync(pattern, {
    absolute: isAbsolute(arg),
    expandDirectories: false,
    onlyFiles,
    ignore: IGNORED,
  })
  return matches.length > 0 ? matches.sort(byName) : [arg]
}
