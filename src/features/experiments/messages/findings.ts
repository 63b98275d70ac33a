/** What an experiment's answer says, by language. It loads with the Experiments page. */

import type { Messages } from '../../../locales/index.ts'
import { enFindings } from './en/findings.ts'
import { zhFindings } from './zh/findings.ts'

export function findingsIn({ language, format }: Messages): ReturnType<typeof enFindings> {
  return { en: enFindings, zh: zhFindings }[language](format)
}
