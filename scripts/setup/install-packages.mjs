// Installs the packages exactly as locked. Uses only Node's built-in modules.
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { giveUp, inProject, root } from '../project.mjs'

/** @typedef {Record<string, { version?: string, optional?: boolean }>} Packages */

/**
 * @param {string} path
 * @returns {Packages}
 */
const packagesIn = (path) => {
  try {
    return JSON.parse(readFileSync(inProject(path), 'utf8')).packages
  } catch {
    return {}
  }
}

/**
 * Whether every wanted package is installed in the right version. Optional ones may be missing, since most
 * are for other platforms. File dates would be unreliable: every checkout or copy changes them.
 * @param {Packages} wanted
 * @param {Packages} present
 */
export const isComplete = (wanted, present) =>
  Object.entries(wanted).every(
    ([path, { version, optional }]) =>
      path === '' || (present[path] ? present[path].version === version : optional === true),
  )

/** Installs missing packages. Logs go to standard error, because a command's output may be data. */
export const install = () => {
  const wanted = packagesIn('package-lock.json')
  if (isComplete(wanted, packagesIn('node_modules/.package-lock.json'))) return
  console.error('Installing the packages. This is needed only once.')
  const { status } = spawnSync(
    'npm',
    ['ci', '--include=dev', '--ignore-scripts', '--no-audit', '--no-fund'],
    {
      cwd: root,
      stdio: ['ignore', 2, 'inherit'],
      // On Windows npm is a batch file, which only a shell can start.
      shell: process.platform === 'win32',
    },
  )
  if (status !== 0) giveUp('The packages could not be installed. See the messages above.')
}
