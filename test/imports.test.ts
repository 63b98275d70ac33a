/**
 * Which folder of src may import which. Biome checks cycles, but restricts imports only by their spelling, in which
 * `../faults/` may be one of several folders.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { parseSync } from 'vite'
import { expect, test } from 'vitest'
import { inProject } from '../scripts/project.mjs'

/** The simulator without its engine and its interpreter. */
const MODEL = ['sim/core', 'sim/protocols', 'sim/faults', 'sim/trace']

const READ_BY_MODEL = ['sim/core', 'sim/trace', 'session', 'ui/draw', 'ui', 'locales']

type Table = Readonly<Record<string, readonly string[]>>

/** The rows of the features. Each has its logic at its top, its components in `page` and its commands in `cli`. */
const FEATURE_ROWS: Table = {
  'features/course': [
    'sim/core',
    'sim/trace',
    'migrations',
    'session',
    'formats',
    'locales',
    'features/course/lessons',
  ],
  'features/course/challenges': ['sim/core', 'sim/trace', 'features/course'],
  'features/course/cli': [
    'sim/core',
    'sim/engine',
    'sim/trace',
    'locales',
    'cli',
    'features/course',
    'features/course/exercises',
    'features/course/messages',
    'commander',
  ],
  'features/course/exercises': [
    'sim/core',
    'sim/protocols',
    'sim/trace',
    'locales',
    'features/course',
    'features/course/messages',
  ],
  'features/course/lessons': ['sim/core', 'sim/trace', 'features/course'],
  'features/course/messages': ['locales'],
  'features/course/page': [
    'sim/core',
    'sim/script',
    'migrations',
    'analysis',
    'session',
    'formats',
    'ui',
    'ui/chart',
    'ui/draw',
    'model',
    'model/simulated',
    'views',
    'locales',
    'app',
    'features',
    'features/course',
    'features/course/challenges',
    'features/course/exercises',
    'features/course/messages',
    'd3',
    'react',
    'react-dom',
  ],
  'features/experiments': [
    'sim/core',
    'sim/engine',
    'sim/protocols',
    'sim/trace',
    'migrations',
    'analysis',
    'session',
    'formats',
    'features/experiments/config',
  ],
  'features/experiments/cli': [
    'sim/core',
    'sim/engine',
    'formats',
    'locales',
    'cli',
    'features/experiments',
    'features/experiments/config',
    'features/experiments/messages',
    'commander',
    'node:',
    'tinypool',
  ],
  'features/experiments/config': [
    'sim/core',
    'formats',
    'locales',
    'features/experiments',
    'features/experiments/messages',
    'jsonc-parser',
    'unbash',
    'yaml',
  ],
  'features/experiments/messages': ['sim/core', 'locales'],
  'features/experiments/page': [
    'sim/core',
    'sim/protocols',
    'migrations',
    'analysis',
    'session',
    'formats',
    'ui',
    'ui/chart',
    'ui/draw',
    'model',
    'model/simulated',
    'views',
    'locales',
    'app',
    'features/experiments',
    'features/experiments/config',
    'features/experiments/messages',
    'd3',
    'react',
  ],
  'features/lab': [
    'sim/core',
    'sim/engine',
    'sim/invariants',
    'sim/script',
    'sim/trace',
    'analysis',
    'formats',
    'locales',
    'acorn',
  ],
  'features/lab/cli': [
    'sim/core',
    'sim/engine',
    'sim/script',
    'analysis',
    'session',
    'formats',
    'locales',
    'cli',
    'features',
    'features/lab',
    'features/lab/messages',
    '@exodus',
    '@zip.js',
    'commander',
    'csv-parse',
    'html-to-text',
    'node:',
    'tinypool',
    'yaml',
  ],
  'features/lab/messages': ['locales'],
  'features/lab/page': [
    'sim/core',
    'sim/script',
    'migrations',
    'session',
    'formats',
    'ui',
    'model',
    'model/simulated',
    'views',
    'locales',
    'app',
    'features',
    'features/lab',
    'package.json',
    'react',
  ],
  'features/live': ['sim/core', 'sim/engine', 'sim/protocols', '@msgpack', 'node:'],
  'features/live/cli': ['sim/core', 'cli', 'features/live', 'commander'],
  'features/logs': [
    'sim/core',
    'sim/engine',
    'sim/trace',
    'session',
    'formats',
    'features/logs/messages',
    '@exodus',
  ],
  'features/logs/cli': [
    'sim/core',
    'sim/trace',
    'formats',
    'locales',
    'cli',
    'features/logs',
    'features/logs/messages',
    'commander',
    'node:',
  ],
  'features/logs/messages': ['locales'],
  'features/logs/page': [
    'sim/core',
    'sim/trace',
    'session',
    'formats',
    'ui',
    'ui/draw',
    'model',
    'model/logged',
    'views',
    'locales',
    'app',
    'features/logs',
    'react',
  ],
}

