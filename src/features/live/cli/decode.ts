/** The `decode` command: prints the memberlist messages in a packet capture. */
import { Command } from 'commander'
import type { Context } from '../../../cli/context.ts'
import { CliError, EXIT_FAILURE } from '../../../cli/errors.ts'
import { readInput } from '../../../cli/input.ts'
import { examples } from '../../../cli/output.ts'
import { formatCapture } from '../capture/format-capture.ts'
import { readCapture } from '../capture/pcap.ts'
import { formatCaptureError } from '../format.ts'
import { type EnvelopeOptions, encryptOption, labelOption } from './envelope-options.ts'

export function decodeCommand(context: Context): Command {
  return new Command('decode')
    .summary('print the messages in a packet capture')
    .description('Print the memberlist messages in a packet capture, one per line.')
    .argument('<capture>', 'a pcap or pcapng file')
    .addOption(labelOption('print only the messages with this label'))
    .addOption(encryptOption())
    .addHelpText('after', examples('decode serf.pcap'))
    .action((path: string, { label, encrypt: keys = [] }: EnvelopeOptions) => {
      const packets = readCapture(readInput(path, EXIT_FAILURE))
      if (typeof packets === 'string') throw new CliError(formatCaptureError(path, packets), EXIT_FAILURE)
      let lines = 0
      for (const line of formatCapture(packets, { label, keys })) {
        context.stdout(`${line}\n`)
        lines++
      }
      if (lines > 0) return
      const missing =
        packets.length === 0
          ? 'UDP or TCP packets'
          : label === undefined
            ? 'complete messages'
            : `messages with the label "${label}"`
      context.stderr(`${path} has no ${missing}.\n`)
    })
}
