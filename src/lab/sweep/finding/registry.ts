import type { TrialRunner } from '../measure.ts'
import { calm } from './calm.ts'
import { growing } from './growing.ts'
import { noticing } from './noticing.ts'
import { spreading } from './spreading.ts'
import { telling } from './telling.ts'
import { weighing } from './weighing.ts'

/** The function that runs a trial of each measure, by name. */
export const TRIAL_RUNNERS: Readonly<Record<string, TrialRunner>> = {
  noticing,
  spreading,
  telling,
  calm,
  weighing,
  growing,
}
