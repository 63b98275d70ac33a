/** The paths and links in the documentation lead somewhere, and its generated reference is current. */
import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { parameterReference } from '../scripts/docs/parameter-reference.ts'
import { MERGE_LINE, NAMES, pathOf } from '../scripts/docs/pictures/list.mjs'
import { inProject, root } from '../scripts/project.mjs'
import { RULES_EDITION } from '../src/sim/core/records/digest.ts'
import { SKELETON_SCRIPT } from '../src/sim/script/templates.ts'

const manual = readdirSync(inProject('docs')).filter((name) => name.endsWith('.md'))
const recipes = globSync(['{src,scripts}/**/README.md', 'test/README.md'], { cwd: root }).map((path) =>
  path.replaceAll('\\', '/'),
)
const pages = [
  'README.md',
  'README.zh.md',
  'CONTRIBUTING.md',
  ...manual.map((name) => `docs/${name}`),
  ...recipes,
]

const read = (path: string) => readFileSync(inProject(path), 'utf8')
const exists = (path: string) => existsSync(inProject(path))

const sourceNames = new Set(
  ['src', 'scripts', 'test']
    .flatMap((folder) => readdirSync(inProject(folder), { recursive: true, encoding: 'utf8' }))
    .map((path) => basename(path)),
)

const anchorsOf = (page: string) =>
  [...read(page).matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  )

/**
 * The package is not published, so a package manager would download whichever package has taken its name. With
 * `--no`, npx runs only what is installed.
 */
const fetchesPackage = (line: string) =>
  /\b(npx|bunx|(npm|pnpm|yarn|bun) (exec|x|dlx|install|i|add))( (?!--no )-[\w-]*)*[ =]gossip-playground(@|[\s`]|$)/.test(
    line,
  )

test.each([
  ['npx gossip-playground run scenario.json', true],
  ['npx --yes gossip-playground@latest', true],
  ['npm exec --package=gossip-playground', true],
  ['Run `npm install --global gossip-playground`.', true],
  ['npx --no -- gossip-playground run scenario.json', false],
  ['npm install ./gossip-playground-1.1.0.tgz', false],
])('whether "%s" fetches the package: %s', (line, expected) => {
  expect(fetchesPackage(line)).toBe(expected)
})

describe.each(pages)('%s', (page) => {
  test('names only files that exist, or the placeholder NAME', () => {
    const paths = [...read(page).matchAll(/`((?:src|test|scripts)\/[\w./-]+)`/g)].map(([, path = '']) => path)
    expect(paths.filter((path) => !/\bNAME\b/.test(path) && !exists(path))).toEqual([])
  })

  test('names a source file without its folder only if there is one of that name', () => {
    const names = [...read(page).matchAll(/`([\w.-]+\.(?:tsx?|mjs|css))`/g)].map(([, name = '']) => name)
    expect(names.filter((name) => !sourceNames.has(name) && !exists(name))).toEqual([])
  })

  test('links only to pages and headings that exist', () => {
    const links = [...read(page).matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([\w-]+))?\)/g)]
    const broken = links.filter(([, path = '', anchor]) => {
      const target = path === '' ? page : join(dirname(page), path)
      return !exists(target) || (anchor !== undefined && !anchorsOf(target).includes(anchor))
    })
    expect(broken.map(([link]) => link)).toEqual([])
  })

  test('has no command that fetches the package by its name', () => {
    expect(read(page).split('\n').filter(fetchesPackage)).toEqual([])
  })
})

test('CONTRIBUTING.md links to every README beside the code', () => {
  const linked = [...read('CONTRIBUTING.md').matchAll(/\]\(([\w/-]+\/README\.md)/g)].map(([, path]) => path)
  expect(new Set(linked)).toEqual(new Set(recipes))
})

describe('the pictures that `npm run pictures` takes', () => {
  const listed = new Set(NAMES.map((name) => join(pathOf(name))))
  const shown = pages.flatMap((page) =>
    [...read(page).matchAll(/!\[([^\]]*)\]\(([^)]+)\)/g)].map(([, alt, path = '']) => ({
      alt,
      path: join(dirname(page), path),
    })),
  )

  test('are those on disk', () => {
    const files = readdirSync(inProject('docs'), { recursive: true, encoding: 'utf8' })
    const images = files.filter((file) => /\.(png|gif|jpe?g|webp|svg)$/.test(file))
    expect(new Set(images.map((file) => join('docs', file)))).toEqual(listed)
  })

  test('are those that the pages show, each with alt text', () => {
    expect(new Set(shown.map(({ path }) => path))).toEqual(listed)
    expect(shown.filter(({ alt }) => !alt)).toEqual([])
  })
})

test("docs/code.md has the lab's skeleton, and the answer whose results it pictures", () => {
  expect(read('docs/code.md')).toContain(SKELETON_SCRIPT)
  expect(read('docs/code.md')).toContain(MERGE_LINE)
})

test('docs/parameters.md is current (`npm run parameters` rewrites it)', () => {
  expect(read('docs/parameters.md')).toBe(parameterReference())
})

test.each([
  [
    'a default that a choice changes',
    'suspicionMult',
    '| 3; 4 with `dialect` = `memberlist` or `serf` | 1 to 100 |',
  ],
  ['a computed default', 'tCleanupMs', '| ms | 10,000; follows `tFailMs` |'],
  [
    'when it applies, and its default then',
    'reapLeft',
    'Needs `dialect` = `memberlist` or `serf`. |  | `true` |',
  ],
])('the row of a parameter gives %s', (_what, name, expected) => {
  const rows = parameterReference().split('\n')
  expect(rows.find((row) => row.startsWith(`| \`${name}\``))).toContain(expected)
})

