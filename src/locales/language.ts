/** The supported languages, and how one is chosen from the browser's preferences. */
export const LANGUAGES = ['en', 'zh'] as const

export type Language = (typeof LANGUAGES)[number]

/** One value for each language. */
export type InAll<Value> = Readonly<Record<Language, Value>>

/** Each language's own name for itself. */
export const LANGUAGE_NAMES: InAll<string> = { en: 'EN', zh: '中文' }

/** BCP 47 tags, for browsers and screen readers. */
export const LANGUAGE_TAGS: InAll<string> = { en: 'en', zh: 'zh-CN' }

/** Returns the first supported language among the preferred tags, or English. */
export function pickLanguage(preferred: readonly string[]): Language {
  for (const tag of preferred) {
    const language = LANGUAGES.find((candidate) => tag.toLowerCase().startsWith(candidate))
    if (language) return language
  }
  return 'en'
}
