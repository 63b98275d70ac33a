// `npm run lab -- COMMAND`: any command of `gossip-playground`.
import { runCli } from './run-from-checkout.mjs'

const args = process.argv.slice(2)
// With only `--`, the command lists its subcommands and fails, instead of serving the page.
await runCli(args.length > 0 ? args : ['--'])
