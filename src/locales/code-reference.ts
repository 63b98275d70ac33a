/** What the teaching language's names mean, by language. It loads with the Code view. */
import { enBuiltins, enKeywords } from './en/code-reference.ts'
import type { Language } from './language.ts'
import { zhBuiltins, zhKeywords } from './zh/code-reference.ts'

const en = { builtins: enBuiltins, keywords: enKeywords }

export const CODE_REFERENCE: Readonly<Record<Language, typeof en>> = {
  en,
  zh: { builtins: zhBuiltins, keywords: zhKeywords },
}
