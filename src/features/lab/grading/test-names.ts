/** The tests of a protocol of one's own. The page lists them without loading the engine. */

/** What `grade` runs by default. */
export const BASIC_TESTS = ['join', 'accuracy', 'crash', 'crashes', 'loss'] as const

/** In this order, they are the lab. */
export const LAB_TESTS = [...BASIC_TESTS, 'restart', 'partition', 'clocks', 'scale'] as const

export type LabTest = (typeof LAB_TESTS)[number]
