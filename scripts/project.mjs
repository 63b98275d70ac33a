// Helpers for the scripts: project paths, freshness checks and running tools.
import { spawnSync } from 'node:child_process'
import { readdirSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'

export const root = fileURLToPath(new URL('..', import.meta.url))

/** @param {string} path */
export const inProject = (path) => resolve(root, path)

/** @param {string} path */
const changedAt = (path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0

/** @param {string} path */
const everythingIn = (path) =>
  statSync(path, { throwIfNoEntry: false })?.isDirectory()
    ? readdirSync(path, { recursive: true, encoding: 'utf8' }).map((name) => join(path, name))
    : []

/**
 * Whether a build output is newer than all its sources. Folders count too, because only a folder's date shows
 * that a file was deleted.
 * @param {string} product
 * @param {readonly string[]} sources
 */
export const isFresh = (product, sources) => {
  const madeAt = changedAt(inProject(product))
  const paths = sources.map(inProject).flatMap((path) => [path, ...everythingIn(path)])
  return madeAt > 0 && paths.every((path) => changedAt(path) <= madeAt)
}

/**
 * Runs one of the project's tools, shows its output and returns whether it succeeded. Standard input is
 * closed, so that no prompt can hang a CI job.
 * @param {string} file
 * @param {readonly string[]} args
 * @param {{ stdout?: 'inherit' | 2, env?: NodeJS.ProcessEnv }} options
 */
export const runTool = (file, args, { stdout = 'inherit', env = {} } = {}) =>
  spawnSync(process.execPath, [inProject(file), ...args], {
    cwd: root,
    stdio: ['ignore', stdout, 'inherit'],
    env: { ...process.env, ...env },
  }).status === 0

/**
 * Prints a one-sentence error and exits.
 * @param {string} sentence
 * @returns {never}
 */
export const giveUp = (sentence) => {
  console.error(sentence)
  process.exit(1)
}
