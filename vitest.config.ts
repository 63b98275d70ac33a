import { configDefaults, mergeConfig } from 'vitest/config'
import vite from './vite.config.ts'

export default mergeConfig(vite, {
  test: {
    include: ['test/**/*.test.ts', 'test/**/*.test.tsx'],
    exclude: [
      ...configDefaults.exclude,
      ...['test/browser/**', 'test/engines/browsers/**', 'test/live/**', 'test/bench/**'],
    ],
    // A busy machine is no bug: a test that hangs is found a minute later.
    testTimeout: 60_000,
    setupFiles: ['test/support/seed.ts'],
    // What has not changed since the last run is not translated again.
    experimental: { fsModuleCache: true },
    // No test leaves anything behind, so that the files of one thread share what they import.
    pool: 'threads',
    isolate: false,
    // The machine has nothing else to do: one thread for each of its cores.
    maxWorkers: '100%',
  },
})
