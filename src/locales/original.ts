/** The text about the original system, by language. It loads with the components that show it. */
import { enOriginal } from './en/code-original.ts'
import type { Language } from './language.ts'
import { zhOriginal } from './zh/code-original.ts'

export const ORIGINAL_TEXTS: Readonly<Record<Language, typeof enOriginal>> = {
  en: enOriginal,
  zh: zhOriginal,
}
