/** Matches a name as it was written against the names that exist. */

/** Longer text is no misspelling of any name. */
const MAX_LENGTH = 200

const foldedNames = new WeakMap<readonly string[], readonly string[]>()

/** Returns the name that the text spells, whatever its case, spaces, hyphens and underscores. */
export function matchName<Name extends string>(text: unknown, names: readonly Name[]): Name | undefined {
  if (typeof text !== 'string') return undefined
  if (names.includes(text as Name)) return text as Name
  const folded = foldedNames.get(names) ?? names.map(fold)
  foldedNames.set(names, folded)
  const written = fold(text)
  const at = folded.indexOf(written)
  return at === folded.lastIndexOf(written) && text.length <= MAX_LENGTH ? names[at] : undefined
}

/** Returns the name that the text most likely misspells or abbreviates, if any is close. */
export function nearestName(text: unknown, names: readonly string[]): string | undefined {
  if (typeof text !== 'string' || text.length > MAX_LENGTH) return undefined
  const written = fold(text)
  const candidates = names.map((name) => {
    const folded = fold(name)
    const distance = editDistance(written, folded)
    const [shorter, longer] = written.length < folded.length ? [written, folded] : [folded, written]
    const isClose = distance <= Math.max(1, Math.floor(shorter.length / 3)) && distance < shorter.length
    return { name, distance, isClose: isClose || (shorter.length >= 3 && longer.startsWith(shorter)) }
  })
  return candidates.filter(({ isClose }) => isClose).sort((a, b) => a.distance - b.distance)[0]?.name
}

function fold(text: string): string {
  return text
    .slice(0, MAX_LENGTH)
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s_\p{Pd}\p{Cf}]/gu, '')
}

/** The Levenshtein distance, with a swap of two neighbours counted as one edit. */
function editDistance(a: string, b: string): number {
  const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)]
  const at = (i: number, j: number): number => rows[i]?.[j] ?? Number.POSITIVE_INFINITY
  for (let i = 1; i <= a.length; i++) {
    const row = [i]
    rows.push(row)
    for (let j = 1; j <= b.length; j++) {
      const replace = at(i - 1, j - 1) + (a[i - 1] === b[j - 1] ? 0 : 1)
      const swap = a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? at(i - 2, j - 2) + 1 : replace
      row.push(Math.min(replace, swap, at(i - 1, j) + 1, at(i, j - 1) + 1))
    }
  }
  return at(a.length, b.length)
}
