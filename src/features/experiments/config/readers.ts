/** Decides which nodes read a file, by the files and folders that each of them is given. */
import type { Command } from './launches.ts'

/** Paths of files and folders. Undefined stands for any path. */
export type Paths = readonly string[] | undefined

const tidy = (path: string): string => path.replace(/^(?:\.{1,2}\/)+(?=.)|^~|(?<=.)\/\.?$/g, '')
const nameOf = (path: string): string => path.replace(/.*\//, '')
const folderOf = (path: string): string => path.replace(/\/?[^/]*$/, '')
const endsIn = (path: string, end: string): boolean => `/${path}`.endsWith(`/${end.replace(/^\//, '')}`)

/** A heading may give a longer path than a command does, and an absolute path is longer than a relative one. */
const isSame = (given: string, place: string): boolean =>
  endsIn(place, given) || (given.startsWith('/') && endsIn(given, place))

/** Whether two paths are the same, or one is the other's folder. A bare name may be in the folder of each node. */
function overlaps(given: string, place: string): boolean {
  if (`${given}/`.startsWith(`${place}/`) || place.startsWith(`${given}/`)) return true
  const [givenFolder, placeFolder] = [folderOf(given), folderOf(place)]
  return (
    (givenFolder !== '' && placeFolder !== '' && isSame(given, place)) ||
    (placeFolder !== '' && isSame(given, placeFolder)) ||
    (givenFolder !== '' && isSame(givenFolder, place))
  )
}

/** A source without a folder may follow a `cd`, and one with a variable may be in any folder. */
function mayCopy(source: string, path: string): boolean {
  const isLoose = !source.includes('/') || source.includes('$')
  if (isLoose && path.split('/').includes(nameOf(source))) return true
  return source.startsWith('*') || overlaps(source.replace(/\/[^/]*[*{].*/, ''), path)
}

const COPY = /^(?:do |then )?(?:sudo )?(?:s?cp|rsync|ln|install|sed(?! -i)|envsubst|cat [^<>]{1,200} >) /
const AFTER_TARGET = / (?:\|\||2>|&?> ?\/dev\/null).*/
/** This bounds the work. */
const MAX_COPIES = 200

/** Returns a file's path, and the targets of the commands that may copy it or its folder. */
export function withCopies(original: string | undefined, commands: readonly Command[]): Paths {
  if (original === undefined) return undefined
  const paths = new Set([tidy(original)])
  for (const { text } of commands.filter(({ text }) => COPY.test(text))) {
    const words = text.replace(AFTER_TARGET, '').split(/[ <>:]+/)
    const target = tidy(words.pop() ?? '')
    const sources = words.filter((word) => /\w/.test(word) || word === '*').map(tidy)
    if (![...paths].some((path) => sources.some((source) => mayCopy(source, path)))) continue
    if (/\$|^\W*$/.test(target) || paths.size > MAX_COPIES) return undefined
    paths.add(target)
  }
  return [...paths]
}

/**
 * Returns a test of whether a node's path supplies a file. It is undefined if no node is given the file, which may
 * then be in the image of all.
 */
function supplierTest(
  paths: readonly string[],
  given: readonly string[],
): ((path: string) => boolean) | undefined {
  const isAmong = (places: readonly string[]) => (path: string) =>
    places.some((place) => overlaps(path, place))
  // A heading may give only the file's name, or its path inside the container.
  const namesakes = given.filter((path) => paths.some((own) => nameOf(own) === nameOf(path)))
  const isLocated = paths[0]?.includes('/') && given.some(isAmong(paths))
  const supplies = isAmong(isLocated ? paths : [...paths, ...namesakes])
  return given.some(supplies) ? supplies : undefined
}

/** Returns for each node whether it may read one of the files. `inputs` has the paths that each node is given. */
export function readersOf(files: readonly Paths[], inputs: readonly Paths[]): boolean[] {
  const given = inputs.map((paths) => paths?.map(tidy))
  const all = given.flatMap((paths) => paths ?? [])
  const tests = files.map((paths) => paths && supplierTest(paths, all))
  // The current folder and its parent may hold any file.
  return given.map((own) =>
    tests.some((supplies) => !supplies || !own || own.some((path) => /^\.+$/.test(path) || supplies(path))),
  )
}
