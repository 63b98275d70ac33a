/** Measures the transfer size of the page's scripts. */
import { readdirSync, readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { formatTable, verdict } from './table.ts'

/** The limit for the gzipped script before the guide's first prompt, in the larger language. */
export const PROMPT_BYTES = 475_000

/** Matches a language's messages by the file name before the build hash. */
const LANGUAGE = /^(en|zh)-[\w-]{8}\.js$/

export interface SizeFigures {
  /** The initial load, including its language and excluding the workers. */
  readonly pageBytes: number
  readonly workerBytes: number
  /** What is loaded only on demand. */
  readonly laterBytes: number
  readonly totalBytes: number
  readonly passes: boolean
}

/** Measures the size of the built page in `dist`, prints the figures and returns them. */
export function benchSize(dist: string): SizeFigures {
  const scripts = new Map(
    readdirSync(`${dist}/assets`)
      .filter((name) => name.endsWith('.js'))
      .map((name) => [name, readFileSync(`${dist}/assets/${name}`, 'utf8')]),
  )
  const opening = importedBy(readFileSync(`${dist}/index.html`, 'utf8'), scripts)
  const weigh = (wanted: (name: string) => boolean): number =>
    [...scripts].reduce(
      (sum, [name, text]) => sum + (wanted(name) ? gzipSync(text, { level: 9 }).length : 0),
      0,
    )
  const isWorker = (name: string): boolean => name.includes('.worker-')
  const inLanguages = [...scripts.keys()]
    .filter((name) => LANGUAGE.test(name))
    .map((language) => importedBy(`import "./${language}"`, scripts, new Set(opening)))
  const pageBytes = Math.max(...inLanguages.map((loaded) => weigh((name) => loaded.has(name))))
  const workerBytes = weigh(isWorker)
  const totalBytes = weigh(() => true)
  const laterBytes = totalBytes - pageBytes - workerBytes
  const figures = {
    pageBytes,
    workerBytes,
    laterBytes,
    totalBytes,
    passes: pageBytes <= PROMPT_BYTES,
  }
  print(figures)
  return figures
}

/** Returns the names of the scripts that a file loads statically, including transitive ones. */
function importedBy(
  text: string,
  scripts: ReadonlyMap<string, string>,
  found = new Set<string>(),
): Set<string> {
  for (const [, name] of text.matchAll(/(?:src=|href=|from|import)\s*"\.\/(?:assets\/)?([\w.-]+\.js)"/g)) {
    const script = scripts.get(name as string)
    if (script === undefined || found.has(name as string)) continue
    found.add(name as string)
    importedBy(script, scripts, found)
  }
  return found
}

function print({ pageBytes, workerBytes, laterBytes, totalBytes }: SizeFigures): void {
  const kilobytes = (bytes: number): string => (bytes / 1000).toFixed(1)
  console.log('\nThe JavaScript, gzip kB\n')
  console.log(
    formatTable([
      [
        'page',
        kilobytes(pageBytes),
        `at most ${kilobytes(PROMPT_BYTES)}`,
        verdict(pageBytes <= PROMPT_BYTES),
      ],
      ['workers', kilobytes(workerBytes)],
      ['on demand', kilobytes(laterBytes)],
      ['all', kilobytes(totalBytes)],
    ]),
  )
}
