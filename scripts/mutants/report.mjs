// What is said of the mutants: file by file, and in sum.
import { standardError } from './sample.mjs'

/** @typedef {import('./try.mjs').Tried} Tried */

/** @param {{ before: string, after: string }} mutant */
export const inWords = ({ before, after }) => `${before}  →  ${after || '(deleted)'}`

/** @param {readonly Tried[]} tried */
const count = (tried) => {
  const of = (/** @type {Tried['fate']} */ fate) => tried.filter((one) => one.fate === fate).length
  return {
    killed: of('killed'),
    timeout: of('timeout'),
    survived: of('survived'),
    unreached: of('unreached'),
  }
}

/** The share that a test noticed, also by never coming to its end. @param {readonly Tried[]} tried */
export const shareKilled = (tried) => {
  const { killed, timeout } = count(tried)
  return tried.length === 0 ? 1 : (killed + timeout) / tried.length
}

const percent = (/** @type {number} */ share) => `${(100 * share).toFixed(1)} %`

/** @param {string} name @param {readonly Tried[]} tried @param {number} listed */
const sumLine = (name, tried, listed) => {
  const { killed, timeout, survived, unreached } = count(tried)
  const parts = [
    `${killed} killed`,
    `${timeout} timeout`,
    `${survived} survived`,
    `${unreached} without coverage`,
    ...(listed > 0 ? [`${listed} listed`] : []),
  ]
  return `${name}: ${percent(shareKilled(tried))}, ${parts.join(', ')}`
}

/** @param {readonly Tried[]} tried @param {(path: string) => number} listedIn */
export const fileReport = (tried, listedIn) => {
  const paths = [...new Set(tried.map(({ path }) => path))].sort()
  return paths.flatMap((path) => {
    const own = tried.filter((one) => one.path === path).sort((a, b) => a.line - b.line)
    const lives = own.filter(({ fate }) => fate === 'survived' || fate === 'unreached')
    const lines = lives.map((one) => `  ${one.path}:${one.line} ${one.fate}: ${inWords(one)}`)
    return [sumLine(path, own, listedIn(path)), ...lines]
  })
}

/** @param {string} path */
const folderOf = (path) => path.split('/').slice(0, 2).join('/')

/**
 * Folder by folder, and all of them.
 * @param {readonly Tried[]} tried
 * @param {(path: string) => number} listedIn how many are listed in what begins like this
 * @param {number} all of how many mutants these were drawn
 */
export const sumReport = (tried, listedIn, all) => {
  const folders = [...new Set(tried.map(({ path }) => folderOf(path)))].sort()
  const lines = folders.map((folder) =>
    sumLine(
      folder,
      tried.filter(({ path }) => folderOf(path) === folder),
      listedIn(folder),
    ),
  )
  const error = standardError(shareKilled(tried), tried.length, all)
  const doubt = tried.length < all ? ` ± ${percent(error)} (standard error of ${tried.length} in ${all})` : ''
  return [...lines, sumLine('all', tried, listedIn('')) + doubt]
}
