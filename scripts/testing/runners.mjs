// Starts Vitest and Playwright. What they run is in vitest.config.ts and playwright.config.ts.

import { runTool } from '../project.mjs'
import { ensureBrowser } from './find-browser.mjs'

/** @param {readonly string[]} args */
export const vitest = (args) =>
  runTool('node_modules/vitest/vitest.mjs', ['run', '--allowOnly=false', ...args])

/** @param {readonly string[]} args */
export const playwright = (args) => {
  if (!ensureBrowser()) {
    console.error('There is no browser. Install Chrome, Chromium or Edge, or set CHROME_PATH to one.')
    return /** @type {const} */ ('no browser')
  }
  return runTool('node_modules/@playwright/test/cli.js', ['test', '--forbid-only', ...args])
}
