/** The paths and links in the documentation lead somewhere. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { inProject } from '../scripts/project.mjs'

const manual = readdirSync(inProject('docs')).filter((name) => name.endsWith('.md'))
const pages = ['README.md', 'README.zh.md', 'CONTRIBUTING.md', ...manual.map((name) => `docs/${name}`)]

const read = (path: string) => readFileSync(inProject(path), 'utf8')
const exists = (path: string) => existsSync(inProject(path))

const anchorsOf = (page: string) =>
  [...read(page).matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  )

describe.each(pages)('%s', (page) => {
  test('names only files that exist, or the placeholder NAME', () => {
    const paths = [...read(page).matchAll(/`((?:src|test|scripts)\/[\w./-]+)`/g)].map(([, path = '']) => path)
    expect(paths.filter((path) => !/\bNAME\b/.test(path) && !exists(path))).toEqual([])
  })

  test('links only to pages and headings that exist', () => {
    const links = [...read(page).matchAll(/\]\((?!https?:|#)([^)#\s]+)(?:#([\w-]+))?\)/g)]
    const broken = links.filter(([, path = '', anchor]) => {
      const target = join(dirname(page), path)
      return !exists(target) || (anchor !== undefined && !anchorsOf(target).includes(anchor))
    })
    expect(broken.map(([link]) => link)).toEqual([])
  })
})
