// `npm start`: installs what is missing, builds the page and serves it.
import './node.mjs'
import { buildIfNeeded } from './build.mjs'
import { runCli } from './cli.mjs'
import { install } from './install.mjs'
import { giveUp } from './project.mjs'

install()
if (!buildIfNeeded()) giveUp('The page could not be built. See the messages above.')
await runCli(['serve', ...process.argv.slice(2)])