/** The only files of a feature that code outside it may import. */
const ENTRIES: Table = {
  course: [
    'cli/lessons.ts',
    'exercises/list.ts',
    'lesson-file.ts',
    'lesson-schema.ts',
    'lesson.ts',
    'messages/en.ts',
    'messages/zh.ts',
    'page/contents/outline.ts',
    'page/playlist/add-moment.ts',
    'page/playlist/custom-lesson.ts',
    'page/playlist/playlist-editor.tsx',
    'page/exercises/worksheet.tsx',
    'page/lesson-panel.tsx',
    'page/lessons-page.tsx',
    'page/next-steps.tsx',
    'page/open-file.ts',
    'page/progress.ts',
    'tasks.ts',
  ],
  experiments: [
    'cli/advise.ts',
    'cli/merge.ts',
    'cli/sweep.ts',
    'config/read.ts',
    'messages/en/findings.ts',
    'page/experiments-page.tsx',
    'page/form-state.ts',
    'page/measure-button.tsx',
    'page/measurement.ts',
    'page/open-file.ts',
    'page/result-downloads.tsx',
    'plan-file.ts',
    'plan-schema.ts',
    'sweep/plan.ts',
    'sweep/results.ts',
    'sweep/task.ts',
  ],
  lab: [
    'cli/grade.ts',
    'grading/grade.ts',
    'messages/en.ts',
    'messages/zh.ts',
    'page/failing-run.ts',
    'page/lab-state.ts',
    'page/open-file.ts',
    'page/open-lab.ts',
    'page/run-tests.ts',
    'page/script-files.tsx',
    'page/script-panel.tsx',
    'page/script-results.tsx',
    'page/use-script-tests.ts',
  ],
  live: ['cli/decode.ts', 'cli/join.ts'],
  logs: [
    'cli/logs.ts',
    'incident-file.ts',
    'incident-schema.ts',
    'messages/en.ts',
    'messages/zh.ts',
    'page/imported-logs.ts',
    'page/incident-share.tsx',
    'page/log-file.ts',
    'page/log-request.ts',
    'page/logs-dialog.tsx',
    'page/replay/replay-bars.tsx',
    'page/replay/replay-panel.tsx',
    'page/time-question.tsx',
  ],
}

