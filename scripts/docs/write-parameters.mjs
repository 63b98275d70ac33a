// `npm run parameters`: rewrites docs/parameters.md.
import '../setup/check-node-version.mjs'
import { writeFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { bundle } from '../build/bundle.mjs'
import { inProject } from '../project.mjs'
import { install } from '../setup/install-packages.mjs'

install()
const program = await bundle('parameters', 'scripts/docs/parameter-reference.ts')
const { parameterReference } = await import(pathToFileURL(program).href)
writeFileSync(inProject('docs/parameters.md'), parameterReference())
