// `npm run build:scorm [LANGUAGE] [--one-entry]`: the lessons as a package for a learning platform (SCORM 1.2).
import '../setup/check-node-version.mjs'
import { readFileSync, writeFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { buildFileIfNeeded, oneFile } from '../build/build-page.mjs'
import { bundle } from '../build/bundle.mjs'
import { giveUp, inProject } from '../project.mjs'
import { install } from '../setup/install-packages.mjs'

install()
const { LANGUAGES, coursePackage } = await import(
  pathToFileURL(await bundle('scorm', 'scripts/scorm/package.ts')).href
)
const args = process.argv.slice(2)
const isOneEntry = args.includes('--one-entry')
const [language = 'en'] = args.filter((arg) => arg !== '--one-entry')
if (!LANGUAGES.includes(language))
  giveUp(`The lessons are available in these languages: ${LANGUAGES.join(', ')}.`)
if (!buildFileIfNeeded()) giveUp('The page could not be built. See the messages above.')

const product = `dist-file/gossip-playground-${language}${isOneEntry ? '-course' : ''}.zip`
const files = {
  'gossip-playground.html': readFileSync(inProject(oneFile)),
  'lesson.html': readFileSync(inProject('scripts/scorm/lesson.html')),
  'lesson.js': readFileSync(inProject('scripts/scorm/lesson.js')),
}
writeFileSync(inProject(product), await coursePackage(language, files, isOneEntry))
console.log(product)
// Moodle's default method wants a score, which only the single entry sends. Scripts read the path from standard output.
if (!isOneEntry) console.error('In Moodle, set Grading method → Learning objects, or every grade stays 0.')
