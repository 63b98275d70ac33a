/** Tells which rules edition stored work has. */

/** The edition of a lesson file or a hand-made run that names none. It never changes, so that their answers hold. */
export const IMPLIED_EDITION = 8

/** The last rules edition whose links to large clusters and to lessons did not name it. */
export const LAST_UNNAMED_EDITION = 4

/** The last edition in which an answer had to be a whole number. */
export const WHOLE_ANSWERS_EDITION = 8

/** The rules edition whose defaults a link or file omits; undefined if it neither names nor implies one. */
export function editionIn({
  digest,
  rules,
}: {
  readonly digest?: unknown
  readonly rules?: unknown
}): number | undefined {
  if (typeof rules === 'number') return rules
  // A link without a digest was written by hand, not published under the first rules.
  return digest === undefined ? undefined : 1
}
