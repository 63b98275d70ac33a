import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { root } from './source.ts'

/** Returns the project files that a document names but that do not exist. */
export const namedInVain = (text: string, isThere = (path: string) => existsSync(join(root, path))) =>
  [...text.matchAll(/`((?:src|test|scripts)\/[\w./-]+)`/g)]
    .map(([, path = '']) => path)
    .filter((path) => !/\bNAME\b/.test(path) && !isThere(path))

export const readDocument = (name: string): string => readFileSync(join(root, name), 'utf8')

/** The paths of all documentation pages. */
export const documents = [
  'README.md',
  'README.zh.md',
  'CONTRIBUTING.md',
  ...readdirSync(join(root, 'docs'))
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name}`),
]

/** Returns a page's broken links, to missing files or missing headings. */
export const linkedInVain = (page: string, text: string, read = readIfThere): string[] =>
  [...text.matchAll(/\]\((?!https?:|#)([^)#\s]+)(?:#([\w-]+))?\)/g)]
    .filter(([, path = '', heading]) => {
      const found = read(join(dirname(page), path))
      return found === null || (heading !== undefined && !headingsOf(found).includes(heading))
    })
    .map(([link]) => link.slice(2, -1))

const readIfThere = (path: string): string | null =>
  existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : null

const headingsOf = (text: string): string[] =>
  [...text.matchAll(/^#+ (.*)$/gm)].map(([, words = '']) =>
    words
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  )
