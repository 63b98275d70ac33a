import { Readable } from 'node:stream'
import type { Context } from '../../src/cli/context.ts'
import { runCli } from '../../src/cli/program.ts'

/** Runs a `gossip-playground` command line in this process. The output has no final line break. */
export async function cli(
  args: string | readonly string[],
  { stdin = '', ...overrides }: Partial<Omit<Context, 'stdin'>> & { stdin?: string | Uint8Array } = {},
) {
  let stdout = ''
  let stderr = ''
  const code = await runCli(typeof args === 'string' ? args.split(' ').filter(Boolean) : args, {
    stdout: (text) => {
      stdout += text
    },
    stdoutBytes: (bytes) => {
      stdout += Buffer.from(bytes).toString()
    },
    stderr: (text) => {
      stderr += text
    },
    stdin: () => Readable.from([Buffer.from(stdin)]),
    isTerminal: false,
    onInterrupt() {},
    exit() {},
    ...overrides,
  })
  return { stdout: stdout.trimEnd(), stderr: stderr.trimEnd(), code }
}
