// Runs the `gossip-playground` command from a checkout, installing and bundling it first if needed.
import '../setup/check-node-version.mjs'
import { pathToFileURL } from 'node:url'
import { bundle } from '../build/bundle.mjs'
import { install } from '../setup/install-packages.mjs'

/** Returns the path of the bundled command. */
export const bundleCli = () => bundle('cli', 'src/cli/main.ts')

/** @param {readonly string[]} args */
export const runCli = async (args) => {
  install()
  const program = await bundleCli()
  returnToCaller()
  process.argv = [process.execPath, program, ...args]
  await import(pathToFileURL(program).href)
}

/** `npm run` moves to the project root, so go back to the caller's folder. */
const returnToCaller = () => {
  const { INIT_CWD: caller, npm_lifecycle_event: script = '' } = process.env
  if (caller !== undefined && ['lab', 'live'].includes(script)) process.chdir(caller)
}
