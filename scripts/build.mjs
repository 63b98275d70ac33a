// The built page in dist, made again only when something that it is made of has changed.
import { utimesSync } from 'node:fs'
import { inProject, isFresh, runTool } from './project.mjs'

const page = 'dist/index.html'
const sources = [
  'src',
  'public',
  'index.html',
  'vite.config.ts',
  'scripts/element.ts',
  'scripts/offline',
  'scripts/plain-exports.ts',
  'scripts/security-headers.ts',
  'scripts/workers.ts',
  'tsconfig.json',
  'package-lock.json',
]

/**
 * @param {string} product
 * @param {readonly string[]} args
 */
const buildTo = (product, args) => {
  console.error('Building the page.')
  const began = new Date()
  // Whoever builds from within tests would otherwise get a page for those, half as large again and slower.
  const env = { NODE_ENV: 'production' }
  const built = runTool('node_modules/vite/bin/vite.js', ['build', '--logLevel', 'warn', ...args], {
    stdout: 2,
    env,
  })
  // The page is dated by the build's beginning: a file saved while it ran is newer than the page.
  if (built) utimesSync(inProject(product), began, began)
  return built
}

/** Builds the page, whether needed or not, and tells whether it went well. */
export const build = () => buildTo(page, [])

/** Builds the page if it is missing or out of date. */
export const buildIfNeeded = () => isFresh(page, sources) || build()

/** The page in one file. */
export const oneFile = 'dist-file/gossip-playground.html'

/** Builds that file if it is missing or out of date. */
export const buildFileIfNeeded = () =>
  isFresh(oneFile, [...sources, 'scripts/one-file']) ||
  buildTo(oneFile, ['--config', 'scripts/one-file/vite.config.ts'])
