/**
 * Resource limits for untrusted scripts. Everything is counted rather than timed, so a program stops at the
 * same point on every machine. Together they keep one call well below 50 ms.
 */

/** The maximum depth of a syntax tree. */
export const DEEPEST_TREE = 100
/** The maximum total syntax depth of all active calls, which bounds the JavaScript stack. */
export const MOST_LEVELS = 1500
/**
 * The steps that one call may take: one per operation and per list entry created or scanned. It grows with n²
 * because a script may examine every member's view of every other.
 */
export const fuelFor = (nodes: number): number => 250_000 + 50 * nodes * nodes
export const LONGEST_STRING = 1000
export const LONGEST_LIST = 20_000
/** The maximum nesting of lists and records. */
export const DEEPEST_VALUE = 20
/** The maximum number of entries in a node's state or in one message. */
export const LARGEST_STATE = 200_000
/** The messages that one call may send. */
export const MOST_MESSAGES = 20_000
