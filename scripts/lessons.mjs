// `npm run lessons -- gift [LANGUAGE]`: the lessons' questions for Moodle.
import { runCli } from './cli.mjs'

await runCli(['lessons', ...process.argv.slice(2)])
