/** The `join` command: joins a real cluster and prints each change of its member list. */
import { Command } from 'commander'
import type { Context } from '../../../cli/context.ts'
import { CliError, EXIT_FAILURE, EXIT_INTERRUPTED } from '../../../cli/errors.ts'
import { optionFor } from '../../../cli/options.ts'
import { examples } from '../../../cli/output.ts'
import { choice } from '../../../sim/core/parameters/parameter.ts'
import { type Address, parseHostPort } from '../address.ts'
import { createStopwatch } from '../clock.ts'
import type { AgentEvent } from '../events.ts'
import { formatAgentEvent, formatConnectionError } from '../format.ts'
import { type JoinOptions, join, PROFILES } from '../join.ts'
import { type EnvelopeOptions, encryptOption, labelOption } from './envelope-options.ts'

/** npm forwards the terminal's signal, so one Ctrl-C can arrive twice within this time. */
const SAME_KEYPRESS_MS = 200

const DEFAULT_PORT = 7946
const MAX_NAME_BYTES = 128

interface Options extends EnvelopeOptions {
  readonly name?: string
  readonly bind?: Address
  readonly profile: JoinOptions['profile']
  readonly json?: true
}

export function joinCommand(context: Context): Command {
  return new Command('join')
    .summary('join a real memberlist, Serf or Alertmanager cluster')
    .description(
      "Join a real cluster with this project's SWIM, and print each change of its member list. Ctrl-C leaves gracefully, and a second Ctrl-C exits at once.",
    )
    .argument('<host:port>', `the address of any member (default port: ${DEFAULT_PORT})`, (text) =>
      parseAddress(text, DEFAULT_PORT),
    )
    .option('--name <name>', "this node's name (default: host name and port)", parseName)
    .option('--bind <host:port>', 'UDP and TCP address to listen on (default: any free port)', (text) =>
      parseAddress(text, 0),
    )
    .addOption(optionFor(choice('profile', PROFILES, { default: 'lan' }), "the cluster's timing profile"))
    .addOption(labelOption("the cluster's label"))
    .addOption(encryptOption())
    .option('--json', 'print one JSON object per line')
    .addHelpText('after', examples('join 127.0.0.1:7946 --name ts1'))
    .action((at: Address, options: Options) => runNode(at, options, context))
}

async function runNode(at: Address, options: Options, context: Context): Promise<void> {
  const { name = null, bind = null, profile, json, label = '', encrypt: keys = [] } = options
  const elapsedMs = createStopwatch()
  const print = (event: AgentEvent): void => {
    const atMs = Math.round(elapsedMs())
    const line = json
      ? JSON.stringify({ atMs, ...event })
      : `${(atMs / 1000).toFixed(3).padStart(9)}  ${formatAgentEvent(event)}`
    context.stdout(`${line}\n`)
  }
  let stop = (): void => context.exit(EXIT_INTERRUPTED)
  context.onInterrupt(() => stop())
  const node = await join({ at, bind, name, profile, envelope: { label, keys } }, (event) => {
    print(event)
    if (event.event === 'over') stop()
  })
  if (!node.ok) throw new CliError(formatConnectionError(node.error), EXIT_FAILURE)

  await new Promise<void>((resolve) => {
    stop = resolve
  })
  const leavingMs = createStopwatch()
  stop = () => {
    if (leavingMs() > SAME_KEYPRESS_MS) context.exit(EXIT_INTERRUPTED)
  }
  await node.value.leave()
  print({ event: 'left' })
  // A connection attempt that nobody answers would keep the process alive.
  context.exit(0)
}

/** Port 0 means any free port, so it is valid only where it is the default. */
function parseAddress(text: string, defaultPort: number): Address {
  const address = parseHostPort(text, defaultPort)
  if (address !== null && (address.port > 0 || defaultPort === 0)) return address
  throw new CliError(`"${text}" is not an address such as 127.0.0.1:7946.`)
}

function parseName(text: string): string {
  if (/^\P{C}+$/u.test(text) && Buffer.byteLength(text) <= MAX_NAME_BYTES) return text
  throw new CliError(`--name must be 1 to ${MAX_NAME_BYTES} bytes of printable text.`)
}
