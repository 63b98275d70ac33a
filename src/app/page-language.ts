/** Loads the page's language: the one a link asks for, or else the user's preference. */

import { loadMessages, type Messages } from '../locales/index.ts'
import { LANGUAGE_TAGS, LANGUAGES, type Language } from '../locales/language.ts'
import { loadWithRetry } from '../session/downloads.ts'
import { createStore, type Store } from '../session/store.ts'
import type { ViewStateStore } from '../session/view-state.ts'
import type { Preferences } from './preferences.ts'

export interface PageLanguage {
  readonly t: Messages
}

/** Loads the current language and follows later changes. Keeps the document's title and `lang` in step. */
export async function openPageLanguage(
  preferences: Store<Preferences>,
  viewState: ViewStateStore,
): Promise<Store<PageLanguage>> {
  const requestedLanguage = (): Language =>
    LANGUAGES.find((language) => language === viewState.get().language) ?? preferences.get().language
  let wanted = requestedLanguage()
  const store = createStore<PageLanguage>({ t: await loadMessages(wanted) })
  const name = (): void => {
    const { title, language } = store.get().t
    document.title = title
    document.documentElement.lang = LANGUAGE_TAGS[language]
  }
  let request = new AbortController()
  const follow = async (): Promise<void> => {
    const language = requestedLanguage()
    if (language === wanted) return
    wanted = language
    request.abort()
    request = new AbortController()
    const { signal } = request
    const t = await loadWithRetry(() => loadMessages(language), { kind: 'language', signal })
    // The user may have picked another language while this one loaded.
    if (!signal.aborted) store.set({ t })
  }
  preferences.watch(follow)
  viewState.watch(follow)
  store.watch(name)
  name()
  return store
}
