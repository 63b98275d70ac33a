// Finds the external programs that the full suite tests against. `.ci/run` installs them.
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'

/**
 * Every file of this name on the PATH.
 * @param {string} name
 */
export const onPath = (name) =>
  (process.env.PATH ?? '')
    .split(delimiter)
    .map((folder) => join(folder, name))
    .filter((path) => existsSync(path))

/**
 * `version` is an argument and what the program must print for it, since another program may have the same name.
 * @typedef {{ names: string[], packages: string, version?: [string, RegExp], needs?: string[] }} Program
 */

/** @satisfies {Record<string, Program>} */
const PROGRAMS = {
  serf: { names: ['serf'], packages: 'serf', version: ['version', /Agent Protocol/] },
  // Redis is one binary that acts according to the name it is called by.
  redis: {
    names: ['redis-server', 'redis-check-rdb'],
    packages: 'redis-tools',
    version: ['--version', /Redis server v=7/],
  },
  alertmanager: {
    names: ['prometheus-alertmanager', 'alertmanager'],
    packages: 'prometheus-alertmanager',
    version: ['--version', /alertmanager, version/],
  },
  firefox: { names: ['firefox-esr', 'firefox'], packages: 'firefox-esr' },
  webkit: {
    names: ['WebKitWebDriver'],
    packages: 'webkit2gtk-driver xvfb xauth dbus-daemon',
    needs: ['xvfb-run', 'xauth', 'dbus-run-session'],
  },
}

/**
 * @param {string} path
 * @param {Program} program
 */
const isUsable = (path, { names: [argv0], version, needs = [] }) => {
  if (needs.some((name) => onPath(name).length === 0)) return false
  if (!version) return true
  const { stdout, stderr } = spawnSync(path, [version[0]], { timeout: 30_000, encoding: 'utf8', argv0 })
  return version[1].test(`${stdout}${stderr}`)
}

/**
 * The path of a program. If it is missing, this warns and returns undefined so that its tests can be skipped. In CI it
 * throws instead: a skipped test would go unnoticed there.
 * @param {keyof typeof PROGRAMS} name
 */
export const findProgram = (name) => {
  /** @type {Program} */
  const program = PROGRAMS[name]
  const path = program.names.flatMap(onPath).find((path) => isUsable(path, program))
  if (path) return path
  const missing = `${name} is not installed (on Debian: apt-get install ${program.packages})`
  if (process.env.CI) throw new Error(missing)
  console.warn(`Skipping tests: ${missing}`)
  return undefined
}
