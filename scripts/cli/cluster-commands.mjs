// `npm run live -- join|decode`: the commands for real clusters.
import { runCli } from './run-from-checkout.mjs'

const args = process.argv.slice(2)
await runCli(args.length > 0 ? args : ['--'])
