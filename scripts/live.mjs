// Our nodes in real clusters. Standard output is theirs alone.
import './node.mjs'
import { pathToFileURL } from 'node:url'
import { bundle } from './bundle.mjs'
import { install } from './install.mjs'

install()
const program = await bundle('live', 'src/wire/main.ts')
process.argv[1] = program
await import(pathToFileURL(program).href)
