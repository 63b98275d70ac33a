import { posix } from 'node:path'
import {
  at,
  isScript,
  moduleOf,
  type Node,
  nodesOf,
  type Project,
  type Rule,
  type Source,
  within,
} from './source.ts'

/**
 * The allowed imports between the folders of src, and of packages. Files in one folder may always import each
 * other. The three files that are in src itself or access the machine are listed by name.
 */
export const table: Readonly<Record<string, readonly string[]>> = {
  'sim/core': [],
  'sim/protocols': ['sim/core'],
  'sim/faults': ['sim/core'],
  'sim/trace': ['sim/core'],
  // Data and predicates only: a lesson runs a scenario and reads its results from a trace.
  lessons: ['sim/core', 'sim/trace'],
  // Exercises are marked by the protocols' own functions.
  'lessons/exercises': ['sim/core', 'sim/protocols', 'sim/trace', 'lessons', 'locales'],
  'sim/invariants': ['sim/core', 'sim/protocols', 'sim/faults', 'sim/trace', 'sim/engine', 'sim/script'],
  'sim/engine': ['sim/core', 'sim/protocols', 'sim/faults', 'sim/script'],
  session: [
    'sim/core',
    'sim/protocols',
    'sim/faults',
    'sim/trace',
    'sim/engine',
    'sim/script',
    'gifenc',
    'mediabunny',
  ],
  // A user's script can access only what is passed to it.
  'sim/script': ['sim/core', 'acorn'],
  experiments: [
    'sim/invariants',
    'sim/core',
    'sim/protocols',
    'sim/faults',
    'sim/trace',
    'sim/engine',
    'sim/script',
  ],
  // The reader of files, which the page, the command and the library share.
  formats: [
    'sim/core',
    'sim/protocols',
    'sim/faults',
    'sim/trace',
    'session',
    'experiments',
    'locales',
    'jsonc-parser',
  ],
  // Nodes that join real clusters also run in the terminal.
  interop: ['sim/core', 'sim/protocols', 'sim/engine', 'node:', '@msgpack/msgpack'],
  // The page reads configuration files too, so this part may not use Node.
  'interop/config': ['sim/core', 'experiments', 'locales', 'jsonc-parser', 'yaml'],
  // And logs.
  'interop/logs': ['sim/core', 'sim/trace', 'sim/engine', 'locales'],
  // It reaches into app only for the list of lessons, which it exports.
  cli: [
    'sim/core',
    'sim/protocols',
    'sim/trace',
    'sim/engine',
    'sim/script',
    'session',
    'experiments',
    'sim/invariants',
    'formats',
    'interop/config',
    'interop/logs',
    'interop',
    'lessons',
    'lessons/exercises',
    'locales',
    'app',
    'node:',
    'commander',
    'tinypool',
    'sirv',
    '@polka/compression',
  ],
  // It runs in Node and in browsers, so it imports neither Node's modules nor React.
  library: ['sim/core', 'sim/trace', 'sim/engine', 'session', 'experiments', 'formats', 'sim/invariants'],
  'index.ts': ['sim/core', 'experiments', 'sim/invariants', 'library'],
  element: ['session', 'app'],
  locales: ['sim/core'],
  // The building blocks of pictures and of the UI, which do not depend on a run.
  'ui/draw': ['locales', 'react'],
  ui: ['locales', 'react'],
  'ui/chart': ['ui/draw', 'ui', 'locales', 'react', 'd3'],
  views: [
    'sim/core',
    'sim/trace',
    'session',
    'sim/script',
    'ui/chart',
    'ui/draw',
    'ui',
    'locales',
    'react',
    'd3',
    '@codemirror/autocomplete',
    '@codemirror/commands',
    '@codemirror/lang-javascript',
    '@codemirror/language',
    '@codemirror/lint',
    '@codemirror/search',
    '@codemirror/state',
    '@codemirror/view',
    '@lezer/highlight',
  ],
  // Everything but the engine: the shell never sees a thread.
  app: [
    'sim/core',
    'sim/protocols',
    'sim/faults',
    'sim/trace',
    'lessons',
    'lessons/exercises',
    'session',
    'experiments',
    'formats',
    'interop/config',
    'interop/logs',
    'sim/invariants',
    'ui/chart',
    'ui/draw',
    'ui',
    'views',
    'locales',
    'sim/script',
    'react',
    'react-dom',
    'lean-qr',
  ],
  // Only this connects the shell to the threads.
  'main.tsx': ['app', 'sim/engine'],
}

