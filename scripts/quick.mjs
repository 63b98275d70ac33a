// `npm run test:quick`: all that needs no browser, with a part of the random cases. What is said behind it is for Vitest.
import './node.mjs'
import { setFlagsFromString } from 'node:v8'

// Each test runs its code for milliseconds: to have it optimized as early as usual takes longer than it saves.
setFlagsFromString('--interrupt-budget=1200000')

process.argv.splice(2, 0, 'run')
await import(new URL('../node_modules/vitest/vitest.mjs', import.meta.url).href)
