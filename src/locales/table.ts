import type { Language } from './language.ts'

/** The same in every language. */
export type InAll<Words> = Readonly<Record<Language, Words>>

/** What is said of things, by their names, in every language. */
export type WordTable<Words> = Readonly<Record<string, InAll<Words>>>

/** The same in one language. */
export type Said<Words> = Readonly<Record<string, Words>>

/** A table in one language. */
export function inLanguage<Words>(table: WordTable<Words>, language: Language): Said<Words> {
  return Object.fromEntries(Object.entries(table).map(([name, words]) => [name, words[language]]))
}
