/** Finds the settings that are in force only if a condition holds. The advisor cannot evaluate one. */
import type { Written } from './precedence.ts'
import type { ConfigError } from './problems.ts'

/** The part of a text that an `if` governs, as offsets. */
interface Branch {
  readonly start: number
  readonly end: number
}

/** Each pattern matches what opens a branch, what opens any other block, or else what closes either. */
const SYNTAXES = [
  /\{\{-? *(?:(?<branch>if|with)|(?<block>range|define|block)|end)\b/g, // Go's templates
  /(?:\{%|%\{)[-~+]? *(?:(?<branch>if)|endif)\b/g, // Jinja and Terraform
  /<%-? *(?:(?<branch>if|unless)\b|end\b|(?<block>[^%\n]{0,200}\bdo\b))/g, // ERB
  /^[ \t]*(?:(?<branch>if\b.{0,200}(?:; *|\n[ \t]*)then)|fi)\b|; *fi\b/gm, // Shells
]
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

/** Returns the branches of a template or a shell script. */
export function templateBranches(text: string): Branch[] {
  return SYNTAXES.flatMap((syntax) => branchesIn(text, syntax)).filter(
    ({ start }) => !WHOLE_RESOURCE.test(text.slice(start, start + 1000)),
  )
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
  for (const { system, setting, entries } of written) {
    const [first] = entries
    if (first && entries.every(({ line }) => isInBranch(line, setting.key)))
      return [{ code: 'conditional', line: first.line, system, setting }]
  }
  return []
}
