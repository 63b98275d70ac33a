/** Lazy loading of components and of the messages that they need. */
import { type ComponentType, useEffect, useReducer, useState } from 'react'
import { getAllMessages, loadAllMessages } from '../locales/index.ts'
import { MessagesContext, useOpeningMessages } from './messages.ts'

/** The loader of every lazy component, in order of registration. */
const loaders: (() => Promise<void>)[] = []

/**
 * Wraps a component that is loaded when it is first rendered, together with the full set of messages, which
 * it provides to its subtree. Renders `Fallback`, or nothing, until then. If loading fails, it shows an error
 * with a retry button and the rest of the page keeps working.
 */
export function lazy<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  Fallback?: ComponentType,
  { prefetch = true } = {},
): ComponentType<Props> {
  let Component: ComponentType<Props> | null = null
  const loadComponent = async (): Promise<void> => {
    Component ??= await load()
  }
  if (prefetch) loaders.push(loadComponent)
  return function Lazy(props: Props) {
    const { language, later: loading } = useOpeningMessages()
    const messages = getAllMessages(language)
    const isLoaded = Component !== null && messages !== null
    const [, rerender] = useReducer((times: number) => times + 1, 0)
    const [failedIn, setFailedIn] = useState<string | null>(null)
    const failed = failedIn === language
    useEffect(() => {
      if (isLoaded || failed) return
      let isCurrent = true
      Promise.all([loadComponent(), loadAllMessages(language)]).then(
        () => isCurrent && rerender(),
        () => isCurrent && setFailedIn(language),
      )
      return () => {
        isCurrent = false
      }
    }, [isLoaded, failed, language])
    if (Component && messages)
      return (
        <MessagesContext value={messages}>
          <Component {...props} />
        </MessagesContext>
      )
    if (!failed) return Fallback ? <Fallback /> : null
    return (
      <p className="note" role="alert">
        {loading.failed}{' '}
        <button type="button" onClick={() => setFailedIn(null)}>
          {loading.again}
        </button>
      </p>
    )
  }
}

/**
 * Prefetches all lazy components, one at a time. The page calls this once it has opened. A component that
 * fails to load now is retried when it is rendered.
 */
export async function prefetchLazyComponents(): Promise<void> {
  // Loading a component can register more loaders; the loop picks them up.
  for (const loadComponent of loaders) await loadComponent().catch(() => undefined)
}
