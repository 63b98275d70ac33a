/** The Experiments page and its ready-made questions, by language. It loads with that page. */

import type { Messages } from '../../../locales/index.ts'
import { enExperiments } from './en/experiments.ts'
import { zhExperiments } from './zh/experiments.ts'

export type ExperimentTexts = ReturnType<typeof enExperiments>

export function experimentsIn({ language, format }: Messages): ExperimentTexts {
  return { en: enExperiments, zh: zhExperiments }[language](format)
}
