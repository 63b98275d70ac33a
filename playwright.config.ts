import { defineConfig } from '@playwright/test'
import { SHORT_VISIT_ARGS } from './scripts/testing/browser-args.mjs'
import { findBrowser, findHeadlessShell } from './scripts/testing/find-browser.mjs'
import { IS_NIGHTLY } from './test/support/sample.ts'

const browser = { executablePath: findBrowser(), args: SHORT_VISIT_ARGS }
const headlessShell = {
  executablePath: findHeadlessShell() ?? browser.executablePath,
  // See test/browser/shared-context.ts.
  args: [...SHORT_VISIT_ARGS, '--process-per-site'],
}

/**
 * The tests of how the page is shipped. They run one at a time because several build the single-file page into the same
 * folder, and in the complete browser because the headless shell cannot install an app.
 */
const DISTRIBUTION = /(embed|offline|one-file|scorm)\.test\.ts$/

/** The tests of what moves, and of what waits for playback. */
const ANIMATED = [
  '{animation,frame-work,graph,monkey,pictures,presentation,replay,surfaces,views}.test.ts',
  '{announcements,course,exercises,guide,lessons,opening,playlist,your-turn}.test.ts',
  '{code,editor,own-protocol,script-tests}.test.ts',
]

/** Without a GPU, animation takes about a third of a test's CPU. So the other tests animate only at night. */
const reducedMotion = IS_NIGHTLY ? 'no-preference' : 'reduce'

/** See test/browser/shard-limit.ts. The tests of the workers lift this limit, and so does the nightly run. */
const maxShards = IS_NIGHTLY ? null : 2

const shared = { launchOptions: headlessShell, sharesContext: true, maxShards }

// `npm test` runs the tests tagged @smoke; `npm run test:full` runs all.
export default defineConfig<{ sharesContext: boolean; maxShards: number | null }>({
  testDir: 'test/browser',
  testMatch: '**/*.test.ts',
  reporter: 'list',
  // Node strips types much faster than Playwright's Babel does.
  build: { external: ['**/src/**/*.ts'] },
  // A test often waits for the page to play, so two at a time fill two cores.
  workers: 2,
  // A test that passes on its second try has found a bug.
  retries: 0,
  // These deadlines only end a test that hangs. They are generous, because a busy machine is not a bug.
  timeout: 120_000,
  expect: { timeout: 20_000 },
  webServer: {
    // Builds the page if necessary and serves it on a free port, which Playwright puts into GOSSIP_PORT.
    command: 'node scripts/cli/start.mjs --port 0',
    timeout: 180_000,
    wait: { stdout: /^http:\/\/127\.0\.0\.1:(?<gossip_port>\d+)\/$/m },
    gracefulShutdown: { signal: 'SIGTERM', timeout: 5_000 },
  },
  use: {
    baseURL: `http://127.0.0.1:${process.env.GOSSIP_PORT}/`,
    viewport: { width: 1440, height: 900 },
    // A page from the service worker's cache would hide what the server does.
    serviceWorkers: 'block',
  },
  projects: [
    {
      name: 'distribution',
      testMatch: DISTRIBUTION,
      workers: 1,
      use: { launchOptions: browser, reducedMotion },
    },
    { name: 'animated', testMatch: ANIMATED, use: shared },
    { name: 'page', testIgnore: [DISTRIBUTION, ...ANIMATED], use: { ...shared, reducedMotion } },
  ],
})
