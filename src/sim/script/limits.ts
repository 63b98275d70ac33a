/**
 * Resource limits for untrusted scripts. Everything is counted rather than timed, so a program stops at the
 * same point on every machine. Together they keep one call to a fraction of a second.
 */

/** The maximum depth of a syntax tree. */
export const MAX_TREE_DEPTH = 100
/** The maximum total syntax depth of all active calls, which bounds the JavaScript stack. */
export const MAX_LEVELS = 1500
/**
 * The steps that one call may take: one per operation and per list entry created or scanned. It grows with n²
 * because a script may examine every member's view of every other.
 */
export const fuelFor = (nodes: number): number => 250_000 + 50 * nodes * nodes
/** The longest string that a node can keep, send, or use as a key or a number. */
export const MAX_STRING_LENGTH = 1000
/** The longest string during a call, such as a line to print. */
export const MAX_TEMPORARY_STRING_LENGTH = 100_000
export const MAX_LIST_LENGTH = 20_000
/** The maximum nesting of lists and records. */
export const MAX_VALUE_DEPTH = 20
/** The longest chain of instances and functions in a node's state, which a structured clone follows by recursion. */
export const MAX_STATE_DEPTH = 500
/** The maximum number of entries in a node's state or in one message. */
export const MAX_STATE_ENTRIES = 200_000
/** The messages that one call may send. */
export const MAX_MESSAGES = 20_000
