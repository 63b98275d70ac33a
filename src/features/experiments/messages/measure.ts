/** The forms and results of experiments, by language. It loads with the Experiments page. */

import type { Messages } from '../../../locales/index.ts'
import { perObject } from '../../../sim/core/per-object.ts'
import { enMeasure } from './en/measure.ts'
import { zhMeasure } from './zh/measure.ts'

export const measureIn = perObject(
  ({ language, format }: Messages): ReturnType<typeof enMeasure> =>
    ({ en: enMeasure, zh: zhMeasure })[language](format),
)
