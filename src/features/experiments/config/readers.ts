/** Decides which nodes read a file, by the files and folders that each of them is given. */
import type { Command } from './launches.ts'

/** The paths of a file and of its copies. It is undefined if the file could be anywhere. */
export type Paths = readonly string[] | undefined

const tidy = (path: string): string => path.replace(/^(?:\.{1,2}\/)+(?=.)|(?<=.)\/\*?$/g, '')
const nameOf = (path: string): string => path.replace(/.*\//, '')
const folderOf = (path: string): string => path.replace(/\/?[^/]*$/, '')

/** Paths are relative to unknown folders, so one may be longer at its start. */
const endsIn = (path: string, end: string): boolean => `/${path}`.endsWith(`/${end.replace(/^\//, '')}`)

function isInFolder(path: string, folder: string): boolean {
  if (!/\w/.test(folder) || folderOf(path) === '') return false
  return `/${path}`.includes(`/${folder.replace(/^\//, '')}/`) || endsIn(folder, folderOf(path))
}

const COPY = /^(?:do |then )?(?:sudo )?(?:cp|ln|install|sed|envsubst|cat [^<>]{1,200} >) /
/** This bounds the work. */
const MAX_COPIES = 200

/** Follows a file through the commands that copy it or its folder. */
export function withCopies(original: string | undefined, commands: readonly Command[]): Paths {
  if (original === undefined) return undefined
  const paths = new Set([tidy(original)])
  for (const { text } of commands.filter(({ text }) => COPY.test(text))) {
    const sources = text
      .split(/[ <>]+/)
      .slice(1)
      .map(tidy)
    const target = sources.pop() ?? ''
    const copied = [...paths].filter((path) =>
      sources.some((source) => nameOf(source) === nameOf(path) || isInFolder(path, source)),
    )
    if (copied.length === 0) continue
    if (/\$|^\W*$/.test(target) || paths.size > MAX_COPIES) return undefined
    for (const path of copied) paths.add(/\.\w+$(?<!\.d)/.test(target) ? target : `${target}/${nameOf(path)}`)
  }
  return [...paths]
}

/**
 * Returns for each node whether it may read one of the files. A node reads a file if it is given its path or its
 * folder. If none is, the file's name is enough. A file that no node is given may be in their image, so all read it.
 */
export function readersOf(files: readonly Paths[], inputs: readonly Paths[]): boolean[] {
  const given = inputs.map((paths) => paths?.map(tidy))
  const readers = files.map((paths = []) => {
    const byPath = (input: string): boolean =>
      paths.some((path) => endsIn(input, path) || isInFolder(path, input))
    const byName = (input: string): boolean => paths.some((path) => nameOf(input) === nameOf(path))
    return [byPath, byName].find((matches) => given.some((own) => own?.some(matches)))
  })
  // The current folder may hold any file.
  const mayRead = (own: Paths, matches?: (input: string) => boolean): boolean =>
    !own || !matches || own.some((input) => input === '.' || matches(input))
  return given.map((own) => readers.some((matches) => mayRead(own, matches)))
}
