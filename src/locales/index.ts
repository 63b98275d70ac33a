/** Loads the messages of one language on demand, so that nobody downloads a language they do not read. */
import type { OpeningMessages } from './en.ts'
import type { Messages } from './en-lazy.ts'
import type { Language } from './language.ts'

export type { Messages, OpeningMessages }

/** Loads the messages of the opening page; rejects if the download fails. */
export async function loadMessages(language: Language): Promise<OpeningMessages> {
  return language === 'zh' ? (await import('./zh.ts')).zh : (await import('./en.ts')).en
}

const loaded = new Map<Language, Messages>()

/** Loads all messages, including those of lazily loaded features; rejects if the download fails. */
export async function loadAllMessages(language: Language): Promise<Messages> {
  const messages =
    language === 'zh' ? (await import('./zh-lazy.ts')).zhLazy : (await import('./en-lazy.ts')).enLazy
  loaded.set(language, messages)
  return messages
}

/** Returns all messages if they have been loaded, otherwise null. */
export function getAllMessages(language: Language): Messages | null {
  return loaded.get(language) ?? null
}
