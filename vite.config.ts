import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { element } from './scripts/element.ts'
import { offline } from './scripts/offline/plugin.ts'
import { plainExports } from './scripts/plain-exports.ts'
import { schemas } from './scripts/schemas.ts'
import { securityHeaders } from './scripts/security-headers.ts'
import { workers } from './scripts/workers.ts'

export default defineConfig({
  // Relative addresses let the built page live in any folder of any host.
  base: './',
  // One page and no routes: an address that is not there is an error, not the page again.
  appType: 'mpa',
  plugins: [react(), securityHeaders(), element(), schemas(), offline(), plainExports()],
  build: {
    target: 'es2022',
    modulePreload: {
      polyfill: false,
      // Later parts are fetched before anybody asks for them, so that only their styles are announced: the page would
      // carry a list of all scripts. What the first words need is the exception, since the first picture waits for it.
      resolveDependencies: (_file, parts) =>
        parts.filter((part) => /\.css$|(^|\/)format-[\w-]+\.js$/.test(part)),
    },
    // An asset folded into the page as data: would be a script or style that the policy refuses.
    assetsInlineLimit: 0,
    // What opening the page loads is one file: cut in pieces where its later parts branch off it would pack worse.
    rolldownOptions: {
      checks: { pluginTimings: false },
      output: { codeSplitting: { groups: [{ name: 'page', tags: ['$initial'] }] } },
      // No property here does anything when it is read, so that what nobody uses can be left out.
      treeshake: { propertyReadSideEffects: false },
    },
  },
  worker: workers,
})
