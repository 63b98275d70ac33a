// `npm run live -- join|decode`: the commands for real clusters. Here options may also precede the command.
import { runCli } from './run-from-checkout.mjs'

const args = process.argv.slice(2)
const index = args.findIndex((arg, i) => ['join', 'decode'].includes(arg) && args[i - 1] !== '--name')
if (index > 0) args.unshift(...args.splice(index, 1))
await runCli(args.length > 0 ? args : ['--'])
