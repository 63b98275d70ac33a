import type { UserConfig } from 'vite'

/**
 * Makes V8 compile a script eagerly instead of parsing each function twice. This pays off for a protocol's
 * script, most of which runs immediately in each of many workers.
 */
const ALL_AT_ONCE = '//# allFunctionsCalledOnLoad'

/** Build options for workers, shared by the page and the benchmarks. */
export const workers: UserConfig['worker'] = {
  format: 'es',
  rolldownOptions: {
    output: {
      // Engines check a `const` for initialisation on every use, but not a `var`.
      topLevelVar: true,
      postBanner: ({ facadeModuleId }) =>
        facadeModuleId?.includes('/sim/engine/workers/shard/scripts/') ? ALL_AT_ONCE : '',
    },
  },
}
