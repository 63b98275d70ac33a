/** The user's language and theme, which all tabs share. */

import { rgb } from 'd3'
import { LANGUAGES, type Language, pickLanguage } from '../locales/language.ts'
import { readJson, save } from '../session/storage/storage.ts'
import { createStore, type Store } from '../session/store.ts'

export const THEMES = ['system', 'light', 'dark', 'projector'] as const

export type Theme = (typeof THEMES)[number]

export interface Preferences {
  readonly language: Language
  readonly theme: Theme
}

const KEY = 'gossip-playground'

/** Loads the stored preferences, saves changes, follows other tabs, and applies the theme to the document. */
export function openPreferences(themeOverride?: Theme): Store<Preferences> {
  const store = createStore(readPreferences(themeOverride))
  const dark = matchMedia('(prefers-color-scheme: dark)')
  const systemTheme = (): Theme => (dark.matches || isDarkForced() ? 'dark' : 'light')
  const applyTheme = (): void => {
    const { theme } = store.get()
    document.documentElement.dataset.theme = theme === 'system' ? systemTheme() : theme
  }
  store.watch(applyTheme)
  dark.addEventListener('change', applyTheme)
  applyTheme()
  // The theme that the URL asks for is never stored, and holds until the user picks one in this tab.
  let override = themeOverride
  const reread = (): void => store.set(readPreferences(override))
  globalThis.addEventListener?.('storage', reread)
  return {
    ...store,
    set(change) {
      if (change.theme) override = undefined
      save(`${KEY} ${Object.keys(change)}`, (storage) =>
        storage.setItem(KEY, JSON.stringify({ ...Object(readJson(KEY, storage)), ...change })),
      )
      reread()
    },
  }
}

/**
 * On a light system, Chromium's forced dark mode ignores the page's opt-out, and would leave dark arrows on a dark
 * stage. It shows in the system colours.
 */
function isDarkForced(): boolean {
  const probe = document.documentElement.appendChild(document.createElement('div'))
  Object.assign(probe.style, { display: 'none', colorScheme: 'only light', backgroundColor: 'Canvas' })
  const { r: red } = rgb(getComputedStyle(probe).backgroundColor)
  probe.remove()
  return red < 128
}

function readPreferences(themeOverride: Theme | undefined): Preferences {
  const stored = Object(readJson(KEY))
  return {
    language: LANGUAGES.find((language) => language === stored.language) ?? pickLanguage(navigator.languages),
    theme: themeOverride ?? THEMES.find((theme) => theme === stored.theme) ?? 'system',
  }
}
