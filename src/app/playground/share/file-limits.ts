import { MAX_FILE_BYTES, TOO_LONG } from '../../../formats/reader.ts'
import { MAXIMUM_CHARACTERS } from '../../../session/share/link.ts'
import { err, ok, type Result } from '../../../sim/core/result.ts'

/** Lessons and plans live in the address, as if they came from a link. */
export const TOO_LONG_FOR_ADDRESS = err('too-long', { maximum: Math.floor((MAXIMUM_CHARACTERS * 3) / 4) })

export async function readBytes(file: Blob): Promise<Result<Uint8Array>> {
  if (file.size > MAX_FILE_BYTES) return TOO_LONG
  // A dropped folder cannot be read.
  return file.arrayBuffer().then(
    (buffer) => ok(new Uint8Array(buffer)),
    () => err('not-text'),
  )
}
