import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { offline } from './scripts/offline/plugin.ts'
import { element } from './scripts/vite/element.ts'
import { namedLayouts } from './scripts/vite/named-layouts.ts'
import { plainExports } from './scripts/vite/plain-exports.ts'
import { schemas } from './scripts/vite/schemas.ts'
import { securityHeaders } from './scripts/vite/security-headers.ts'
import { workers } from './scripts/vite/worker-options.ts'

/**
 * What completes the first screen once the graph shows: the browser's listeners, all that `lazyPanel` loads, and
 * what its messages import.
 */
const PANEL = [
  'src/app/browser/setup.ts',
  'src/app/keyboard/shortcuts.ts',
  'src/app/notices/live-region.tsx',
  'src/app/playground/controls/control-bar.tsx',
  'src/app/playground/faults/faults-in-force.tsx',
  'src/app/playground/run-panel.tsx',
  'src/app/playground/share/file-drop.tsx',
  'src/app/playground/transport/branches-button.tsx',
  'src/app/playground/transport/kill-button.tsx',
  'src/app/playground/transport/undo-button.tsx',
  'src/locales/fault-labels.ts',
  'src/model/presenters/last-acked.tsx',
  'src/model/presenters/partial-view/summary.tsx',
  'src/model/presenters/tables/summary.tsx',
  'src/views/graph/graph-tooltip.tsx',
  'src/views/panel/detector-properties.tsx',
  'src/views/panel/observer-banner.tsx',
  'src/views/timeline/lanes.tsx',
  'src/views/timeline/timeline-marks.tsx',
]

const isPlayground = (id: string): boolean =>
  /src\/(model|views|ui|session|app\/(?!lessons|experiments))/.test(id) && !id.includes('views/code/editor/')

/**
 * One chunk for the first paint, one for the rest of the first screen, and one for each page. A module goes to the
 * first chunk that needs it. The code editor, the script compiler and the languages are left out, and so load when
 * they are first used.
 */
const CHUNKS = [
  { name: 'page', tags: ['$initial' as const] },
  // What the languages import. In a later chunk it would make the first words wait for all of that chunk.
  { name: 'format', test: /src\/locales\/format\.ts/ },
  { name: 'panel', test: (id: string) => PANEL.some((file) => id.endsWith(file)) },
  { name: 'playground', test: isPlayground },
  { name: 'lessons', test: /src\/app\/lessons\/(?!exercises)/ },
  // Lessons and exercises come with their texts in every language, so they load only when one is opened.
  { name: 'course', test: /src\/(app\/)?lessons\// },
  { name: 'experiments', test: /src\/app\/experiments\// },
]

export default defineConfig({
  // Relative addresses let the built page live in any folder of any host.
  base: './',
  // One page and no routes: an address that is not there is an error, not the page again.
  appType: 'mpa',
  plugins: [react(), namedLayouts(), securityHeaders(), element(), schemas(), offline(), plainExports()],
  build: {
    target: 'es2022',
    modulePreload: {
      polyfill: false,
      // Firefox reports an error if the entry, which is running already, is preloaded again.
      resolveDependencies: (_file, parts) => parts.filter((part) => !/\/index-[\w-]+\.js$/.test(part)),
    },
    // An asset folded into the page as data: would be a script or style that the policy refuses.
    assetsInlineLimit: 0,
    // In minified kB. test/browser/first-screen.test.ts holds the first screen to its gzipped budget.
    chunkSizeWarningLimit: 750,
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
