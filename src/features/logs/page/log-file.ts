/** Tells whether a dropped file is a log. Unlike the test of pasted text, this loads on demand. */
import { decodeLossily } from '../../../formats/encoding.ts'
import { HEAD_LENGTH, isOwnFormat, LOG_LINE } from './log-request.ts'

/** Any text that is in none of the page's formats is a log, and so is any gzip file. */
export async function isLogFile(file: Blob): Promise<boolean> {
  // A dropped folder cannot be read.
  const bytes = new Uint8Array(
    await file
      .slice(0, HEAD_LENGTH)
      .arrayBuffer()
      .catch(() => new ArrayBuffer(0)),
  )
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) return true
  const name = file instanceof File ? file.name : ''
  const head = decodeLossily(bytes)
  if (isOwnFormat(head)) return false
  if (/\.log\b/i.test(name) || LOG_LINE.test(head)) return true
  return head.trim() !== '' && !head.includes('\0') && !/\.json[cl]?$/i.test(name)
}
