/** Finds and parses the shell scripts that hold a marked setting, in whatever file they stand. */
import { parse, type Statement } from 'unbash'
import { isScalar, isSeq, parseAllDocuments, visit } from 'yaml'
import { YAML_START } from './parse.ts'

/** Stands in a setting's name. Unlike an offset, it survives unquoting and the folding of lines. */
export const MARK = 'MARKED_SETTING'

export interface Script {
  readonly source: string
  /** Null if a syntax error hides what leads to the setting. */
  readonly statements: readonly Statement[] | null
  /** Whether it is a Dockerfile's RUN, which builds no image if it fails. */
  readonly isBuildStep?: boolean
  /** The build steps after it. */
  readonly sequel?: readonly Statement[]
}

/** These pass on their arguments or their input. Scripts often define a function such as `log` for their messages. */
export const PRINTERS = 'echo|printf|cat|tee|logger|log|log_[a-z]{1,10}|info|warn'
/** A text without any of these runs from top to bottom, and only sets things. */
const CONTROL = new RegExp(
  String.raw`&&|\|\||\(\s?\)|\b(?:then|do|case|function|exit|exec|return|unset)\b|(?<![\w./-])(?:${PRINTERS}) `,
)
/** Shows that a text is a script, even if it has a syntax error. */
const SHELL_SIGNS = [
  /^#!.*sh\b/,
  /(?:^|;)[ \t]{0,200}(?:then|fi|do|done|esac|exit(?: \d+)?)[ \t]*(?:;|$)/m,
  /(?:&&|\|\|) *(?:exec |(?:exit|return)(?: 0)?$)/m,
]
/** The parser takes seconds on a script beyond these limits. */
const MAX_HEREDOCS = 1000
const MAX_NESTED_SUBSTITUTIONS = 32
const HEREDOC = /<<[-~]?[ \t]*["']?([A-Za-z_]\w*).{0,200}\n([\s\S]*?)(?:^[ \t]*\1$|(?![\s\S]))/gm
const STRING = /"((?:\\.|[^"\\])*)"/g
const INSTRUCTION = /^(FROM|ARG|ENV|LABEL|USER|WORKDIR|ADD|COPY|RUN|CMD|ENTRYPOINT)[ \t]+(?:--\S+ +)*/
/** An instruction with its continued lines and its heredoc. */
const WHOLE_INSTRUCTION = new RegExp(
  String.raw`${INSTRUCTION.source}((?:.*\\\n)*(?:.*?<<-?["']?(\w+)[\s\S]*?(?:\n\3$|(?![\s\S]))|.*))`,
  'gm',
)
/** A line that no YAML has. A Makefile starts like YAML, but its commands start with a tab. */
const AFTER_YAML = /^(?!$|[ \]}]|#(?!!)|-|["']?[\w./$-]+["']?:(?:\s|$))/m
/** The lists whose items run as the lines of one script, in cloud-init and GitLab CI. */
const LISTS_OF_LINES = new Set<unknown>(['runcmd', 'bootcmd', 'script'])
const UNQUOTED_TEST = /(?<=^ {0,200}(?:-|[\w-]{1,200}:) )\[.{1,200}?\] *(?:&&|\|\|).*/gm
/** A directive, a key, an item of a list, JSON or a Dockerfile's instruction. */
const NO_COMMAND = new RegExp(
  String.raw`^\s*(?:[\w.-]*${MARK}[\w.-]*[ \t]|[\w."-]+(?::| +[={])|- |\{ ?"|(?:ENV|CMD|RUN|ENTRYPOINT) )`,
)

/** Whether the marked line belongs to a file that is pasted beside a script. */
export const isLineOfOtherFile = (line: string): boolean => isMarked(line) && NO_COMMAND.test(line)

