// Installs the packages exactly as locked. Uses only Node's built-in modules.
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { giveUp, inProject, root } from '../project.mjs'

/**
 * @typedef {object} Package
 * @property {string} [version]
 * @property {boolean} [optional]
 * @property {string[]} [os]
 * @property {string[]} [cpu]
 * @property {Record<string, string>} [optionalDependencies]
 */
/** @typedef {Record<string, Package>} Packages */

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

/**
 * Whether every package that has native code for this machine has it installed. Such code is an optional
 * dependency, so it is missing if the packages were installed on another system or with an unsupported Node.
 * @param {Packages} wanted
 * @param {Packages} present
 * @param {{ platform: string, arch: string }} machine
 */
export const hasNativeCode = (wanted, present, { platform, arch }) =>
  Object.values(wanted).every(({ optionalDependencies = {} }) => {
    const builds = Object.keys(optionalDependencies)
      .map((name) => `node_modules/${name}`)
      .filter((path) => wanted[path]?.os?.includes(platform) && wanted[path].cpu?.includes(arch))
    // Linux has a build for each C library, and needs only one of them.
    return builds.length === 0 || builds.some((path) => path in present)
  })

/** Installs missing packages. Logs go to standard error, because a command's output may be data. */
export const install = () => {
  const wanted = packagesIn('package-lock.json')
  const present = packagesIn('node_modules/.package-lock.json')
  if (isComplete(wanted, present) && hasNativeCode(wanted, present, process)) return
  console.error('Installing the packages. This is needed only once.')
  // On Windows npm is a batch file, which only a shell can start. Node warns if a shell is given separate arguments.
  const { status } = spawnSync(
    'npm ci --include=dev --include=optional --ignore-scripts --no-audit --no-fund',
    {
      cwd: root,
      stdio: ['ignore', 2, 'inherit'],
      shell: true,
    },
  )
  if (status !== 0) giveUp('The packages could not be installed. See the messages above.')
}