test.each([
  ['timestamps', ['push', 'pull', 'push-pull']],
  ['phi', ['push', 'push-pull']],
  ['rumour', ['push', 'pull']],
  ['anti-entropy', ['push', 'pull', 'push-pull', 'digest']],
  ['peer-sampling', ['push', 'push-pull']],
])('the reference explains exactly the exchange modes that %s offers', (protocol, modes) => {
  const sections = parameterReference().split('\n## ')
  const rows = sections.find((section) => section.startsWith(`\`${protocol}\``))?.split('\n')
  const [, meaning, , , range] = rows?.find((row) => row.startsWith('| `exchange`'))?.split(' | ') ?? []
  const modesIn = (text = '') => text.match(/push-pull|push|pull|digest/g)
  expect(modesIn(range)).toEqual(modes)
  expect(modesIn(meaning)).toEqual(modes)
})

describe('the releases', () => {
  const CHANGELOG = 'docs/upgrading.md'
  const { version } = JSON.parse(read('package.json'))
  const releases = [...read(CHANGELOG).matchAll(/^### ([\d.]+)\n\nRules edition (\d+)(, commit)?/gm)].map(
    ([, name = '', edition, commit]) => ({ name, edition: Number(edition), hasCommit: commit !== undefined }),
  )
  const [newest, ...past] = releases

  test('begin with this version and its rules edition', () => {
    expect(newest).toMatchObject({ name: version, edition: RULES_EDITION })
  })

  test('each have their commit once they are past', () => {
    expect(past.filter(({ hasCommit }) => !hasCommit)).toEqual([])
  })

  test('are named on no other page once they are past', () => {
    const names = new Set(['0.1.0', ...past.map(({ name }) => name)])
    const named = pages
      .filter((page) => page !== CHANGELOG)
      .flatMap((page) =>
        (read(page).match(/\d+(\.\d+)+/g) ?? [])
          .filter((number) => names.has(number))
          .map((number) => `${page} names ${number}`),
      )
    expect(named).toEqual([])
  })
})

test('the manual says that Safari erases stored work, and how to keep it', () => {
  const [, warning = ''] = read('docs/hosting.md').match(/(\*\*Safari erases.*?)\n## /s) ?? []
  for (const fact of ['seven days', 'Save .js', 'Copy my answers', 'Share']) expect(warning).toContain(fact)
})
