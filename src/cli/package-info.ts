/** Facts about the package. It resolves its own name, which works in a checkout and once installed. */
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'

const require = createRequire(import.meta.url)
const MANIFEST = 'gossip-playground/package.json'

export const VERSION: string = require(MANIFEST).version

/** The folder that holds the built page. */
export const PAGE_FOLDER = join(dirname(require.resolve(MANIFEST)), 'dist')
