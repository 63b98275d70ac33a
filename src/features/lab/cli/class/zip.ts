/** Reads a zip file in memory. */
import { isUtf8 } from 'node:buffer'
import {
  type Entry,
  ERR_ENCRYPTED,
  ERR_UNSUPPORTED_COMPRESSION,
  Uint8ArrayReader,
  ZipReader,
  type ZipReaderConstructorOptions,
} from '@zip.js/zip.js'
import { CliError } from '../../../../cli/errors.ts'
import { decodeFileName } from './file-name.ts'

export interface ZipEntry {
  /** With forward slashes. A folder's name ends in one. */
  readonly name: string
  /** Whether the name is in a code page. A zip file does not say which, so it is read as 437, the format's own. */
  readonly hasLegacyName: boolean
  /** As declared. `read` never unpacks much more than this. */
  readonly size: number
  /** @throws a `CliError` if the entry is damaged or encrypted. */
  read(): Promise<Uint8Array>
}

const MAX_ENTRIES = 100_000

const OPTIONS: ZipReaderConstructorOptions = {
  checkCrc32: true,
  useWebWorkers: false,
  // Nothing is written to disk, so neither a name such as `../gossip.js` nor a sloppy header is a reason to refuse work.
  strictness: 'tolerant',
  // A name that is wrongly flagged as UTF-8 would become a row of U+FFFD, the same for different students.
  decodeText: (bytes, encoding) => (encoding === 'utf-8' ? decodeFileName(Buffer.from(bytes)) : undefined),
}

const CAUSES: ReadonlyMap<string, string> = new Map([
  [ERR_ENCRYPTED, 'The zip file is encrypted with a password.'],
  [ERR_UNSUPPORTED_COMPRESSION, 'The zip file uses a compression other than Deflate. Unpack it first.'],
])

/** Lists the entries without unpacking any. */
export async function readZip(bytes: Uint8Array): Promise<ZipEntry[]> {
  const reader = new ZipReader(new Uint8ArrayReader(bytes), OPTIONS)
  const entries: ZipEntry[] = []
  try {
    for await (const entry of reader.getEntriesGenerator())
      if (entries.push(zipEntryOf(entry)) > MAX_ENTRIES) break
  } catch (error) {
    refuse(error as Error)
  }
  if (entries.length > MAX_ENTRIES)
    throw new CliError(`The zip file has more than the limit of ${MAX_ENTRIES.toLocaleString('en')} entries.`)
  return entries
}

function zipEntryOf(entry: Entry): ZipEntry {
  const hasLegacyName = !isUtf8(entry.rawFilename) && !entry.extraFieldUnicodePath?.valid
  // macOS stores accents as characters of their own.
  const name = withForwardSlashes(entry.filename, hasLegacyName).normalize()
  return {
    // A file that its attributes call a folder must not vanish.
    name: entry.directory && entry.uncompressedSize === 0 ? name.replace(/\/?$/, '/') : name,
    hasLegacyName,
    size: entry.uncompressedSize,
    read: async () => new Uint8Array(entry.directory ? refuse() : await entry.arrayBuffer().catch(refuse)),
  }
}

/**
 * Some tools on Windows write backslashes. In GBK and Shift JIS, that byte may also be the second half of a character.
 * So it stays where it would complete one, unless an ASCII word or the end follows, as in `José\gossip.js`.
 */
function withForwardSlashes(name: string, isLegacy: boolean): string {
  if (!isLegacy) return name.replaceAll('\\', '/')
  if (name.includes('/')) return name
  return name.replace(/(\P{ASCII}(?:[^\\]|\\(?!\w|$)))|\\/gu, (_, character?: string) => character ?? '/')
}

function refuse(error?: Error): never {
  throw new CliError(CAUSES.get(error?.message ?? '') ?? 'The zip file is damaged, or is not a zip file.')
}