/** The folders, packages and package scopes that each folder may import, besides itself. `features` stands for `ENTRIES`. */
const ALLOWED: Table = {
  ...FEATURE_ROWS,
  'sim/core': [],
  'sim/protocols': ['sim/core'],
  'sim/faults': ['sim/core'],
  'sim/trace': ['sim/core'],
  'sim/invariants': [...MODEL, 'sim/engine', 'sim/script'],
  'sim/engine': ['sim/core', 'sim/protocols', 'sim/faults', 'sim/script'],
  // Turns what earlier releases stored into today's JSON.
  migrations: ['sim/core'],
  session: [...MODEL, 'migrations', 'sim/engine', 'sim/script', 'fflate', 'gifenc', 'mediabunny'],
  // A user's script can access only what is passed to it.
  'sim/script': ['sim/core', 'acorn'],
  analysis: ['sim/invariants', ...MODEL, 'migrations', 'session', 'sim/engine', 'sim/script'],
  // The reader of files, which the page, the command and the library share.
  formats: [
    'analysis',
    'features',
    ...MODEL,
    'migrations',
    'session',

    'locales',
    'jsonc-parser',
    '@exodus',
  ],
  cli: [
    'analysis',
    'features',
    'sim/core',
    'sim/protocols',
    'sim/trace',
    'sim/engine',
    'sim/script',
    'session',

    'sim/invariants',
    'formats',

    'locales',
    'node:',
    'commander',

    'tinyglobby',

    'sirv',
    '@polka',
  ],
  // It runs in Node and in browsers, so it imports neither Node's modules nor React.
  library: ['analysis', 'sim/core', 'sim/trace', 'sim/engine', 'session', 'formats', 'sim/invariants'],
  'index.ts': ['analysis', 'sim/core', 'sim/invariants', 'library'],
  element: ['session', 'app'],
  locales: ['features', 'sim/core'],
  // The building blocks of pictures and of the UI, which do not depend on a run.
  'ui/draw': ['locales', '@fontsource-variable'],
  ui: ['locales', 'react', '@floating-ui'],
  'ui/chart': ['ui/draw', 'ui', 'locales', 'react', 'd3'],
  // The read model, with the presenters. It chooses between its adapters, which do not know of each other.
  model: [
    ...READ_BY_MODEL,
    'model/simulated',
    'model/traced',
    'model/sampled',
    'model/logged',
    'model/observed',
    'ui/chart',
    'react',
    'd3',
  ],
  'model/simulated': [...READ_BY_MODEL, 'model', 'react'],
  'model/traced': [...READ_BY_MODEL, 'model', 'model/simulated', 'd3'],
  'model/observed': [...READ_BY_MODEL, 'model', 'model/simulated', 'd3'],
  'model/sampled': [...READ_BY_MODEL, 'model', 'model/simulated'],
  'model/logged': [...READ_BY_MODEL, 'model'],
  // No view sees an adapter.
  views: [
    'model',
    'model/simulated',
    'sim/core',
    'sim/trace',
    'session',
    'sim/script',
    'ui/chart',
    'ui/draw',
    'ui',
    'locales',
    'react',
    'react-dom',
    'd3',
    '@codemirror',
    '@lezer',
  ],
  // Everything but the engine: the shell never sees a thread.
  app: [
    'features',
    ...MODEL,
    'migrations',

    'session',

    'formats',

    'sim/invariants',
    'ui/chart',
    'ui/draw',
    'ui',
    'model',
    'model/simulated',
    // The panels of an incident, and the seed nodes and chosen calls of a trace.
    'model/logged',
    'model/traced',
    'views',
    'locales',
    'sim/script',
    'react',
    'react-dom',
    'd3',
    'lean-qr',
    // For the version in the help.
    'package.json',
  ],
  // Only this connects the shell to the threads.
  'main.tsx': ['app', 'sim/engine'],
}

/** Returns the row of the table that a path belongs to. A nested folder may have a row of its own. */
function rowOf(path: string): string {
  const [root, ...folders] = path.split('/')
  if (root !== 'src') return path
  const nested = [3, 2].map((depth) => folders.slice(0, depth).join('/'))
  return nested.find((row) => row in ALLOWED) ?? folders[0]
}

const featureOf = (path: string) => /^src\/features\/(\w+)\//.exec(path)?.[1]

