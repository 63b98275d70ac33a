// The mutants of which somebody has said why they may live: test/mutants.json.

/**
 * By file: why, and of which lines, before → after.
 * @typedef {{ reason: string, lines: Readonly<Record<string, readonly string[]>> }} Excuse
 * @typedef {Readonly<Record<string, readonly Excuse[]>>} Listed
 * @typedef {{ path: string, before: string, after: string }} Name
 */

/** A mutant's name as one text. @param {Name} name */
export const keyOf = ({ path, before, after }) => [path, before, after].join('\n')

/** @param {Listed} listed @returns {readonly Name[]} */
const namesIn = (listed) =>
  Object.entries(listed).flatMap(([path, excuses]) =>
    excuses.flatMap(({ lines }) =>
      Object.entries(lines).flatMap(([before, afters]) => afters.map((after) => ({ path, before, after }))),
    ),
  )

/**
 * Whether a mutant is listed.
 * @param {Listed} listed
 * @returns {(name: Name) => boolean}
 */
export const isListed = (listed) => {
  const keys = new Set(namesIn(listed).map(keyOf))
  return (name) => keys.has(keyOf(name))
}

/**
 * What stands in the list and is no mutant of these scripts.
 * @param {Listed} listed
 * @param {readonly Name[]} mutants
 */
export const staleIn = (listed, mutants) => {
  const keys = new Set(mutants.map(keyOf))
  return namesIn(listed).filter((name) => !keys.has(keyOf(name)))
}
