import { defineConfig, mergeConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { tuneV8 } from './scripts/testing/tune-v8.mjs'
import { TIMEOUT_MS } from './test/support/sample.ts'
import { ResetsLast } from './test/support/sequencer.ts'
import vite from './vite.config.ts'

tuneV8()

const NOT_UNIT = [
  'test/browser/',
  'test/bench/',
  'test/engines/browsers/',
  'test/interop/live/',
  'test/package/',
]

const unit = {
  include: ['test/**/*.test.{ts,tsx}'],
  exclude: NOT_UNIT.map((folder) => `${folder}**`),
  // Generous, because a busy machine is not a bug.
  testTimeout: TIMEOUT_MS,
  setupFiles: ['test/support/seed.ts', 'test/support/no-web-storage.ts', 'test/support/adapters.ts'],
  // The tests leave no global state behind, so the files of one thread can share their imports.
  pool: 'threads',
  isolate: false,
  sequence: { sequencer: ResetsLast },
  maxWorkers: '100%',
}

/** Tests that start other programs, which `globalSetup` builds once for all of them. */
const external = (
  name: string,
  include: string[],
  groupOrder: number,
  maxWorkers: number,
): TestProjectInlineConfiguration => ({
  test: {
    name,
    include,
    sequence: { groupOrder },
    maxWorkers,
    globalSetup: 'test/support/build.ts',
    testTimeout: 180_000,
    hookTimeout: 180_000,
  },
})

const full = (): TestProjectInlineConfiguration[] => [
  external('portability', ['test/{package,engines/browsers}/**/*.test.ts'], 1, 2),
  // Real clusters mostly wait, so all files run at once. Nothing else does, because they fail when they get no CPU.
  external('live', ['test/interop/live/**/*.test.ts'], 2, 8),
]

// With this cache Stryker runs no test after its first mutant, and reports all the others as survivors.
const fsModuleCache = process.env.STRYKER_MUTATOR_WORKER === undefined

// `vitest` runs the unit tests; `vitest --mode full` runs the other projects. TEST_SAMPLE sets the random sample.
export default defineConfig(({ mode }) =>
  mergeConfig(vite, {
    test: { fsModuleCache, ...(mode === 'full' ? { projects: full() } : unit) },
  }),
)
