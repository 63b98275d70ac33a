/** Distinguishes logs from the page's own file formats. */
import { linkKindOf } from '../../../session/share/link.ts'

/** Only this many characters at the start of a text are used to detect its format. */
export const HEAD_LENGTH = 16_384

export const LOG_LINE = /\d\d:\d\d:\d\d|memberlist: |serf: |InetAddress |Cluster Node \[|FAIL message /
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

export function isOwnFormat(head: string): boolean {
  const text = head.trimStart().replace(/^```\w*\s*/, '')
  const isJsonLog =
    ((text.startsWith('{') && JSON_LOG_LINE.test(text)) ||
      (JSON_RECORDS.test(text) && LOG_LINE.test(text))) &&
    !/"(events|members|questions|scenario)"/.test(text.slice(0, 200))
  return OWN_FORMAT.test(text) && !isJsonLog
}