/** The entry points. Code that they do not reach is dead, even if a unit test uses it. */
const isEntry = ({ path }: Source) =>
  ['src/main.tsx', 'src/index.ts', 'src/cli/main.ts', 'src/element/index.ts'].includes(path) ||
  /^test\/(bench|browser)\//.test(path)

type Import = { readonly specifier: string | undefined; readonly start: number }

type StaticImport = {
  readonly specifier: string
  /** The named imports. */
  readonly names: readonly string[]
  /** Whether the import is type-only. */
  readonly isOfTypes: boolean
  readonly start: number
}

/** Returns a file's static imports and re-exports. */
export const staticImportsOf = (source: Source): readonly StaticImport[] => {
  const { staticImports, staticExports } = moduleOf(source)
  const passedOn = staticExports.flatMap((one) => {
    const moduleRequest = one.entries[0]?.moduleRequest
    return moduleRequest ? [{ ...one, moduleRequest }] : []
  })
  return [...staticImports, ...passedOn].map(({ start, moduleRequest, entries }) => ({
    specifier: moduleRequest.value,
    names: entries.map(({ importName }) => importName.name ?? ''),
    isOfTypes: /^(import|export)\s+type\b/.test(source.text.slice(start, start + 20)),
    start,
  }))
}

/** Returns all of a file's imports, including types and re-exports. A non-literal import has no specifier. */
export const importsOf = (source: Source): readonly Import[] => {
  const known = imports.get(source)
  if (known) return known
  const dynamic = nodesOf(source, /\bimport\s*\(/)
    .map(([node]) => node)
    .filter(({ type }) => type === 'ImportExpression' || type === 'TSImportType')
    .map(({ source: address, start }) => {
      const { type, value } = address as Node
      return { specifier: type === 'Literal' ? String(value) : undefined, start }
    })
  const found = [...staticImportsOf(source), ...dynamic]
  imports.set(source, found)
  return found
}

const imports = new WeakMap<Source, readonly Import[]>()

export const isRelative = (specifier: string) => specifier.startsWith('.')

/** Resolves a relative import to a file, ignoring a query such as ?worker&url. */
export const target = (source: Source, specifier: string) =>
  posix.join(posix.dirname(source.path), specifier.replace(/\?.*$/, ''))

/** The row of the table that a path belongs to. A nested folder may have a row of its own. */
const folderOf = (path: string) => {
  const [, top = '', nested] = path.split('/')
  return Object.hasOwn(table, `${top}/${nested}`) ? `${top}/${nested}` : top
}

const packageOf = (specifier: string) => {
  if (specifier.startsWith('node:')) return 'node:'
  const parts = specifier.split('/')
  return parts.slice(0, specifier.startsWith('@') ? 2 : 1).join('/')
}

const nameOf = (source: Source, specifier: string) => {
  if (!isRelative(specifier)) return packageOf(specifier)
  const path = target(source, specifier)
  return path.startsWith('src/') ? folderOf(path) : path
}

const inSrc = (sources: readonly Source[]) => sources.filter(within('src')).filter(isScript)

export const importTable: Rule = {
  sentence: 'every folder imports only what the import table allows',
  violations: (sources) =>
    inSrc(sources).flatMap((source) => {
      const folder = folderOf(source.path)
      const allowed = table[folder]
      if (!allowed) return [`${source.path} is in no folder of the import table`]
      return importsOf(source)
        .filter(({ specifier }) => specifier !== undefined)
        .map(({ specifier = '', start }) => ({ name: nameOf(source, specifier), start }))
        .filter(({ name }) => name !== folder && !allowed.includes(name))
        .map(({ name, start }) => at(source, start, `${folder} may not import ${name}`))
    }),
  invalid: [
    { 'src/sim/core/a.ts': "import { b } from '../trace/b.ts'" },
    { 'src/sim/core/a.ts': "import type { B } from '../engine/b.ts'" },
    { 'src/sim/core/a.ts': "type B = import('../engine/b.ts').B" },
    { 'src/sim/core/a.ts': "import * as d3 from 'd3'" },
    { 'src/sim/core/a.ts': "import { sha } from 'node:crypto'" },
    { 'src/sim/core/a.ts': "import { b } from '../../../test/b.ts'" },
    { 'src/sim/trace/a.ts': "export { b } from '../faults/b.ts'" },
    { 'src/sim/trace/a.ts': "export * from '../protocols/b.ts'" },
    { 'src/sim/engine/a.ts': "const b = await import('../trace/b.ts')" },
    { 'src/session/a.ts': "import { useState } from 'react'" },
    { 'src/session/a.ts': "import { unzip } from 'some-package'" },
    { 'src/views/a.tsx': "import { host } from '../sim/engine/host.ts'" },
    { 'src/views/a.tsx': "import { force } from 'd3-force'" },
    { 'src/app/a.tsx': "import url from '../sim/engine/node.worker.ts?worker&url'" },
    { 'src/app/a.tsx': "import { scaleLinear } from 'd3'" },
    { 'src/locales/en.ts': "import type { run } from '../session/session.ts'" },
    { 'src/ui/draw/a.ts': "import type { Frame } from '../../sim/trace/frame.ts'" },
    { 'src/ui/a.tsx': "import { useRun } from '../views/run.ts'" },
    { 'src/views/a.tsx': "import { sweep } from '../experiments/sweep.ts'" },
    { 'src/app/a.tsx': "import { join } from '../interop/join.ts'" },
    { 'src/interop/a.ts': "import { reel } from '../sim/trace/reel.ts'" },
    { 'src/sim/engine/a.ts': "import { connect } from 'node:net'" },
    { 'src/main.tsx': "import type { run } from './session/session.ts'" },
    { 'src/util/a.ts': '' },
    { 'src/sim/a.ts': '' },
    { 'src/sim/util/a.ts': '' },
    { 'src/sim/invariants/a.ts': "import { sweep } from '../../experiments/sweep.ts'" },
    { 'src/ui/draw/a.ts': "import { Icon } from '../icon.tsx'" },
  ],
  valid: [
    { 'src/sim/core/a.ts': "import { b } from './b.ts' // import { c } from '../../app/c.ts'" },
    { 'src/sim/core/a.ts': `const sentence = "import { b } from '../../app/b.ts'"` },
    { 'src/sim/engine/a.ts': "import url from './node.worker.ts?worker&url'" },
    { 'src/session/a.ts': "import { run } from '../sim/engine/host.ts'" },
    { 'src/cli/main.ts': "import { argv } from 'node:process'" },
    { 'src/interop/a.ts': "import { connect } from 'node:net'; import { decode } from '@msgpack/msgpack'" },
    { 'src/views/a.tsx': "import { forceLink } from 'd3'; import { en } from '../locales/en.ts'" },
    { 'src/app/a.tsx': "import { createRoot } from 'react-dom/client'; import './page.css'" },
    { 'src/main.tsx': "import { open } from './app/open.tsx'" },
    { 'test/a.test.ts': "import { test } from 'vitest'" },
  ],
}

/** A sample project in which every row of the table exists and imports what it may. */
const wholeHouse: Project = Object.fromEntries(
  Object.entries(table).map(([row, allowed]) => [
    row.includes('.') ? `src/${row}` : `src/${row}/a.ts`,
    allowed
      .map(
        (name) =>
          `import '${Object.hasOwn(table, name) ? `${'../'.repeat(row.split('/').length)}${name}/a.ts` : name}'`,
      )
      .join('\n'),
  ]),
)

export const tableIsThere: Rule = {
  sentence: 'the import table names only folders and packages that exist',
  violations: (sources) => {
    // A project without an entry point is still incomplete.
    if (!sources.some(({ path }) => path === 'src/main.tsx')) return []
    const imported = new Map<string, Set<string>>()
    for (const source of inSrc(sources)) {
      const names = imported.get(folderOf(source.path)) ?? new Set()
      for (const { specifier } of importsOf(source))
        if (specifier !== undefined && !isRelative(specifier)) names.add(packageOf(specifier))
      imported.set(folderOf(source.path), names)
    }
    const isThere = (row: string, name: string) =>
      Object.hasOwn(table, name) ? imported.has(name) : imported.get(row)?.has(name)
    return Object.entries(table).flatMap(([row, allowed]) => [
      ...(imported.has(row) ? [] : [`there is no src/${row}`]),
      ...allowed.filter((name) => !isThere(row, name)).map((name) => `${row} finds no ${name} to import`),
    ])
  },
  invalid: [
    { 'src/main.tsx': '' },
    { ...wholeHouse, 'src/views/a.ts': "import '../sim/core/a.ts'" },
    Object.fromEntries(Object.entries(wholeHouse).filter(([path]) => path !== 'src/sim/core/a.ts')),
  ],
  valid: [wholeHouse, { 'src/sim/core/a.ts': '' }],
}

export const importsResolve: Rule = {
  sentence: 'every import is a literal and, if relative, names an existing file',
  violations: (sources) => {
    const paths = new Set(sources.map(({ path }) => path))
    const unread = (source: Source) =>
      importsOf(source)
        .filter(({ specifier }) => specifier === undefined)
        .map(({ start }) => at(source, start, 'has an import whose address is calculated'))
    const globs = (source: Source) =>
      [...source.text.matchAll(/import\.meta\.glob\b/g)].map(({ index }) =>
        at(source, index, 'imports by a pattern, which hides from the table what it imports'),
      )
    const missing = (source: Source) =>
      importsOf(source)
        .filter(
          ({ specifier }) => specifier && isRelative(specifier) && !paths.has(target(source, specifier)),
        )
        .map(({ specifier, start }) => at(source, start, `imports ${specifier}, which is not there`))
    return inSrc(sources).flatMap((source) => [...unread(source), ...globs(source), ...missing(source)])
  },
  invalid: [
    { 'src/sim/core/a.ts': "import { b } from './b'", 'src/sim/core/b.ts': '' },
    { 'src/sim/core/a.ts': "import { b } from './c.ts'", 'src/sim/core/b.ts': '' },
    { 'src/experiments/a.ts': 'const b = await import(name)' },
    { 'src/views/a.ts': "const all = import.meta.glob('./*.ts')" },
  ],
  valid: [
    { 'src/sim/core/a.ts': "import { b } from './b.ts'", 'src/sim/core/b.ts': '' },
    { 'src/sim/engine/a.ts': "import b from './b.worker.ts?worker&url'", 'src/sim/engine/b.worker.ts': '' },
    { 'src/app/a.tsx': "import { useState } from 'react'" },
  ],
}

const reach = (sources: readonly Source[]): ReadonlySet<string> => {
  const byPath = new Map(sources.map((source) => [source.path, source]))
  const reached = new Set<string>()
  const queue = sources.filter(isEntry).map(({ path }) => path)
  for (let path = queue.pop(); path !== undefined; path = queue.pop()) {
    const source = byPath.get(path)
    if (!source || reached.has(path)) continue
    reached.add(path)
    if (!isScript(source)) continue
    for (const { specifier } of importsOf(source))
      if (specifier && isRelative(specifier)) queue.push(target(source, specifier))
  }
  return reached
}

export const noDeadFiles: Rule = {
  sentence:
    'every file is reached from the page, a program for the terminal, the bench or a test in the browser',
  violations: (sources) => {
    // A project without an entry point has no dead code yet.
    if (!sources.some(({ path }) => path === 'src/main.tsx')) return []
    const reached = reach(sources)
    return sources
      .filter(within('src'))
      .filter(({ path }) => !/\.d\.ts$|\/tsconfig\.\w+\.json$/.test(path) && !reached.has(path))
      .map(({ path }) => `${path} is never imported`)
  },
  invalid: [
    { 'src/main.tsx': '', 'src/sim/core/a.ts': '' },
    { 'src/main.tsx': '', 'src/sim/core/a.ts': '', 'test/a.test.ts': "import '../src/sim/core/a.ts'" },
    { 'src/main.tsx': '', 'src/sim/core/a.ts': "import './b.ts'", 'src/sim/core/b.ts': "import './a.ts'" },
    { 'src/main.tsx': '', 'src/sim/engine/a.worker.ts': '' },
    { 'src/main.tsx': '', 'src/app/page.css': '' },
  ],
  valid: [
    {
      'src/main.tsx': "import './app/a.tsx'",
      'src/app/a.tsx': "import './a.css'; import b from '../sim/engine/b.worker.ts?worker&url'",
      'src/app/a.css': '',
      'src/sim/engine/b.worker.ts': "export type { C } from './c.ts'",
      'src/sim/engine/c.ts': '',
      'src/app/vite.d.ts': '',
    },
    { 'src/main.tsx': '', 'src/cli/main.ts': "await import('./a.ts')", 'src/cli/a.ts': '' },
    {
      'src/main.tsx': '',
      'src/sim/engine/bare.ts': '',
      'test/bench/main.ts': "import '../../src/sim/engine/bare.ts'",
    },
    { 'src/sim/core/a.ts': '' },
  ],
}
