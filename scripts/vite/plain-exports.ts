import type { Plugin } from 'vite'

/** The last line makes V8 give the object a fixed shape, as it does for every prototype. */
const SETTLE = `
for (const [name, value] of Object.entries(__vite_ssr_exports__))
  Object.defineProperty(__vite_ssr_exports__, name, { value, writable: true });
for (const _ in Object.create(__vite_ssr_exports__));
`

/**
 * Turns exports into plain values in tests. Vitest exposes each export through a getter, which hot loops
 * would call for every constant. This is safe because no export of `src` changes after its module has run.
 */
export const plainExports = (): Plugin => ({
  name: 'plain-exports',
  apply: (_config, { command, mode }) => command === 'serve' && mode === 'test',
  enforce: 'post',
  transform: {
    filter: { id: /\/src\/.*\.tsx?$/ },
    handler: (code) => ({ code: code + SETTLE, map: null }),
  },
})
