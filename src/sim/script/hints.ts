/** Hints for error messages: what a Python programmer or a typo probably meant. */

/** The teaching language's equivalents, by the word or operator written. */
const EQUIVALENTS: ReadonlyMap<string, string> = new Map([
  ['def', 'function name(…) { … }'],
  ['elif', 'else if (…) { … }'],
  ['pass', '{ }'],
  [':', '{ … }'],
  ['and', '&&'],
  ['or', '||'],
  ['not', '!'],
  ['is', '==='],
  ['==', '==='],
  ['!=', '!=='],
  ['**', '*'],
  ['#', '//'],
  ['True', 'true'],
  ['False', 'false'],
  ['None', 'null'],
  ['in', 'list.includes(…)'],
  ['len', 'list.length'],
  ['append', 'push'],
  ['int', 'floor'],
  ['remove', 'splice'],
  ['index', 'indexOf'],
])

/** Keywords that need parentheses around their condition or list. */
const HEADS: ReadonlyMap<string, string> = new Map([
  ['if', 'if (…) { … }'],
  ['while', 'while (…) { … }'],
  ['for', 'for (const one of list) { … }'],
])

/** Returns the equivalent of another language's word or operator, if one is known. */
export function equivalentOf(wrote: string): string | undefined {
  return EQUIVALENTS.get(wrote)
}

/** What the user wrote, and what to write instead. */
export interface SyntaxHint {
  readonly wrote: string
  readonly write: string
}

/** Characters to examine around an error, which bounds the work on very long lines. */
const AROUND = 80

/** Guesses what was meant at a syntax error, or returns null. */
export function syntaxHintAt(text: string, at: number): SyntaxHint | null {
  const above = text.slice(Math.max(0, at - AROUND), at)
  const before = above.slice(above.lastIndexOf('\n') + 1)
  const after = text.slice(at, at + AROUND)
  const [found = ''] = /^(\w+|\S)/.exec(after) ?? []
  const [two] = /^(not\s+in|is\s+not)\b/.exec(after) ?? []
  if (two) return { wrote: two, write: two.startsWith('is') ? '!==' : '!list.includes(…)' }
  const [head] = /\bfunction\s+\w+\s*\([^()]*\)\s*$/.exec(above) ?? []
  if (head && found !== ':') return { wrote: head.trim(), write: `${head.trim()} { … }` }
  if (found === 'if' && /[\w)\]'"]\s*$/.test(before)) return { wrote: 'a if b else c', write: 'b ? a : c' }
  const [last = ''] = /(\w+|#)$/.exec(before.trimEnd()) ?? []
  const [first = ''] = /(?<=^[}\s]*)(def|elif)\b/.exec(before) ?? []
  for (const wrote of [found, last, first]) {
    const write = EQUIVALENTS.get(wrote)
    if (write) return { wrote, write }
  }
  const write = HEADS.get(last)
  return write ? { wrote: `${last} ${found}`, write } : null
}

// Suggests the name that a typo probably meant.

/** Returns the closest of `names`, or undefined if none is close enough. */
export function similarName(name: string, names: Iterable<string>): string | undefined {
  let nearest: string | undefined
  let min = Math.floor(name.length / 3) + 1
  for (const candidate of names) {
    const distance = editDistance(name.toLowerCase(), candidate.toLowerCase())
    if (distance >= min) continue
    min = distance
    nearest = candidate
  }
  return nearest
}

/** Edit distance with insertions, deletions, substitutions and adjacent transpositions (Damerau 1964). */
function editDistance(one: string, other: string): number {
  let last: readonly number[] = []
  let row = Array.from({ length: other.length + 1 }, (_, at) => at)
  for (let i = 1; i <= one.length; i++) {
    const next = [i]
    for (let j = 1; j <= other.length; j++) {
      const changed = (row[j - 1] as number) + (one[i - 1] === other[j - 1] ? 0 : 1)
      const isExchanged = one[i - 1] === other[j - 2] && one[i - 2] === other[j - 1]
      const exchanged = isExchanged ? (last[j - 2] as number) + 1 : changed
      next.push(Math.min(changed, exchanged, (row[j] as number) + 1, (next[j - 1] as number) + 1))
    }
    last = row
    row = next
  }
  return row[other.length] as number
}
