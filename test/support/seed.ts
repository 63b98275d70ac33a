/** The seed of the random cases: fixed unless TEST_SEED is set, so a failure shows up for the change that caused it. */
import * as fc from 'fast-check'

fc.configureGlobal({ seed: Number(process.env.TEST_SEED ?? 1) })
