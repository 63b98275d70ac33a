/** The user's language and theme, persisted in localStorage where the browser allows it. */

import { createContext, useContext } from 'react'
import { LANGUAGES, type Language, pickLanguage } from '../locales/language.ts'
import { createStore, type Store } from '../session/store.ts'
import { useStore } from '../ui/use-store.ts'

export const THEMES = ['system', 'light', 'dark', 'projector'] as const

export type Theme = (typeof THEMES)[number]

export interface Preferences {
  readonly language: Language
  readonly theme: Theme
}

const KEY = 'gossip-playground'

/** Loads the stored preferences, persists changes, and applies the theme to the document. */
export function openPreferences(themeOverride?: Theme): Store<Preferences> {
  const stored = readStored()
  const store = createStore<Preferences>({
    language: LANGUAGES.find((language) => language === stored.language) ?? pickLanguage(navigator.languages),
    theme: themeOverride ?? THEMES.find((theme) => theme === stored.theme) ?? 'system',
  })
  const dark = matchMedia('(prefers-color-scheme: dark)')
  const applyTheme = (): void => {
    const { theme } = store.get()
    const system = dark.matches ? 'dark' : 'light'
    document.documentElement.dataset.theme = theme === 'system' ? system : theme
  }
  store.watch(() => {
    applyTheme()
    writeStored(store.get())
  })
  dark.addEventListener('change', applyTheme)
  applyTheme()
  return store
}

function readStored(): Partial<Record<keyof Preferences, unknown>> {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(KEY) ?? '{}')
    return typeof stored === 'object' && stored !== null ? stored : {}
  } catch {
    // Storage may be unavailable or hold something else. Use the defaults.
    return {}
  }
}

function writeStored(preferences: Preferences): void {
  try {
    localStorage.setItem(KEY, JSON.stringify(preferences))
  } catch {
    // Without storage the choice lasts until the page closes.
  }
}

export const PreferencesContext = createContext<Store<Preferences> | null>(null)

/** Returns the current preferences and a function that changes them. */
export function usePreferences(): readonly [Preferences, (change: Partial<Preferences>) => void] {
  const store = useContext(PreferencesContext)
  if (store === null) throw new Error('there are no preferences here')
  return [useStore(store), store.set]
}
