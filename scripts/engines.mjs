// Browsers beside Chromium to test in: the machine's own, or Debian's, which only root can install.
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'

/** @typedef {{ programs: string[], packages: string, needs: string[] }} Engine */

/** @type {Record<'firefox' | 'webkit', Engine>} */
const engines = {
  firefox: { programs: ['firefox-esr', 'firefox'], packages: 'firefox-esr', needs: [] },
  webkit: {
    programs: ['WebKitWebDriver'],
    packages: 'webkit2gtk-driver xvfb xauth dbus-daemon',
    needs: ['xvfb-run', 'xauth', 'dbus-run-session'],
  },
}

/** @param {string} name */
const onPath = (name) =>
  (process.env.PATH ?? '')
    .split(delimiter)
    .map((folder) => join(folder, name))
    .find((path) => existsSync(path))

/** @param {Engine} engine */
const find = ({ programs, needs }) =>
  needs.every(onPath) ? programs.map(onPath).find((path) => path !== undefined) : undefined

/** @param {string} packages */
const install = (packages) => {
  console.error(`Installing ${packages}, to test in. This is needed only once.`)
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
  return ['update', `install -y --no-install-recommends ${packages}`].every(
    (task) => spawnSync('apt-get', task.split(' '), { stdio: ['ignore', 2, 'inherit'], env }).status === 0,
  )
}

/**
 * The path of a browser, or of what steers it; undefined if it is not there and cannot be installed without a question.
 * @param {'firefox' | 'webkit'} name
 */
export const findEngine = (name) => {
  const engine = engines[name]
  const isRoot = process.getuid?.() === 0
  const found =
    find(engine) ?? (isRoot && onPath('apt-get') && install(engine.packages) ? find(engine) : undefined)
  if (!found) console.log(`${name} is skipped, because it is not here: apt-get install ${engine.packages}`)
  return found
}
