/** The parameters of the φ accrual formula in phi.ts. */
import { choice, number, type ParameterValues, type Params, type ValueOf, valueIn } from './parameter.ts'

export const FORM = choice('form', ['pekko', 'cassandra', 'chitchat'], { default: 'pekko' })
export type PhiForm = ValueOf<typeof FORM>

const FIRST_ESTIMATE_MS: Readonly<Record<PhiForm, number>> = { pekko: 1000, cassandra: 2000, chitchat: 5000 }
/** Unused by Pekko, which records intervals of any length. */
const LONGEST_INTERVAL_MS: Readonly<Record<PhiForm, number>> = {
  pekko: 2000,
  cassandra: 2000,
  chitchat: 10_000,
}

/** The numeric parameters; times are in ms. */
export const PHI_BOUNDS = [
  number('threshold', { unit: 'count', default: 8, minimum: 1, maximum: 100 }),
  // Sampling window size. Real systems use 1000 or 200; 100 is as good in a short run and uses less memory.
  number('window', { unit: 'count', default: 100, minimum: 2, maximum: 1000, rare: true }),
  // The assumed mean before any interval is recorded.
  number('estimateMs', {
    unit: 'ms',
    default: (earlier) => FIRST_ESTIMATE_MS[valueIn(earlier, FORM)],
    minimum: 1,
    maximum: 1_000_000,
  }),
  // Cassandra and chitchat: longer intervals are not recorded.
  number('maxIntervalMs', {
    unit: 'ms',
    default: (earlier) => LONGEST_INTERVAL_MS[valueIn(earlier, FORM)],
    minimum: 1,
    maximum: 1_000_000,
    applies: (earlier) => !isPekko(earlier),
  }),
  // Pekko: the minimum standard deviation, and the acceptable pause that is added to the mean.
  number('minSdMs', { unit: 'ms', default: 100, minimum: 1, maximum: 1_000_000, applies: isPekko }),
  number('pauseMs', { unit: 'ms', default: 3000, minimum: 0, maximum: 1_000_000, applies: isPekko }),
]

/** All that φ depends on besides the intervals. */
export const PHI_PARAMETERS = [FORM, ...PHI_BOUNDS]
export type PhiRules = ParameterValues<typeof PHI_PARAMETERS>

function isPekko(earlier: Params): boolean {
  return valueIn(earlier, FORM) === 'pekko'
}
