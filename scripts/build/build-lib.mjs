// Builds lib/: the command, the library and their type declarations.
import { cpSync, existsSync, readFileSync, rmSync } from 'node:fs'
import { posix } from 'node:path'
import { giveUp, inProject, runTool } from '../project.mjs'
import { compile } from './bundle.mjs'

const DECLARATIONS = '.cache/declarations'

export const buildLib = async () => {
  await compile({ index: 'src/index.ts', cli: 'src/cli/main.ts' }, 'lib', '[name].js')
  rmSync(inProject(DECLARATIONS), { recursive: true, force: true })
  if (!runTool('node_modules/typescript/bin/tsc', ['-p', 'src/tsconfig.lib.json'], { stdout: 2 }))
    giveUp('The type declarations could not be built. See the messages above.')
  for (const entry of ['index.ts', 'element/index.ts']) copyDeclarations(entry)
}

/**
 * Copies the declarations of a source file and of those that they import. The rest are internal.
 * @param {string} source relative to src
 */
const copyDeclarations = (source) => {
  const file = source.replace(/\.ts$/, '.d.ts')
  const target = inProject(`lib/types/${file}`)
  if (existsSync(target)) return
  cpSync(inProject(`${DECLARATIONS}/${file}`), target)
  for (const [, specifier = ''] of readFileSync(target, 'utf8').matchAll(/['"](\.\.?\/[^'"]+\.ts)['"]/g))
    copyDeclarations(posix.join(posix.dirname(source), specifier))
}
