/** Finds the settings that are in force only if a condition holds. The advisor cannot evaluate one. */
import { lineAt, withShellVariables } from './clean.ts'
import { entriesWithValue, type Written, withoutOverridden } from './precedence.ts'
import type { ConfigError } from './problems.ts'
import { MARK } from './scripts.ts'
import { type Reach, reachOf } from './shell.ts'
import { anySpellingOf } from './syntaxes.ts'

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

/** Returns the branches of a template or an Ansible playbook. */
function branchesOf(text: string): Branch[] {
  // Spaces keep the offsets. A template's statements work even in a comment.
  const code = text.replace(/(?<!\S)#.*/g, ({ length }) => ' '.repeat(length))
  const blocks = TEMPLATES.flatMap((syntax) => branchesIn(text, syntax))
  return [
    ...blocks.filter(({ start }) => !WHOLE_RESOURCE.test(text.slice(start, start + 1000))),
    ...ansibleBranches(code),
  ]
}

/** Returns the offsets in `text` of the keys that give a setting its value. */
function placesOf(written: Written, text: string): number[] {
  const lineStarts = [0, ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1)]
  const name = anySpellingOf(written.setting.key)
  // A flag in a branch overrides the file only if the condition holds, and so does a later line.
  const lines = entriesWithValue({ ...written, entries: withoutOverridden(written, []) }).map(
    ({ line }) => line,
  )
  return [...new Set(lines)]
    .sort((a, b) => a - b)
    .flatMap((line) => {
      const from = lineStarts[line - 1] ?? 0
      const content = text.slice(from, lineStarts[line])
      // A branch may begin or end in the middle of the line, and its test may name the setting too.
      const keys = [...content.matchAll(new RegExp(`${name}(?=["'\\\\ \\t=:,]{1,20}\\d)`, 'gi'))]
      if (keys.length > 0) return keys.map(({ index }) => from + index)
      const key = content.search(new RegExp(name, 'i'))
      return from + (key >= 0 ? key : Math.max(0, content.search(/\w/)))
    })
}

/** Reports the first setting that is given only in `branches`, or only at places that a script may skip. */
function findFirst(
  written: readonly Written[],
  text: string,
  branches: readonly Branch[],
  reachAt: (places: readonly number[]) => Reach,
): readonly ConfigError[] {
  for (const one of written) {
    const places = placesOf(one, text)
    if (places[0] === undefined) continue
    const at = { line: lineAt(text, places[0]), system: one.system, setting: one.setting }
    const outside = places.filter((place) => !branches.some(({ start, end }) => start < place && place < end))
    if (outside.length === 0) return [{ code: 'conditional', ...at }]
    const reach = reachAt(outside)
    if (reach === 'always') continue
    if (reach === 'unreadable') return [{ code: 'script', ...at }]
    // A message may name the setting before or after the command that is meant to set it.
    const isFirstMention = outside.length > 1 && reachAt(outside.slice(0, 1)) === 'mentioned'
    const place = outside.at(isFirstMention ? -1 : 0) as number
    const reason = outside.length > 1 ? reachAt([place]) : reach
    const there = { ...at, line: lineAt(text, place) }
    if (reason === 'mentioned' || reason === 'replaced') return [{ code: reason, ...there }]
    return [{ code: 'conditional', ...there, isInScript: true }]
  }
  return []
}

/** Reports the first setting that depends on a condition of a template, a playbook or a shell script. */
export function findConditional(written: readonly Written[], text: string): readonly ConfigError[] {
  return findFirst(written, text, branchesOf(text), (places) => {
    const pieces = [0, ...places].map((start, index) => text.slice(start, places[index]))
    return reachOf(withShellVariables(pieces.join(MARK)))
  })
}

/** `code` has no comments or strings. A branch that also creates the configuration, at `createdAt`, decides nothing. */
export function findConditionalInGo(
  written: readonly Written[],
  code: string,
  createdAt: number,
): readonly ConfigError[] {
  const branches = branchesIn(code, GO_BRACE).filter(({ start, end }) => createdAt < start || createdAt > end)
  return findFirst(written, code, branches, () => 'always')
}
