/** Gives the page to the components inside it. */
import type { ReactNode } from 'react'
import { useStore } from '../ui/hooks/use-store.ts'
import { MessagesContext } from '../ui/messages.ts'
import { PageContext } from '../views/shell.ts'
import type { Page } from './page.ts'

/** The messages have a context of their own, because `src/ui` reads them and knows nothing of a page. */
export function PageProvider({ page, children }: { readonly page: Page; readonly children: ReactNode }) {
  const t = useStore(page.language, (language) => language.t)
  return (
    <PageContext value={page}>
      <MessagesContext value={t}>{children}</MessagesContext>
    </PageContext>
  )
}
