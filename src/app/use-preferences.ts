import { createContext, useContext } from 'react'
import type { Store } from '../run/store.ts'
import { useStore } from '../ui/use-store.ts'
import type { Preferences } from './preferences.ts'

export const PreferencesContext = createContext<Store<Preferences> | null>(null)

/** Returns the current preferences and a function that changes them. */
export function usePreferences(): readonly [Preferences, (change: Partial<Preferences>) => void] {
  const store = useContext(PreferencesContext)
  if (store === null) throw new Error('there are no preferences here')
  return [useStore(store, (preferences) => preferences), store.set]
}