/** Returns the name that the table has for an imported file or package. An import into a feature also has its `entry`. */
function resolve(path: string, specifier: string): { name: string; entry?: string } {
  if (specifier.startsWith('node:')) return { name: 'node:' }
  if (!specifier.startsWith('.')) return { name: specifier.replace(/\/.*/, '') }
  const target = posix.join(posix.dirname(path), specifier)
  const entersFeature = featureOf(target) && featureOf(target) !== featureOf(path)
  return entersFeature ? { name: 'features', entry: target } : { name: rowOf(target) }
}

function readFile(path: string) {
  const text = readFileSync(inProject(path), 'utf8')
  const { staticImports, staticExports, dynamicImports } = parseSync(path, text).module
  const requests = [...staticImports, ...staticExports.flatMap(({ entries }) => entries)]
  const dynamic = dynamicImports.flatMap(
    ({ start, end }) => /^import\(\s*'([^']+)',?\s*\)$/.exec(text.slice(start, end))?.[1] ?? [],
  )
  const specifiers = [...requests.flatMap(({ moduleRequest }) => moduleRequest?.value ?? []), ...dynamic]
  const resolved = specifiers.map((specifier) => resolve(path, specifier))
  return {
    path,
    row: rowOf(path),
    imports: resolved.map(({ name }) => name),
    entries: resolved.flatMap(({ entry }) => entry ?? []),
    hidesImports: [...text.matchAll(/\bimport(\(|\.meta\.glob\b)/g)].length > dynamic.length,
  }
}

const files = readdirSync(inProject('src'), { recursive: true, encoding: 'utf8' })
  .filter((name) => /\.(tsx?|mjs)$/.test(name))
  .map((name) => readFile(`src/${name.replaceAll('\\', '/')}`))

test('every folder imports only what the table allows', () => {
  const forbidden = files.flatMap(({ path, row, imports }) =>
    imports
      .filter((name) => name !== row && !ALLOWED[row]?.includes(name))
      .map((name) => `${path} imports ${name}`),
  )
  expect(forbidden).toEqual([])
})

test('a feature is reached only through its entry files, and each of them is used', () => {
  const listed = Object.entries(ENTRIES).flatMap(([feature, names]) =>
    names.map((name) => `src/features/${feature}/${name}`),
  )
  expect(new Set(files.flatMap(({ entries }) => entries))).toEqual(new Set(listed))
})

test('the playground does not depend on what is built on it', () => {
  const rows = Object.keys(ALLOWED).filter((row) =>
    /^(sim|migrations|analysis|session|ui|model|views)\b/.test(row),
  )
  expect(rows.filter((row) => ALLOWED[row].some((name) => name.startsWith('features')))).toEqual([])
})

test('a feature’s logic imports neither React nor Node, nor its own components or commands', () => {
  const isInterface = (name) => /^(react|node:|app$|cli$)|\/(page|cli)$/.test(name)
  const offending = Object.entries(FEATURE_ROWS)
    .filter(([row]) => !isInterface(row))
    .flatMap(([row, allowed]) => allowed.filter(isInterface).map((name) => `${row} imports ${name}`))
  // Sockets and encryption are what a node in a real cluster is made of, and only the command runs one.
  expect(offending.filter((line) => line !== 'features/live imports node:')).toEqual([])
})

test('the table has a row for every folder, and no other', () => {
  expect(new Set(files.map(({ row }) => row))).toEqual(new Set(Object.keys(ALLOWED)))
})

test.each(Object.entries(ALLOWED))(
  'the row of %s names only folders that exist and packages that it uses',
  (row, allowed) => {
    const used = files.filter((file) => file.row === row).flatMap(({ imports }) => imports)
    expect(allowed.filter((name) => !(name in ALLOWED) && !used.includes(name))).toEqual([])
  },
)

test('no import hides from these checks in a glob, a computed path or an import() type', () => {
  expect(files.filter(({ hidesImports }) => hidesImports).map(({ path }) => path)).toEqual([])
})
