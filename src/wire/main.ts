/** The entry of `npm run live`: our nodes among real ones, and real captures in words. */
import { readFileSync } from 'node:fs'
import { readArgs, USAGE } from './args.ts'
import { linesOf } from './capture/in-words.ts'
import { readCapture } from './capture/pcap.ts'
import { createStopwatch } from './clock.ts'
import { type JoinOptions, join } from './join.ts'
import type { AgentNews } from './news.ts'
import { captureInWords, newsInWords, troubleInWords } from './words.ts'

/** The exit codes: something outside went wrong, something was asked for wrongly, it was cut short. */
const FAILED = 1
const WRONG = 2
const INTERRUPTED = 130

/** Two signals that come so close are one: npm passes on to the program what the terminal has told both of them. */
const ONE_PRESS_MS = 200

/** What ends the program: whoever reads may have had enough, as `head` has, or somebody presses Ctrl-C. */
let end = (): void => process.exit(INTERRUPTED)
process.stdout.on('error', () => end())
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => end())

const wish = readArgs(process.argv.slice(2))
if (typeof wish === 'string') giveUp(`${wish} See npm run live -- --help`, WRONG)
else if (wish.does === 'help') console.log(USAGE)
else if (wish.does === 'decode') decode(wish.path)
else await run(wish.options, wish.json)

function decode(path: string): void {
  let bytes: Uint8Array
  try {
    bytes = readFileSync(path)
  } catch (error) {
    giveUp(`The capture cannot be read: ${error instanceof Error ? error.message : String(error)}`, FAILED)
    return
  }
  const packets = readCapture(bytes)
  if (typeof packets === 'string') giveUp(captureInWords(path, packets), FAILED)
  else for (const line of linesOf(packets)) console.log(line)
}

async function run(options: JoinOptions, json: boolean): Promise<void> {
  const elapsedMs = createStopwatch()
  const print = (news: AgentNews, done?: () => void): void => {
    const atMs = Math.round(elapsedMs())
    const line = json
      ? JSON.stringify({ atMs, ...news })
      : `${(atMs / 1000).toFixed(3).padStart(9)}  ${newsInWords(news)}`
    process.stdout.write(`${line}\n`, done)
  }
  const tell = (news: AgentNews): void => {
    print(news)
    if (news.event === 'over') end()
  }
  const joined = await join(options, tell)
  if (!joined.ok) {
    giveUp(troubleInWords(joined.trouble), FAILED)
    return
  }
  end = () => {
    const sinceMs = createStopwatch()
    end = () => {
      if (sinceMs() > ONE_PRESS_MS) process.exit(INTERRUPTED)
    }
    // A call that nobody answers need not be waited for.
    void joined.value.leave().then(() => print({ event: 'left' }, () => process.exit()))
  }
}

function giveUp(sentence: string, code: number): void {
  console.error(`live: ${sentence}`)
  process.exitCode = code
}
