/** Recognises the headings under which people paste each host's lines. */

const MAX_HEADING_LENGTH = 200

const NOT_A_HOST = String.raw`(?!(?:logs?|output|errors?|warnings?|note|edit|update|config\w*|\S*(?:exception|error))\b(?![.-]\w))`
const HOST = String.raw`\W{0,3}${NOT_A_HOST}(\w[\w.@-]*?(?: \d{1,3})?)(?:\.log)?\W{0,3}`
const INTRODUCTION =
  '(?:(?:logs?|output)(?:/| (?:of|from|on|for) )|(?:on|from|host|node|server):? (?!\\d+\\W*$))'

const CERTAIN = [
  // tail. The folder stays, since every host's file may have the same name.
  /^==> (?:\.\/)?(\S+?)(?:\.log)? <==$/,
  // The command that printed the lines.
  /\b(?:kubectl|docker|podman)(?: -n \S+)? logs(?: (?:-[cn]|--namespace|--since|--tail) \S+| (?!-[cnl] |--(?:namespace|since|tail) )-\S+)* (?:pod\/)?(\w[\w.-]*)(?= |$)/,
  /^\[?[\w.-]+@(\w[\w.-]*)[: ][^$#]*[$#] (?:sudo )?(?:journalctl |.* \/var\/log\/)/,
  // logcli prints the labels that all lines share only once.
  /\bCommon labels: \{.*?\b(?:pod|host(?:name)?)="([\w.-]+)"/,
  // Ansible
  /^(\w[\w.-]*) \| (?:SUCCESS|CHANGED) \| rc=0 >>$/,
  // In a sentence, only a word with a digit is surely a host.
  /^[a-z' ]+ logs? (?:of|from|on|for) `?([a-z][a-z_.-]*\d[\w.-]*)`?:$/i,
  new RegExp(`^(?:#{1,6} |[-=*]{2,40} ?)?${INTRODUCTION}${HOST}:?(?: ?[-=*#]{2,40})?:?$`, 'i'),
]
const LIKELY = [
  new RegExp(`^(?:#{1,6} |[-=*]{2,40} ?)${HOST}(?: logs?)?:?(?: ?[-=*#]{2,40})?:?$`, 'i'),
  new RegExp(`^${HOST}(?: logs?)?:$`, 'i'),
]
const LONE_NAME = new RegExp(String.raw`^\[?${NOT_A_HOST}([a-z][\w.@-]*)\]?$`, 'i')
const ADDRESS = /^(\d{1,3}(?:\.\d{1,3}){3})$/

interface Position {
  /** No entry so far is without a heading. Otherwise a short line is more likely stray output. */
  readonly usesHeadings: boolean
  /** A word alone could also be the end of a wrapped message. */
  readonly afterGap: boolean
  readonly previous?: string
}

export function headingIn(
  text: string,
  { usesHeadings, afterGap, previous = '' }: Position,
): string | undefined {
  if (text === '' || text.length > MAX_HEADING_LENGTH) return undefined
  const patterns = [
    ...CERTAIN,
    ...(usesHeadings ? LIKELY : []),
    ...(usesHeadings && afterGap ? [LONE_NAME] : []),
    ...(usesHeadings && (afterGap || ADDRESS.test(previous)) ? [ADDRESS] : []),
  ]
  return patterns.find((pattern) => pattern.test(text))?.exec(text)?.[1]
}
