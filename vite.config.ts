import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { offline } from './scripts/offline/plugin.ts'
import { element } from './scripts/vite/element.ts'
import { languageFiles } from './scripts/vite/language-files.ts'
import { namedLayouts } from './scripts/vite/named-layouts.ts'
import { plainExports } from './scripts/vite/plain-exports.ts'
import { schemas } from './scripts/vite/schemas.ts'
import { securityHeaders } from './scripts/vite/security-headers.ts'
import { typefaceLicence } from './scripts/vite/typeface-licence.ts'
import { workers } from './scripts/vite/worker-options.ts'

const isPlayground = (id: string): boolean =>
  /src\/(model|views|ui|session|app\/(?!thumbnails\/)|features\/(lab|logs)\/page)/.test(id) &&
  // These come with their texts in every language.
  !/views\/code\/|original-panel/.test(id)

/**
 * One chunk for the first screen, and one for each page. A module goes to the first chunk that needs it. The code
 * editor, the script compiler, the languages and the thumbnails are left out, and so load when they are first used.
 */
const CHUNKS = [
  { name: 'page', tags: ['$initial' as const] },
  // What the languages import. In a later chunk it would make the first words wait for all of that chunk.
  { name: 'format', test: /src\/(locales\/(format|fault-labels)|sim\/core\/input\/input-path)\.ts/ },
  // A link to View as or to a large cluster draws nothing without these, so it must not wait for the next chunk.
  { name: 'adapters', test: /src\/(model\/other-adapters\.ts|app\/playground\/view-as\/)/ },
  { name: 'playground', test: isPlayground },
  { name: 'lessons', test: /src\/features\/course\/page\/(?!exercises|challenge-)/ },
  // Lessons, challenges and exercises come with their texts in every language, so they load only when one is opened.
  { name: 'course', test: /src\/features\/course\/(?!messages)/ },
  { name: 'experiments', test: /src\/features\/experiments\/page\// },
]

export default defineConfig({
  // Relative addresses let the built page live in any folder of any host.
  base: './',
  // One page and no routes: an address that is not there is an error, not the page again.
  appType: 'mpa',
  plugins: [
    react(),
    namedLayouts(),
    securityHeaders(),
    element(),
    schemas(),
    typefaceLicence(),
    languageFiles(),
    offline(),
    plainExports(),
  ],
  build: {
    target: 'es2022',
    modulePreload: {
      polyfill: false,
      // Firefox reports an error if the entry, which is running already, is preloaded again.
      resolveDependencies: (_file, parts) => parts.filter((part) => !/\/index-[\w-]+\.js$/.test(part)),
    },
    // The styles are small, and Vite never requests a chunk's style sheet again after it has failed to load.
    cssCodeSplit: false,
    // An asset folded into the page as data: would be a script or style that the policy refuses.
    assetsInlineLimit: 0,
    // In minified kB. Gzipped, that is the 390 kB that the larger language leaves of the first screen's 475 kB.
    // test/browser/first-screen.test.ts holds the page to that limit.
    chunkSizeWarningLimit: 1090,
    rolldownOptions: {
      // `CHUNKS` decides where a module goes, so a component may be lazy in one chunk and imported in another.
      checks: { pluginTimings: false, ineffectiveDynamicImport: false },
      output: { codeSplitting: { groups: CHUNKS } },
      // No property here does anything when it is read, so that what nobody uses can be left out.
      treeshake: { propertyReadSideEffects: false },
    },
  },
  worker: workers,
})
