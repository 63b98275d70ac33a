/** Distinguishes logs from the page's own file formats. */
import { linkKindOf } from '../../../session/share/link.ts'

/** Only this many characters at the start of a text are used to detect its format. */
const HEAD_LENGTH = 16_384

const LOG_LINE = /\d\d:\d\d:\d\d|memberlist: |serf: |InetAddress |Cluster Node \[|FAIL message /
const JSON_LOG_LINE = /^\{.*"(@message|log|msg|message|MESSAGE)" ?:/m
/** An array of records, or pretty-printed ones, whose text has a time. Grafana's is under `line`, and Loki's in `values`. */
const JSON_RECORDS =
  /^(\/\/.*\s+)?\[?\s*\{[\s\S]*?"((line|@message|log|msg|message|MESSAGE)" ?: ?"|values" ?: ?\[\s*\[\s*"\d{10})/
/** Matches the start of JSON, which may follow a comment, and of the page's own exports. */
const OWN_FORMAT =
  /^(\{|\[\s*([[{"\]]|\d+\s*,)|\/[/*][\s\S]*?(\n|\*\/)[ \t]*\{|<[a-z?!]|(sep=.\s+)?"?line"?[,;\t]|round,time_ms,|n\d+ [{"])/

export function pastedFile(text: string): File {
  return new File([text], 'pasted.log')
}

/** Whether pasted text is a log. Most of what people paste by accident is not. */
export function isLogText(text: string): boolean {
  const head = text.slice(0, HEAD_LENGTH)
  return LOG_LINE.test(head) && !isOwnFormat(head) && linkKindOf(head) === null
}

/** Whether a file is to be read as a log: any text that is in none of the page's formats, and any gzip file. */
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
  // Without its NULs and its byte order mark, the ASCII of UTF-16 reads like that of UTF-8.
  const head = new TextDecoder().decode(bytes).replace(/\0|^\ufffd+/g, '')
  if (isOwnFormat(head)) return false
  if (/\.log\b/i.test(name) || LOG_LINE.test(head)) return true
  return head.trim() !== '' && !bytes.includes(0) && !/\.json[cl]?$/i.test(name)
}

function isOwnFormat(head: string): boolean {
  const text = head.trimStart().replace(/^```\w*\s*/, '')
  const isJsonLog =
    ((text.startsWith('{') && JSON_LOG_LINE.test(text)) ||
      (JSON_RECORDS.test(text) && LOG_LINE.test(text))) &&
    !/"(events|members|questions|scenario)"/.test(text.slice(0, 200))
  return OWN_FORMAT.test(text) && !isJsonLog
}
