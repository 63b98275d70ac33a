import type { UserConfig } from 'vite'

/**
 * Tells V8 to translate a script as it reads it. Otherwise it reads each function twice: to skip it, and when it is called.
 * That pays in the script of one protocol, of which most is called at once and in each of many workers.
 */
const ALL_AT_ONCE = '//# allFunctionsCalledOnLoad'

/** How the scripts of workers are built, for the page and for what measures it. */
export const workers: UserConfig['worker'] = {
  format: 'es',
  rolldownOptions: {
    output: {
      // At each use of a `const` an engine checks that it has its value already; a `var` is only read.
      topLevelVar: true,
      postBanner: ({ facadeModuleId }) =>
        facadeModuleId?.includes('/fleet/shard/scripts/') ? ALL_AT_ONCE : '',
    },
  },
}
