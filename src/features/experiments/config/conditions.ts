/** Finds the settings that are in force only if a condition holds. The advisor cannot evaluate one. */
import { type Written, withoutOverridden } from './precedence.ts'
import type { ConfigError } from './problems.ts'

/** The part of a text that a condition governs, as offsets. */
interface Branch {
  readonly start: number
  readonly end: number
}

/** Each pattern matches what opens a branch, what opens any other block, or else what closes either. */
const TEMPLATES = [
  /\{\{-? *(?:(?<branch>if|with)|(?<block>range|define|block)|end)\b/g, // Go's templates
  /(?:\{%|%\{)[-~+]? *(?:(?<branch>if)|endif)\b/g, // Jinja and Terraform
  /<%-? *(?:(?<branch>if|unless)\b|end\b|(?<block>[^%\n]{0,200}\bdo\b))/g, // ERB
]
const SHELL_BLOCKS = [
  /(?<branch>\bif\b.{0,200}?(?:; *|\n[ \t]*)then)\b|(?:^[ \t]*|; *)fi\b/gm,
  /(?<branch>\bcase \S.{0,200}? in)\s|\besac\b/g,
]
const COMMAND_START = /(?<=(?:^|[;&|{!"':>]|- |(?<!\$)\(|\b(?:RUN|CMD|do))[ \t]{0,200})/.source
/** The commands that ask a question. Any other before `&&`, such as `cd`, is a step that is meant to succeed. */
const QUESTIONS = [
  /\[\[? .{1,200}? \]\]?(?: ?\)|; \})?/,
  /\(\(.{1,200}?\)\)/,
  /(?:test |grep |which |command -v |(?:is|has)_)(?:"[^"\n]*"|'[^'\n]*'|\([^()\n]*\)|[^;&|()"'\n]){0,200}/,
  /(?<=^[ \t]{0,200})"?\$\{?\w+\}?"?/,
].map(({ source }) => source)
/** The first lookahead spares the search backwards from every space. */
const TEST = String.raw`(?=\S)${COMMAND_START}(?:${QUESTIONS.join('|')})[\s\\]{0,200}`
/** The parts of a command that may hold a semicolon or a line break without ending it. */
const ENCLOSED = [
  /<<-? *["']?(?<marker>[A-Za-z_]\w*)[\s\S]*?(?:\n[ \t]*\k<marker>\b|(?![\s\S]))/,
  /\{\s[\s\S]{0,5000}?[;\n][ \t]*\}/,
  /\([^()]*\)/,
  /="[^"]*"|"[^"\n]*"|'[^'\n]*'/,
  /\\\n|(?:&&|\|\|)\s*/,
].map(({ source }) => source)
const COMMAND_PART = `(?:${ENCLOSED.join('|')}|[^;)\\n])`
/** What runs only after a test succeeds or a command fails. In `a || b && c`, `c` follows either outcome of `a`. */
const SHELL_CHAINS = [
  new RegExp(`${TEST}(?=&&)${COMMAND_PART}*`, 'gm'),
  new RegExp(String.raw`(?:${TEST})?(?=\|\|)(?:(?!&&)${COMMAND_PART})*`, 'gm'),
]
/** An item of a YAML list with all of its lines. The lookahead lets the items inside it match too. */
const LIST_ITEM = /^(?=(?<item>(?<lead>(?<indent> *)- +).*(?:\n+\k<indent> .*|\n *$)*))/gm
const GO_BRACE = /(?<branch>\b(?:if|else|switch)\b[^{}\n]{0,200}\{)|(?<block>\{)|\}/g
/** Without its resource there is no cluster, so a condition around all of one decides nothing. */
const WHOLE_RESOURCE = /^.*\n(?:\s*(?:\{\{.*|---)\n)*\s*(?:apiVersion|kind):/

function branchesIn(text: string, syntax: RegExp): Branch[] {
  const open: RegExpExecArray[] = []
  const branches: Branch[] = []
  for (const token of text.matchAll(syntax)) {
    if (token.groups?.branch || token.groups?.block) open.push(token)
    else {
      const opening = open.pop()
      if (opening?.groups?.branch) branches.push({ start: opening.index, end: token.index })
    }
  }
  return branches
}

/** Ansible's `when` governs its whole task or block, wherever it stands among the keys. */
function ansibleBranches(code: string): Branch[] {
  return [...code.matchAll(LIST_ITEM)].flatMap(({ index, groups: { item = '', lead = '' } = {} }) => {
    const hasWhen = item.startsWith(`${lead}when:`) || item.includes(`\n${' '.repeat(lead.length)}when:`)
    return hasWhen ? { start: index, end: index + item.length } : []
  })
}

function chainsIn(code: string, chain: RegExp): Branch[] {
  return Array.from(code.matchAll(chain), ({ 0: command, index }) => {
    const before = code.slice(Math.max(0, index - 1000), index).replace(/^[\s\S]*\n/, '')
    const end = command.search(closerOf(before))
    return { start: index, end: index + (end < 0 ? command.length : end) }
  })
}

/** A chain ends with the string or the expression in which it began, as a health check's does in a line of JSON. */
function closerOf(before: string): RegExp {
  const unclosed = before.replace(/\\.|"(?:\\.|[^"\\])*"|`[^`]*`|\{\{.*?\}\}/g, '')
  if (unclosed.includes('`')) return /`/
  if (unclosed.includes('{{')) return /\}\}/
  return unclosed.includes('"') ? /(?<!\\)"/ : /$/
}

/** Returns the branches of a template, a shell script or an Ansible playbook. */
export function branchesOf(text: string): Branch[] {
  // Spaces keep the offsets. A template's statements work even in a comment.
  const code = text.replace(/(?<!\S)#.*/g, ({ length }) => ' '.repeat(length))
  const blocks = [
    ...TEMPLATES.flatMap((syntax) => branchesIn(text, syntax)),
    ...SHELL_BLOCKS.flatMap((syntax) => branchesIn(code, syntax)),
  ]
  return [
    ...blocks.filter(({ start }) => !WHOLE_RESOURCE.test(text.slice(start, start + 1000))),
    ...SHELL_CHAINS.flatMap((chain) => chainsIn(code, chain)),
    ...ansibleBranches(code),
  ]
}

/** `code` has no comments or strings. A branch that also creates the configuration, at `createdAt`, decides nothing. */
export function goBranches(code: string, createdAt: number): Branch[] {
  return branchesIn(code, GO_BRACE).filter(({ start, end }) => createdAt < start || createdAt > end)
}

/** Reports the first setting that only branches of `text` give. */
export function findConditional(
  written: readonly Written[],
  text: string,
  branches: readonly Branch[],
): readonly ConfigError[] {
  if (branches.length === 0) return []
  const lineStarts = [0, ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1)]
  function isInBranch(line: number, key: string): boolean {
    const from = lineStarts[line - 1] ?? 0
    // A branch may begin or end in the middle of the line.
    const name = new RegExp(key.replace(/[_-]/g, '[._-]?'), 'i')
    const at = from + Math.max(0, text.slice(from, lineStarts[line]).search(name))
    return branches.some(({ start, end }) => start < at && at < end)
  }
  for (const one of written) {
    const { system, setting } = one
    // A flag in a branch overrides the file only if the condition holds.
    const entries = withoutOverridden(one, [])
    const [first] = entries
    if (first && entries.every(({ line }) => isInBranch(line, setting.key)))
      return [{ code: 'conditional', line: first.line, system, setting }]
  }
  return []
}
