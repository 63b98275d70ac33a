/** The text of the challenges, by language. It loads when one is opened. */

import type { Language } from '../../../locales/language.ts'
import { enChallengeCard, enChallenges } from './en/challenges.ts'
import { zhChallengeCard, zhChallenges } from './zh/challenges.ts'

export const CHALLENGE_TEXTS: Readonly<Record<Language, typeof enChallenges>> = {
  en: enChallenges,
  zh: zhChallenges,
}

export const CHALLENGE_CARD: Readonly<Record<Language, typeof enChallengeCard>> = {
  en: enChallengeCard,
  zh: zhChallengeCard,
}
