/** The outermost component, which wraps the page in its context providers. */
import type { Run } from '../session/session.ts'
import type { Store } from '../session/store.ts'
import { useStore } from '../ui/hooks/use-store.ts'
import { MessagesContext } from '../ui/messages.ts'
import { App } from './app.tsx'
import type { PageLanguage } from './page-language.ts'
import { type Preferences, PreferencesContext } from './preferences.ts'

interface Props {
  readonly run: Run
  readonly preferences: Store<Preferences>
  readonly pageLanguage: Store<PageLanguage>
}

/** Provides the messages and the preferences to the page. */
export function Shell({ run, preferences, pageLanguage }: Props) {
  const t = useStore(pageLanguage, (language) => language.t)
  return (
    <PreferencesContext value={preferences}>
      <MessagesContext value={t}>
        <App run={run} />
      </MessagesContext>
    </PreferencesContext>
  )
}
