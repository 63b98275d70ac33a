// Which mutants a stretch of the tests reaches. The woven text marks them in whatever list is in force.

/** @param {Uint8Array} marks */
const idsIn = (marks) => [...marks.keys()].filter((id) => marks[id] === 1)

/**
 * What is reached outside of all tests is kept apart.
 * @param {number} mutants
 */
export const createMarks = (mutants) => {
  const outside = new Uint8Array(mutants)
  let inside = outside
  const markIn = (/** @type {Uint8Array} */ marks) => Object.assign(globalThis, { __reach: marks })
  markIn(outside)
  return {
    enterTest: () => {
      inside = new Uint8Array(mutants)
      markIn(inside)
    },
    /** What the test reached. */
    leaveTest: () => {
      markIn(outside)
      return idsIn(inside)
    },
    reachedOutside: () => idsIn(outside),
  }
}
