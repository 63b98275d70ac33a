import { readdirSync, readFileSync } from 'node:fs'
import { defineConfig, mergeConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import vite from './vite.config.ts'

const NOT_UNIT = [
  'test/browser/',
  'test/bench/',
  'test/engines/browsers/',
  'test/interop/live/',
  'test/package/',
]

const unitFiles = readdirSync('test', { recursive: true, encoding: 'utf8' })
  .map((name) => `test/${name.replaceAll('\\', '/')}`)
  .filter((path) => /\.test\.tsx?$/.test(path) && !NOT_UNIT.some((folder) => path.startsWith(folder)))

/** Only these files do more with a larger sample, so the full suite repeats no others. */
const usesSample = (path: string) => /support\/(cases|invariant)\.ts/.test(readFileSync(path, 'utf8'))

const inNode = {
  // Generous, because a busy machine is not a bug.
  testTimeout: 60_000,
  setupFiles: ['test/support/seed.ts'],
  // The tests leave no global state behind, so the files of one thread can share their imports.
  pool: 'threads',
  isolate: false,
  maxWorkers: '100%',
} as const

/** Tests that start other programs run alone, one file at a time: real clusters fail when they get no CPU. */
const serial = (name: string, folder: string, groupOrder: number): TestProjectInlineConfiguration => ({
  test: {
    name,
    include: [`${folder}/**/*.test.ts`],
    sequence: { groupOrder },
    fileParallelism: false,
    testTimeout: 180_000,
    hookTimeout: 180_000,
  },
})

const unit = {
  ...inNode,
  include: ['test/**/*.test.{ts,tsx}'],
  exclude: NOT_UNIT.map((folder) => `${folder}**`),
}

const full = (): TestProjectInlineConfiguration[] => [
  {
    extends: './vite.config.ts',
    test: {
      ...inNode,
      name: 'properties',
      include: unitFiles.filter(usesSample),
      env: { LAWS_RUNS: process.env.LAWS_RUNS ?? '1' },
      sequence: { groupOrder: 1 },
    },
  },
  serial('package', 'test/package', 2),
  serial('live', 'test/interop/live', 3),
  serial('engines', 'test/engines/browsers', 4),
]

// With this cache Stryker runs no test after its first mutant, and reports all the others as survivors.
const fsModuleCache = process.env.STRYKER_MUTATOR_WORKER === undefined

// `vitest` runs the unit tests with a small random sample; `vitest --mode full` runs everything else.
export default defineConfig(({ mode }) =>
  mergeConfig(vite, {
    test: { experimental: { fsModuleCache }, ...(mode === 'full' ? { projects: full() } : unit) },
  }),
)
