/** Loads the messages of one language on demand, so that nobody downloads a language they do not read. */
import type { OpeningMessages } from './en.ts'
import type { Messages } from './en-lazy.ts'
import type { PanelMessages } from './en-panel.ts'
import type { Language } from './language.ts'

export type { Messages, OpeningMessages, PanelMessages }

/** Loads the messages of the opening page; rejects if the download fails. */
export async function loadMessages(language: Language): Promise<OpeningMessages> {
  return language === 'zh' ? (await import('./zh.ts')).zh : (await import('./en.ts')).en
}

const loadedForPanel = new Map<Language, PanelMessages>()
const loaded = new Map<Language, Messages>()

/** Loads the messages of the side panel and the controls; rejects if the download fails. */
export async function loadPanelMessages(language: Language): Promise<PanelMessages> {
  const messages =
    language === 'zh' ? (await import('./zh-panel.ts')).zhPanel : (await import('./en-panel.ts')).enPanel
  loadedForPanel.set(language, messages)
  return messages
}

/** Returns the panel's messages if they have been loaded, alone or with all others, otherwise null. */
export function getPanelMessages(language: Language): PanelMessages | null {
  return loadedForPanel.get(language) ?? getAllMessages(language)
}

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
