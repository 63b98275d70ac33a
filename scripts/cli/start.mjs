// `npm start`: installs what is missing, builds the page and serves it.
import '../setup/check-node-version.mjs'
import { buildIfNeeded } from '../build/build-page.mjs'
import { giveUp } from '../project.mjs'
import { install } from '../setup/install-packages.mjs'
import { runCli } from './run-from-checkout.mjs'

install()
if (!buildIfNeeded()) giveUp('The page could not be built. See the messages above.')
await runCli(['serve', ...process.argv.slice(2)])
