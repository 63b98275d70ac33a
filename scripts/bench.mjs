// `npm run bench`: the measurements of test/bench on the built page, in a real browser.
import './node.mjs'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { ensureBrowser } from './browser.mjs'
import { buildIfNeeded } from './build.mjs'
import { bundle } from './bundle.mjs'
import { install } from './install.mjs'
import { giveUp } from './project.mjs'
import { serve } from './serve.mjs'

install()
const browser = ensureBrowser()
if (!browser) giveUp('Chromium was not found and could not be installed. Set CHROME_PATH.')
if (!buildIfNeeded()) giveUp('The page could not be built. See the messages above.')
const program = await bundle('bench', 'test/bench/main.ts')

const { urls, close } = await serve({ port: 0 })
// A separate process, so that the server does not share a thread with the benchmark.
const bench = spawn(process.execPath, [program, ...process.argv.slice(2)], {
  stdio: ['ignore', 'inherit', 'inherit'],
  env: { ...process.env, GOSSIP_URL: urls[0], GOSSIP_BROWSER: browser },
})
const [code] = await once(bench, 'exit')
await close()
process.exitCode = code ?? 1
