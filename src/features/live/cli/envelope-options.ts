/** The options of `join` and `decode` for a cluster's label and encryption keys. */
import { Option } from 'commander'
import { CliError } from '../../../cli/errors.ts'
import { MAX_LABEL_BYTES, parseKey } from '../codec/envelope.ts'

export interface EnvelopeOptions {
  readonly label?: string
  readonly encrypt?: readonly Uint8Array[]
}

export function labelOption(description: string): Option {
  return new Option('--label <label>', description).argParser((label) => {
    if (Buffer.byteLength(label) <= MAX_LABEL_BYTES) return label
    throw new CliError(`--label must be at most ${MAX_LABEL_BYTES} bytes.`)
  })
}

/** The environment variable keeps the key out of the process list. */
export function encryptOption(): Option {
  return new Option(
    '--encrypt <keys>',
    "the cluster's gossip key in base64; separate several with commas, the primary first",
  )
    .env('GOSSIP_ENCRYPT')
    .argParser((text) =>
      text.split(',').map((each) => {
        const key = parseKey(each.trim())
        if (key === null) throw new CliError('--encrypt must be a key of 16, 24 or 32 bytes in base64.')
        return key
      }),
    )
}