export const isMarked = (text: string): boolean => text.includes(MARK)
const withoutCommentLines = (text: string): string => text.replace(/^[ \t]*#.*\n/gm, '')

/** Returns a script for each part of `text` that holds the mark. A plain file is a script of one command. */
export function scriptsIn(text: string): Script[] {
  if (!isMarked(text)) return []
  const code = withoutCommentLines(text).trimStart()
  if (INSTRUCTION.test(code)) return scriptsInDockerfile(code)
  if (!CONTROL.test(code)) return [scriptOf(MARK)]
  const isJson = /^(?:\{\s*"|\[\s*(?:\{|"[^"]*"\s*,))/.test(code)
  const scripts = isJson ? stringsIn(code).flatMap(scriptsIn) : []
  if (!isJson && YAML_START.test(code)) scripts.push(...scriptsInYaml(text))
  return scripts.length > 0 ? scripts : scriptsInShell(text)
}

function scriptsInDockerfile(code: string): Script[] {
  const instructions = inUsedStages([...code.matchAll(WHOLE_INSTRUCTION)])
  const lastOf = new Map(instructions.map(([, name], index) => [name, index]))
  let steps: (readonly Statement[])[] | undefined
  const scripts = instructions.flatMap(([, name, body = ''], index) => {
    // An image has only its last command, even if another stage has one too.
    if ((name === 'CMD' || name === 'ENTRYPOINT') && lastOf.get(name) !== index) return []
    const found = scriptsIn(body.replace(/^<<.*\n([\s\S]*)\n\w+$/, '$1'))
    if (name !== 'RUN' || found.length === 0) return found
    steps ??= instructions.map(statementsOfStep)
    const sequel = steps.slice(index + 1).flat()
    return found.map((script) => ({ ...script, isBuildStep: true, sequel }))
  })
  return [...scripts, ...scriptsIn(code.replace(WHOLE_INSTRUCTION, ''))]
}

/** An image consists of the last stage, and of those that it builds on or copies from. */
function inUsedStages(instructions: readonly RegExpExecArray[]): RegExpExecArray[] {
  const starts = instructions.flatMap(([, name], index) => (name === 'FROM' || index === 0 ? index : []))
  const stages = starts.map((start, index) => instructions.slice(start, starts[index + 1]))
  const used = new Set([String(stages.length - 1)])
  const kept = [...stages.entries()].reverse().flatMap(([index, stage]) => {
    const text = stage
      .map(([whole]) => whole)
      .join('\n')
      .toLowerCase()
    const [, alias = ''] = /^from .* as (\S+)/.exec(text) ?? []
    // A variable may name any stage.
    if (![String(index), alias, '$'].some((name) => used.has(name))) return []
    for (const [name] of text.matchAll(/(?<=^from (?:--\S+ )?|from=)(?:\$|\w[\w.:/-]*)/g)) used.add(name)
    return [stage]
  })
  return kept.reverse().flat()
}

/** Returns what an instruction does to the image's files. A copy from another stage may be of the marked file itself. */
function statementsOfStep([whole, name, body = '']: RegExpExecArray): readonly Statement[] {
  const isCopy = (name === 'COPY' || name === 'ADD') && !whole.includes('--from=')
  const source = isCopy ? `cp ${body}` : name === 'RUN' ? body : ''
  return isTooComplex(source) ? [] : parse(source).commands
}

/** Another file may be pasted below the YAML. */
function scriptsInYaml(text: string): Script[] {
  const end = AFTER_YAML.exec(text)?.index ?? text.length
  if (end === 0) return []
  // Parsing is slow, so it skips the top-level keys without the mark.
  const sections = text.slice(0, end).split(/^(?=\w)/m)
  return [...sections.filter(isMarked).flatMap(stringsIn), text.slice(end)].flatMap(scriptsIn)
}

/** Returns the marked strings of YAML or JSON. It tolerates errors, because a template need not be valid. */
function stringsIn(text: string): string[] {
  const strings: string[] = []
  const lineOf = (item: unknown): string =>
    isSeq(item) ? item.items.map(lineOf).join(' ') : (isScalar(item) && item.source) || ''
  const documents = parseAllDocuments(text, { uniqueKeys: false, prettyErrors: false })
  // YAML takes the test in `- [ -f a ] && b` for a list, and stumbles over the rest.
  const misread = text.match(UNQUOTED_TEST)?.filter(isMarked) ?? []
  if (misread.length > 0 && documents.some(({ errors }) => errors.length > 0)) return misread
  for (const document of documents)
    visit(document, {
      Scalar: (_, scalar) => void strings.push(lineOf(scalar)),
      Pair(_, { key, value }) {
        if (!LISTS_OF_LINES.has(lineOf(key)) || !isSeq(value)) return undefined
        strings.push(value.items.map(lineOf).join('\n'))
        return visit.SKIP
      },
    })
  return strings.filter((string) => isMarked(string) && string !== text)
}

/** A text that is no script may still have one in a heredoc, a line or a string, as Terraform's files do. */
function scriptsInShell(text: string): Script[] {
  if (isTooComplex(text)) return [{ source: text, statements: null }]
  const whole = scriptOf(text)
  if (whole.statements) return [whole]
  const heredocs = Array.from(text.matchAll(HEREDOC), ([, , body = '']) => body)
  const files = text.split(/^(?=#!)/m)
  if (files.length > 1 && !heredocs.some((body) => /^#!/m.test(body))) return files.flatMap(scriptsIn)
  const lines = text.replace(HEREDOC, '\n').split(/(?<!\\|&&|\|\|)\n/)
  const marked = lines.filter(isMarked)
  const others = lines.filter((line) => !isMarked(line)).join('\n')
  const isElsewhere = marked.length > 0 && marked.every(isLineOfOtherFile)
  if (!isElsewhere && SHELL_SIGNS.some((sign) => sign.test(others))) return [whole]
  // An unclosed heredoc is the rest of the text, and searching it again would take quadratic time.
  const inHeredocs = heredocs
    .filter(isMarked)
    .flatMap((body) => (text.endsWith(body) ? scriptOf(body) : scriptsIn(body)))
  return [...inHeredocs, ...marked.flatMap(scriptsInLine)]
}

function scriptsInLine(line: string): Script[] {
  const script = scriptOf(line)
  if (script.statements) return [script]
  // HCL, HOCON and programs may end a line with a comment.
  const code = line.replace(STRING, '').replace(/\s\/\/.*/, '')
  if (/&&|\|\||(?<![.\w])(?:then|do|case)\b/.test(code)) return [script]
  const strings = Array.from(line.matchAll(STRING), ([, string = '']) => string)
  return strings.some(isMarked) ? strings.flatMap(scriptsIn) : [scriptOf(MARK)]
}

/** A shell runs the statements before a syntax error, so an error below the setting does no harm. */
function scriptOf(text: string): Script {
  const delimiters = new Set(Array.from(text.matchAll(/<<[-~]? ?["']?(\w+)/g), ([, name]) => name))
  const source = text
    // Compose and Make double a dollar sign.
    .replace(/\$\$(?=[\w({])/g, '$')
    // A terminal's prompt, and Make's sign for a silent command.
    .replace(/^(?:\$ |\t@)/gm, '')
    // Terraform and Ruby indent the end of a heredoc.
    .replace(/^[ \t]+(\w+)$/gm, (line, word) => (delimiters.has(word) ? word : line))
  const { commands, errors = [] } = parse(source)
  if (errors.length === 0) return { source, statements: commands }
  const errorAt = errors.reduce((first, { pos }) => Math.min(first, pos), source.length)
  const lineStart = source.lastIndexOf('\n', errorAt - 1)
  const statements = commands.filter(({ end }) => end <= lineStart)
  const next = commands[statements.length]?.pos ?? lineStart
  return { source, statements: isMarked(source.slice(0, Math.min(next, lineStart + 1))) ? statements : null }
}

function isTooComplex(source: string): boolean {
  let depth = 0
  for (const [token] of source.matchAll(/[$<>]\(|\)/g)) {
    depth = Math.max(0, depth + (token === ')' ? -1 : 1))
    if (depth > MAX_NESTED_SUBSTITUTIONS) return true
  }
  return source.split('<<').length > MAX_HEREDOCS
}
