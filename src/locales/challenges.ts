/** The text of the challenges, by language. It loads when one is opened. */
import { enChallenges } from './en/challenges.ts'
import type { Language } from './language.ts'
import { zhChallenges } from './zh/challenges.ts'

export const CHALLENGE_TEXTS: Readonly<Record<Language, typeof enChallenges>> = {
  en: enChallenges,
  zh: zhChallenges,
}
