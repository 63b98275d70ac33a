// Builds the page into dist, but only if one of its sources has changed.
import { utimesSync } from 'node:fs'
import { inProject, isFresh, runTool } from '../project.mjs'

const page = 'dist/index.html'
const sources = [
  'src',
  'public',
  'index.html',
  'vite.config.ts',
  'scripts/offline',
  'scripts/vite',
  'tsconfig.json',
  'package.json',
  'package-lock.json',
]

/**
 * @param {string} product
 * @param {readonly string[]} args
 */
const buildTo = (product, args) => {
  console.error('Building the page.')
  const began = new Date()
  // Otherwise a build started from a test would be a test build, which is 50% larger and slower.
  const env = { NODE_ENV: 'production' }
  const built = runTool('node_modules/vite/bin/vite.js', ['build', '--logLevel', 'warn', ...args], {
    stdout: 2,
    env,
  })
  // Date the page at the start of the build, so that a file saved during the build counts as newer.
  if (built) utimesSync(inProject(product), began, began)
  return built
}

/** Builds the page unconditionally and returns whether it succeeded. */
const build = () => buildTo(page, [])

/** Builds the page if it is missing or out of date. */
export const buildIfNeeded = () => isFresh(page, sources) || build()

/** The single-file build. */
export const oneFile = 'dist-file/gossip-playground.html'

/** Builds that file if it is missing or out of date. */
export const buildFileIfNeeded = () =>
  isFresh(oneFile, [...sources, 'scripts/one-file']) ||
  buildTo(oneFile, ['--config', 'scripts/one-file/vite.config.ts'])
