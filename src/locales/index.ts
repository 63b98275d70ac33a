/** Loads the messages of one language on demand, so that nobody downloads a language they do not read. */
import type { Messages } from './en.ts'
import type { Language } from './language.ts'

export type { Messages }

/** Rejects if the download fails. */
export async function loadMessages(language: Language): Promise<Messages> {
  return language === 'zh' ? (await import('./zh.ts')).zh : (await import('./en.ts')).en
}
