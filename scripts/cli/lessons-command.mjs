// `npm run lessons -- gift [LANGUAGE]`: the lessons' questions for Moodle.
import { runCli } from './run-from-checkout.mjs'

await runCli(['lessons', ...process.argv.slice(2)])
