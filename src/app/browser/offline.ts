/** Registers the service worker, which caches the page for offline use and reports new versions. */
import { createStore, type Store } from '../../session/store.ts'

/** Whether the server has a newer version, which a reload would load. */
export const newVersion: Store<{ readonly isThere: boolean }> = createStore({ isThere: false })

/** Whether the service worker of an earlier visit controls this page. */
export function hasServiceWorker(): boolean {
  try {
    return Boolean(navigator.serviceWorker?.controller)
  } catch {
    // In a sandboxed frame, reading the property throws.
    return false
  }
}

/** Registers the service worker, where supported. `trusted` wraps its URL for Trusted Types. */
export async function registerServiceWorker(trusted: (url: string) => unknown): Promise<void> {
  // Development must load the current sources, and the single-file build needs no cache.
  if (import.meta.env.MODE !== 'production' || !('serviceWorker' in navigator)) return
  try {
    const registration = await navigator.serviceWorker.register(trusted('sw.js') as string)
    // A tab may stay open for weeks, and browsers check for updates only on page load.
    document.addEventListener('visibilitychange', () => {
      if (document.visibilityState === 'visible') registration.update().catch(() => undefined)
    })
    // The first visit after a release loads the new page from the server, and only then updates the worker.
    const running = document.querySelector<HTMLMetaElement>('meta[name=build]')?.content
    navigator.serviceWorker.addEventListener('message', ({ data }) => {
      if (data?.version) newVersion.set({ isThere: data.version !== running })
    })
    registration.addEventListener('updatefound', () => {
      const { installing, active } = registration
      installing?.addEventListener('statechange', () => {
        // The new version is now fully cached. The browser may wait minutes before activating it.
        if (active && installing.state === 'installed') installing.postMessage('version')
      })
    })
  } catch {
    // Some browsers and windows disallow service workers. The page then needs its server.
  }
}
