// Finds a Chromium-based browser for the tests and the benchmark, and installs one if there is none.
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { runTool } from '../project.mjs'
import { onPath } from './find-program.mjs'

const { env, platform } = process

const COMMANDS = [
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'chrome',
  'microsoft-edge',
]
const MAC_APPS = ['Google Chrome', 'Chromium', 'Microsoft Edge']
const WINDOWS_APPS = [
  'Google/Chrome/Application/chrome.exe',
  'Chromium/Application/chrome.exe',
  'Microsoft/Edge/Application/msedge.exe',
]

const installed = () => {
  if (platform === 'win32') {
    const folders = [env.LOCALAPPDATA, env.PROGRAMFILES, env['PROGRAMFILES(X86)']]
    return WINDOWS_APPS.flatMap((app) => folders.flatMap((folder) => (folder ? join(folder, app) : [])))
  }
  const apps = MAC_APPS.flatMap((app) =>
    ['/', homedir()].map((folder) => join(folder, `Applications/${app}.app/Contents/MacOS/${app}`)),
  )
  return [...COMMANDS.flatMap(onPath), ...apps]
}

/** Playwright is loaded late because the packages may have been installed only a moment ago. */
const downloaded = () => String(createRequire(import.meta.url)('@playwright/test').chromium.executablePath())

/**
 * On Linux the file may be a snap stub or lack its libraries, so it has to start. On Windows `--version` opens a window.
 * @param {string | undefined} path
 */
const works = (path) =>
  path !== undefined &&
  existsSync(path) &&
  (platform !== 'linux' || spawnSync(path, ['--version'], { timeout: 30_000 }).status === 0)

/** The path of an installed Chrome, Chromium or Edge, or of Playwright's download. */
export const findBrowser = () =>
  [env.GOSSIP_BROWSER, env.CHROME_PATH, ...installed()].find(works) ?? [downloaded()].find(works)

/** Chromium without its own windows and toolbars, which opens a page with less CPU. A browser named by the user wins. */
export const findHeadlessShell = () =>
  (env.GOSSIP_BROWSER ?? env.CHROME_PATH) ? undefined : onPath('chromium-headless-shell').find(works)

const installWithApt = () => {
  if (process.getuid?.() !== 0 || !existsSync('/etc/debian_version')) return
  console.error('No browser found. Installing the chromium package with apt-get.')
  for (const args of [['update'], ['install', '-y', '--no-install-recommends', 'chromium']])
    spawnSync('apt-get', args, {
      stdio: ['ignore', 2, 'inherit'],
      env: { ...env, DEBIAN_FRONTEND: 'noninteractive' },
    })
  return findBrowser()
}

const download = () => {
  console.error("No browser found. Downloading Playwright's Chromium.")
  runTool('node_modules/@playwright/test/cli.js', ['install', '--no-shell', 'chromium'], { stdout: 2 })
  return findBrowser()
}

/** Like `findBrowser`, but gets a browser if there is none: from apt as root on Debian, otherwise from Playwright. */
export const ensureBrowser = () => findBrowser() ?? installWithApt() ?? download()
