#!/usr/bin/env node
/** The entry point of the `gossip-playground` command. Its worker threads and child processes load this file too. */
import { fileURLToPath } from 'node:url'
import { isMainThread } from 'node:worker_threads'
import { EXIT_INTERRUPTED } from './errors.ts'
import { runCli } from './program.ts'
import { serveShard } from './threads.ts'

export { runSweepTask } from '../features/experiments/sweep/task.ts'
// The tasks of the pools.
export { gradeScript } from '../features/lab/grading/grade.ts'

async function main(): Promise<void> {
  let interrupt = (): void => process.exit(EXIT_INTERRUPTED)
  // The reader has closed the pipe, as `head` does.
  process.stdout.on('error', () => interrupt())
  process.exitCode = await runCli(process.argv.slice(2), {
    stdout: (output) => void process.stdout.write(output),
    stdoutBytes: (bytes) => void process.stdout.write(bytes),
    stderr: (output) => void process.stderr.write(output),
    stdin: () => process.stdin,
    isTerminal: process.stderr.isTTY === true && process.env.TERM !== 'dumb',
    workerFile: fileURLToPath(import.meta.url),
    onInterrupt(handler) {
      interrupt = handler
      for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, handler)
    },
    exit: (code) => void process.stdout.write('', () => process.exit(code)),
  })
}

const isPoolProcess = process.send !== undefined && process.env.TINYPOOL_WORKER_ID !== undefined

// Not awaited: lazily loaded chunks import this module, and would deadlock on a top-level await.
if (!isMainThread) serveShard()
else if (!isPoolProcess) void main()
