import type { Measure } from '../measure.ts'
import { calm } from './calm.ts'
import { growing } from './growing.ts'
import { noticing } from './noticing.ts'
import { spreading } from './spreading.ts'
import { telling } from './telling.ts'
import { weighing } from './weighing.ts'

/** All measures. `run-trial.ts` has their implementations. */
export const MEASURES: readonly Measure[] = [noticing, spreading, telling, calm, weighing, growing]
