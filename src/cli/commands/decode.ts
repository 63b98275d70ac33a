/** The `decode` command: prints the memberlist messages in a packet capture. */
import { Command } from 'commander'
import { formatCapture } from '../../interop/capture/format-capture.ts'
import { readCapture } from '../../interop/capture/pcap.ts'
import { formatCaptureError } from '../../interop/format.ts'
import type { Context } from '../context.ts'
import { CliError, EXIT_FAILURE } from '../errors.ts'
import { readInput } from '../input.ts'
import { examples } from '../output.ts'

export function decodeCommand(context: Context): Command {
  return new Command('decode')
    .summary('print the messages in a packet capture')
    .description('Print the memberlist messages in a packet capture, one per line.')
    .argument('<capture>', 'a .pcap file')
    .addHelpText('after', examples('decode serf.pcap'))
    .action((path: string) => {
      const packets = readCapture(readInput(path, EXIT_FAILURE))
      if (typeof packets === 'string') throw new CliError(formatCaptureError(path, packets), EXIT_FAILURE)
      for (const line of formatCapture(packets)) context.stdout(`${line}\n`)
    })
}
