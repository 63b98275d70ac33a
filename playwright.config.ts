import { defineConfig } from '@playwright/test'
import { findBrowser } from './scripts/browser.mjs'
import { QUIET_ARGS } from './scripts/browser-args.mjs'

// `npm test` runs the tests tagged @smoke; `npm run test:full` runs the others.
export default defineConfig({
  testDir: 'test/browser',
  testMatch: '**/*.test.ts',
  reporter: 'list',
  // A page full of workers needs every core.
  workers: 1,
  // A test that passes on its second try has found a bug.
  retries: 0,
  timeout: 60_000,
  webServer: {
    // Builds the page if necessary and serves it on a free port, which Playwright puts into GOSSIP_PORT.
    command: 'node scripts/start.mjs --port 0',
    timeout: 180_000,
    wait: { stdout: /^http:\/\/127\.0\.0\.1:(?<gossip_port>\d+)\/$/m },
    gracefulShutdown: { signal: 'SIGTERM', timeout: 5_000 },
  },
  use: {
    baseURL: `http://127.0.0.1:${process.env.GOSSIP_PORT}/`,
    viewport: { width: 1440, height: 900 },
    // A page from the service worker's cache would hide what the server does.
    serviceWorkers: 'block',
    launchOptions: { executablePath: findBrowser(), args: QUIET_ARGS },
  },
  projects: [{ name: 'chromium', use: { browserName: 'chromium' } }],
})
