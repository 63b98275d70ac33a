import type { Run } from '../run/run.ts'
import type { Store } from '../run/store.ts'
import { useStore } from '../ui/use-store.ts'
import { MessagesContext } from '../ui/words.ts'
import { App } from './App.tsx'
import type { PageLanguage } from './page-language.ts'
import { type Preferences, PreferencesContext } from './preferences.ts'

interface Props {
  readonly run: Run
  readonly preferences: Store<Preferences>
  readonly pageLanguage: Store<PageLanguage>
}

/** Provides the messages and the preferences to the page. */
export function Shell({ run, preferences, pageLanguage }: Props) {
  const words = useStore(pageLanguage, (language) => language.words)
  return (
    <PreferencesContext value={preferences}>
      <MessagesContext value={words}>
        <App run={run} />
      </MessagesContext>
    </PreferencesContext>
  )
}
