// `npm run lessons -- gift [LANGUAGE]`: all questions of the lessons, for Moodle to import, on standard output.
import './node.mjs'
import { pathToFileURL } from 'node:url'
import { bundle } from './bundle.mjs'
import { install } from './install.mjs'
import { giveUp } from './project.mjs'

install()
const [what, language] = process.argv.slice(2)
if (what !== 'gift') throw giveUp('npm run lessons knows one thing: npm run lessons -- gift, or: gift zh')
const { gift } = await import(pathToFileURL(await bundle('lessons', 'scripts/lessons/gift.ts')).href)
process.stdout.write(await gift(language))
