/** Lazy loading of components and of the messages that they need. */
import { type ComponentType, useEffect, useReducer, useState } from 'react'
import {
  getAllMessages,
  getPanelMessages,
  loadAllMessages,
  loadPanelMessages,
  type PanelMessages,
} from '../locales/index.ts'
import type { Language } from '../locales/language.ts'
import { MessagesContext, useOpeningMessages } from './messages.ts'

/** Components that are downloaded at the same time, and their messages. */
interface Group {
  readonly loaders: (() => Promise<void>)[]
  loadMessages(language: Language): Promise<PanelMessages>
  getMessages(language: Language): PanelMessages | null
}

const PANEL: Group = { loaders: [], loadMessages: loadPanelMessages, getMessages: getPanelMessages }
const REST: Group = { loaders: [], loadMessages: loadAllMessages, getMessages: getAllMessages }

/**
 * Wraps a component that is loaded when it is first rendered, together with its group's messages, which
 * it provides to its subtree. Renders `Fallback`, or nothing, until then. If loading fails, it shows an error
 * with a retry button and the rest of the page keeps working.
 */
export function lazy<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  Fallback?: ComponentType,
  { prefetch = true, group = REST } = {},
): ComponentType<Props> {
  let Component: ComponentType<Props> | null = null
  const loadComponent = async (): Promise<void> => {
    Component ??= await load()
  }
  if (prefetch) group.loaders.push(loadComponent)
  return function Lazy(props: Props) {
    const { language, later: loading } = useOpeningMessages()
    const messages = group.getMessages(language)
    const isLoaded = Component !== null && messages !== null
    const [, rerender] = useReducer((times: number) => times + 1, 0)
    const [failedIn, setFailedIn] = useState<string | null>(null)
    const failed = failedIn === language
    useEffect(() => {
      if (isLoaded || failed) return
      let isCurrent = true
      Promise.all([loadComponent(), group.loadMessages(language)]).then(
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
 * Like `lazy`, for the side panel and the controls, which complete the first screen. The component reads
 * `usePanelMessages`, and its file belongs to the `panel` chunk in vite.config.ts.
 */
export function lazyPanel<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  Fallback?: ComponentType,
): ComponentType<Props> {
  return lazy(load, Fallback, { group: PANEL })
}

/** Prefetches a group, one component at a time. What fails to load now is retried when it is rendered. */
async function prefetchGroup({ loaders, loadMessages }: Group, language: Language): Promise<void> {
  const messages = loadMessages(language).catch(() => undefined)
  // Loading a component can register more loaders; the loop picks them up.
  for (const loadComponent of loaders) await loadComponent().catch(() => undefined)
  await messages
}

export const prefetchPanel = (language: Language): Promise<void> => prefetchGroup(PANEL, language)
export const prefetchRest = (language: Language): Promise<void> => prefetchGroup(REST, language)
