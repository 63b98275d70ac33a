/** Lazy loading of components. */
import { type ComponentType, useEffect, useReducer } from 'react'
import { loadWithRetry } from '../session/downloads.ts'

const loaders: (() => Promise<void>)[] = []

/**
 * Wraps a component that is loaded when it is first rendered. Renders `Fallback`, or nothing, until then.
 *
 * React's own `lazy` suspends even if the component has been prefetched, and Suspense then keeps its fallback for
 * 300 ms. Every view would open that much later.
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
    const isLoaded = Component !== null
    const [, rerender] = useReducer((times: number) => times + 1, 0)
    useEffect(() => {
      if (isLoaded) return
      const request = new AbortController()
      void loadWithRetry(loadComponent, { signal: request.signal }).then(() => rerender())
      return () => request.abort()
    }, [isLoaded])
    if (!Component) return Fallback ? <Fallback /> : null
    return <Component {...props} />
  }
}

/** Prefetches the lazy components, one at a time. One that fails to load now is tried again when it is rendered. */
export async function prefetchLazyComponents(): Promise<void> {
  // Loading a component can register more loaders; the loop picks them up.
  for (const loadComponent of loaders) await loadComponent().catch(() => undefined)
}
