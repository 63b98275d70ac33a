/** Mutates scripts with typical mistakes. Most results still compile but behave differently. */
import type { Rng } from '../../../src/sim/core/math/rng.ts'

const WORD = /\s+|\w+|'[^']*'|[=!]==|[<>+*/-]=|&&|\|\||\+\+|[^\w\s]/g
const KEYWORDS = /^(const|let|function|for|of|if|else|return|continue|while)$/

/** Groups of interchangeable tokens, including some that no script uses. */
const KINDS: readonly { readonly like: RegExp; readonly others: readonly string[] }[] = [
  {
    like: /^(?!\d)\w+$/,
    others: [
      '0',
      'null',
      'true',
      'range(20000)',
      'perMember(1)',
      '[]',
      '{}',
      "'push'",
      'x',
      'constructor',
      'length',
    ],
  },
  { like: /^\d+$/, others: ['-1', '1e9', '0.5', '4294967296', '1e300', 'Infinity', 'null'] },
  { like: /^'/, others: ["''", "'x'", '0', "'constructor'", 'null'] },
  { like: /^([=!]==|[<>+*/%-]|&&|\|\|)$/, others: ['/', '%', '==', '**', '>=', '<='] },
  { like: /^[<>+*/-]?=$|^\+\+$/, others: ['-=', '*=', '===', '%='] },
]

/** Returns the script with one to three mutations. */
export function mistype(text: string, rng: Rng): string {
  let changed = text
  for (let edits = 1 + rng.below(3); edits > 0; edits--)
    changed = rng.below(3) === 0 ? misplaceLine(changed, rng) : exchangeWord(changed, rng)
  // Occasionally make a typo that cannot compile.
  return rng.below(20) === 0 ? changed.slice(0, rng.below(changed.length)) : changed
}

function exchangeWord(text: string, rng: Rng): string {
  const words: readonly string[] = text.match(WORD) ?? []
  const kind = any(KINDS, rng)
  const positions = words.flatMap((word, at) => (kind.like.test(word) && !KEYWORDS.test(word) ? [at] : []))
  if (positions.length === 0) return text
  const other = rng.below(3) === 0 ? any(kind.others, rng) : (words[any(positions, rng)] as string)
  return words.with(any(positions, rng), other).join('')
}

/** Delete, duplicate or move a line. */
function misplaceLine(text: string, rng: Rng): string {
  const lines = text.split('\n')
  const positions = lines.flatMap((line, at) => (/[{}]/.test(line) ? [] : [at]))
  const [one, other] = [any(positions, rng), any(positions, rng)]
  const line = lines[one] as string
  const way = rng.below(3)
  if (way === 0) lines.splice(one, 1)
  else if (way === 1) lines.splice(other, 0, line)
  else lines[other] = line
  return lines.join('\n')
}

function any<T>(list: readonly T[], rng: Rng): T {
  return list[rng.below(list.length)] as T
}
