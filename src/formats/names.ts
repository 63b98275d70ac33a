/** Matches a name as it was written against the names that exist. */
import { editDistance } from '../sim/core/edit-distance.ts'
import { perObject } from '../sim/core/per-object.ts'

/** Longer text is no misspelling of any name. */
const MAX_LENGTH = 200

const foldedNames = perObject((names: readonly string[]) => names.map(fold))

/** Returns the name that the text spells, whatever its case, spaces, hyphens and underscores. */
export function matchName<Name extends string>(text: unknown, names: readonly Name[]): Name | undefined {
  if (typeof text !== 'string') return undefined
  if (names.includes(text as Name)) return text as Name
  const folded = foldedNames(names)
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

/** Stricter than `nearestName`, for a text among other valid names: two slips, or an ending such as a unit. */
export function isMisspelling(text: string, name: string): boolean {
  if (text === name || Math.abs(text.length - name.length) > 6) return false
  const [written, meant] = [fold(text), fold(name)]
  if (written.startsWith(meant)) return true
  return Math.abs(written.length - meant.length) <= 2 && editDistance(written, meant) <= 2
}

function fold(text: string): string {
  return text
    .slice(0, MAX_LENGTH)
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s_\p{Pd}\p{Cf}]/gu, '')
}
