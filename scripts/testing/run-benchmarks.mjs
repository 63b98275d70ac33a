// `npm run bench`: the measurements of test/bench on the built page, in a real browser.
import '../setup/check-node-version.mjs'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { buildIfNeeded } from '../build/build-page.mjs'
import { bundle } from '../build/bundle.mjs'
import { giveUp } from '../project.mjs'
import { install } from '../setup/install-packages.mjs'
import { ensureBrowser } from './find-browser.mjs'
import { serve } from './serve-page.mjs'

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
