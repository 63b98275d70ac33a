// Bundles a TypeScript program into one file that Node can run directly.
import { renameSync, rmSync } from 'node:fs'
import { inProject, isFresh, root } from '../project.mjs'

/**
 * Bundles `entry` to .cache/NAME/main.mjs if it is missing or out of date, and returns the path. Packages
 * stay external. The bundle is written elsewhere and then moved into place, so that concurrent commands never
 * run a partial file.
 * @param {string} name
 * @param {string} entry
 */
export const bundle = async (name, entry) => {
  const folder = `.cache/${name}`
  const product = `${folder}/main.mjs`
  if (isFresh(product, ['src', 'package-lock.json', 'scripts/build/bundle.mjs', entry.replace(/[^/]+$/, '')]))
    return inProject(product)

  const aside = `${folder}.${process.pid}`
  await compile({ main: entry }, aside, '[name].mjs')
  rmSync(inProject(folder), { recursive: true, force: true })
  renameSync(inProject(aside), inProject(folder))
  return inProject(product)
}

/**
 * Compiles TypeScript entry points for Node. Vite is imported late, because it may only just have been installed.
 * @param {Record<string, string>} entries by the name of the output file
 * @param {string} outDir
 * @param {string} entryFileNames
 */
export const compile = async (entries, outDir, entryFileNames) => {
  const { build } = await import('vite')
  await build({
    root,
    configFile: false,
    // Warnings go to standard error. Standard output belongs to the program being built.
    logLevel: 'warn',
    build: {
      ssr: true,
      outDir,
      assetsDir: 'chunks',
      target: 'node26',
      copyPublicDir: false,
      rolldownOptions: { input: entries, checks: { pluginTimings: false }, output: { entryFileNames } },
    },
  })
}
