/** Recognises the headings under which people paste each host's lines. */
import { pairsIn, streamOf } from './labels.ts'

const MAX_HEADING_LENGTH = 200

const NOT_A_HOST = String.raw`(?!(?:logs?|output|errors?|warnings?|note|edit|meanwhile|then|before|after(?:wards)?|also|finally|try|reboot|backtrace|stacktrace|update|config\w*|\S*(?:exception|error))\b(?![.-]\w))`
const HOST = String.raw`\W{0,3}${NOT_A_HOST}(\w[\w.@-]*?(?: \d{1,3})?)(?:\.log)?\W{0,3}`
const INTRODUCTION =
  '(?:(?:logs?|output)(?:/| (?:of|from|on|for) )|(?:on|from|host|node|server):? (?!\\d+\\W*$))'

const CERTAIN = [
  // The heading that tail prints. The folder is kept, since every host's file may have the same name.
  /^==> (?:\.\/)?(\S+?)(?:\.log)? <==$/,
  // The command that printed the lines.
  /\b(?:kubectl|docker|podman)(?: -n \S+)? logs(?: (?:-[cn]|--namespace|--since|--tail) \S+| (?!-[cnl] |--(?:namespace|since|tail) )-\S+)* (?:pod\/)?(\w[\w.-]*)(?= |$)/,
  /(?:^|[$#%] )ssh(?: -[ilp] \S+| -[^ilp\s]\S*)* (?:[\w.-]+@)?(\w[\w.-]*) ['"]?(?:sudo )?(?:journalctl|z?cat|tail|z?grep) /,
  /^\[?[\w.-]+@(\w[\w.-]*)[: ][^$#]*[$#] (?:sudo )?(?:journalctl |.* \/(?:var|opt|usr|srv|data)\/)/,
  // Ansible
  /^(\w[\w.-]*) \| (?:SUCCESS|CHANGED) \| rc=0 >>$/,
  // A sentence such as "the log of web-2:". The name needs a digit, so that "logs on startup:" names no host.
  /^[a-z' ]+ logs? (?:of|from|on|for) `?([a-z][a-z_.-]*\d[\w.-]*)`?:$/i,
  new RegExp(`^(?:#{1,6} |[-=*]{2,40} ?)?${INTRODUCTION}${HOST}:?(?: ?[-=*#]{2,40})?:?$`, 'i'),
]
const LIKELY = [
  new RegExp(`^(?:#{1,6} |[-=*]{2,40} ?)${HOST}(?: logs?)?:?(?: ?[-=*#]{2,40})?:?$`, 'i'),
  new RegExp(`^${HOST}(?: logs?)?:$`, 'i'),
]
const LONE_NAME = new RegExp(String.raw`^\[?${NOT_A_HOST}([a-z][\w.@-]*)\]?$`, 'i')
const ADDRESS = /^(\d{1,3}(?:\.\d{1,3}){3})$/

/** logcli and Grafana's text download print the labels that all lines share once, at the top. */
const COMMON_LABELS = 'Common labels: {'
/** Matches common labels that identify one writer. A container needs a digit, since `consul` may run on every host. */
const ONE_WRITER = /\b(?:pod|host|instance|node)=|\bcontainer="[^"]*\d/

/** A shell's prompt, such as `[me@alder ~]#`, `alder:~$` or `$`, with a command. */
const PROMPT =
  /^(?:\[?[\w.-]{1,64}(?:@[\w.-]{1,253}[: ]?|:(?=[~/]))[\w~/.-]{0,200}\]? ?[$#%]|PS [^>]{1,200}>|[$%❯➜]) +[a-z./]/

/** Whether the line is a command or the head of an export, either of which starts new output. */
export const isPreamble = (text: string): boolean => text.includes(COMMON_LABELS) || PROMPT.test(text)

const HEADING_SHAPES = [
  // A phrase with a colon.
  /^.*\p{L}.*[:：]$/u,
  // Markdown, or a title between rules.
  /^(?:#{1,6} |\*\*|\/\/ |[-=*#_]{3}).*\p{L}|<==$/u,
  // A less usual prompt, such as `bash-5.1#` or `C:\consul>`.
  /[$#] [a-z]+ |^[A-Z]:\\.*>/,
  // A numbered name, but not the network interface with which a line of Cassandra's ends.
  /^(?!\(e(?:th|n[os])\d)[[(]?[a-z][a-z_.-]* ?\d{1,3}[\])]?$/i,
]

/** Whether a colon or a rule marks the line as a heading. */
export const isMarkedHeading = (text: string): boolean => /[:：]$|^(?:#{1,6} |[-=*]{3}|\*\*|==> )/.test(text)

const PROSE = /^\p{L}[\p{L}\d ,.'`()!?/-]*$/u
/** What programs print without a time: stack traces, lists of errors, Consul's banner, journalctl's markers and bare numbers. */
const OUTPUT =
  /^(?:at |\.{3} \d|\* |==> (?!.*<==$)|-- (?:Reboot|Boot|Logs|Journal) )|\w(?:Exception|Error)\b|[Bb]acktrace:|^\P{L}*$/u

/** Whether the line is one that programs print without a time, other than a bare number. */
export const isProgramOutput = (text: string): boolean => /\p{L}/u.test(text) && OUTPUT.test(text)

/** Whether the line reads like a person's sentence. */
export const isSentence = (text: string): boolean =>
  text.includes(' ') && PROSE.test(text) && !OUTPUT.test(text)

/** What a shell or an init script prints about a process. */
const PROCESS_STATUS =
  /^(?:killed|terminated|aborted|hangup|done|ok|failed|starting|stopping|stopped|exiting)(?![\w-])/i

/** The words that mark lines that were left out. */
const OMISSIONS = [
  /snip(?:ped)?|cut(?: here)?|8<|redacted|omitted|skipped|trimmed|truncated/,
  /(?:(?:\d[\d,]*|many|some|more|similar|log) ){0,3}(?:lines|output|entries) (?:omitted|removed|skipped|snipped|truncated)/,
  // These say only that time passed.
  /(?:(?:and|then|about|an?|few|some|much|bit|little|while|time|\d+|\d*(?:s|sec|second|min|minute|h|hour)s?),? ){0,6}later/,
  /[稍随之]后/,
].map(({ source }) => source)
const OMISSION = new RegExp(String.raw`^[^\p{L}\d]*(?:${OMISSIONS.join('|')})[^\p{L}\d]*$`, 'iu')

/** Whether the line is a mark such as `<snip>`, `[200 lines omitted]` or `a bit later:`. */
export const isOmission = (text: string): boolean => OMISSION.test(text)

/** These are headings only in a paste that already has one. */
const LATER_HEADING_SHAPES = [
  // A name, perhaps with a remark, or a short one in brackets.
  /^[\p{L}\d_.-]+(?: \([^()]*\))?$|^\[[\w.-]+(?: [\w.-]+)?\]$/u,
  // A phrase that points to a host.
  /^(?:[\w'.-]+ ){0,5}(?:logs?|machine|host|node|server|pod|container|leader)(?: [\w'.-]*\w){0,4}(?: \([^()]*\))?$/i,
  /^(?:and|on|from|meanwhile|here|(?:the )?(?:other|another|second|third|next))\b[\w ,.'()-]*$/i,
]

/**
 * Whether a line directly above a log line looks like the heading of another host's lines, although it names no host.
 * Programs also write lines without a time, and those must not end a heading.
 */
export function mayBeHeading(text: string, { afterGap, previous }: Position): boolean {
  if (text.length > MAX_HEADING_LENGTH || OUTPUT.test(text)) return false
  const shapes =
    previous === undefined || PROCESS_STATUS.test(text)
      ? HEADING_SHAPES
      : [...HEADING_SHAPES, ...LATER_HEADING_SHAPES]
  return shapes.some((shape) => shape.test(text)) || (afterGap && PROSE.test(text))
}

/** Whether the line is a heading in words, such as `on web-2`, `kubectl logs web-2` or `web-2 (leader)`. */
export function isWordedHeading(text: string): boolean {
  if (/^[\w.-]+ \([a-z ]+\)$/i.test(text)) return true
  // The end of a refutation, `from: alder)`, is no heading.
  return !/\)$/.test(text) && !isMarkedHeading(text) && CERTAIN.some((pattern) => pattern.test(text))
}

/** Whether a line is a heading of the same style as `first`. On its own, it could be the end of a wrapped line. */
export function isHeadingLike(first: string, text: string): boolean {
  if (isWordedHeading(first)) return isWordedHeading(text)
  return [LONE_NAME, ADDRESS].some((shape) => shape.test(first) && shape.test(text))
}

/** Whether a line looks like the rest of a word, and not like a remark, a heading or a program's output. */
export function mayBeRestOfLine(text: string, afterHeading: boolean): boolean {
  if (/^[\d.:-]*\d/.test(text)) return !/^\d+ [a-z]+ [a-z]/.test(text)
  if (!/^[.-]?\w/.test(text) || /^[A-Z][a-z]/.test(text) || isSentence(text) || OUTPUT.test(text))
    return false
  return !mayBeHeading(text, { usesHeadings: true, afterGap: false, previous: afterHeading ? '' : undefined })
}

interface Position {
  /** Every entry so far has had a heading. If not, a short line is more likely stray output than a host's name. */
  readonly usesHeadings: boolean
  /** The line follows a blank line or a code fence. Without one, a lone word may be the end of a wrapped message. */
  readonly afterGap: boolean
  /** The heading that is in force. */
  readonly previous?: string
}

/** Returns the host that a line names as the writer of the lines below it. */
export function headingIn(
  text: string,
  { usesHeadings, afterGap, previous = '' }: Position,
): string | undefined {
  if (text.includes(COMMON_LABELS)) {
    const stream = streamOf(pairsIn(text.slice(text.indexOf('{'))))
    return stream && ONE_WRITER.test(stream) ? stream : undefined
  }
  if (text === '' || text.length > MAX_HEADING_LENGTH) return undefined
  const patterns = [
    ...CERTAIN,
    ...(usesHeadings ? LIKELY : []),
    ...(usesHeadings && afterGap ? [LONE_NAME] : []),
    ...(usesHeadings && (afterGap || ADDRESS.test(previous)) ? [ADDRESS] : []),
  ]
  return patterns.find((pattern) => pattern.test(text))?.exec(text)?.[1]
}
