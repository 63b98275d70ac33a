/** The lab's entry: experiments from a terminal, on the same nodes that the page runs. */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { isMainThread } from 'node:worker_threads'
import type { ProgramOutput } from './answer.ts'
import { dispatch } from './dispatch.ts'
import { merge, sweep } from './sweep/command.ts'
import { openThreads, serveShard } from './threads.ts'

// What the threads of a sweep run, which load this very file.
export { tryInThread } from './sweep/task.ts'

const STANDARD_INPUT = 0
const PROGRAM = fileURLToPath(import.meta.url)

async function obey([name, ...rest]: readonly string[]): Promise<ProgramOutput> {
  if (name === 'sweep') return sweep(rest, PROGRAM)
  if (name === 'merge') return merge(rest)
  return dispatch(
    process.argv.slice(2),
    (path) => readFileSync(path === '-' ? STANDARD_INPUT : path, 'utf8'),
    (scenario, shards) => openThreads(scenario, shards, PROGRAM),
  )
}

if (isMainThread) {
  const { output, complaint, code } = await obey(process.argv.slice(2))
  if (output !== '') console.log(output)
  if (complaint !== '') console.error(complaint)
  process.exitCode = code
} else serveShard()
