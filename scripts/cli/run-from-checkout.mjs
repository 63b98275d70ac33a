// Runs the `gossip-playground` command from a checkout, installing and bundling it first if needed.
import '../setup/check-node-version.mjs'
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { bundle } from '../build/bundle.mjs'
import { install } from '../setup/install-packages.mjs'

/** Returns the path of the bundled command. */
export const bundleCli = () => bundle('cli', 'src/cli/main.ts')

/** @param {readonly string[]} args */
export const runCli = async (args) => {
  install()
  const program = await bundleCli()
  returnToCaller(args)
  process.argv = [process.execPath, program, ...args]
  await import(pathToFileURL(program).href)
}

/**
 * `npm run` moves to the project root, so go back to the caller's folder. Stay if the input files exist only
 * relative to the root, as they do in scripts written for earlier releases.
 * @param {readonly string[]} args
 */
const returnToCaller = (args) => {
  const { INIT_CWD: caller, npm_lifecycle_event: script = '' } = process.env
  if (caller === undefined || !['lab', 'live'].includes(script)) return
  // The first argument is the subcommand, and an output file says nothing about where the input is.
  const inputs = args.filter((_, i) => i > 0 && args[i - 1] !== '--out')
  const isOnlyInRoot = inputs.some(existsSync) && !inputs.some((arg) => existsSync(resolve(caller, arg)))
  if (!isOnlyInRoot) process.chdir(caller)
}
