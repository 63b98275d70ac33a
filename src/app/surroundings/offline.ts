/** The page without a network: the browser keeps all of it after the first visit, and says when there is a newer one. */
import { createStore, type Store } from '../../run/store.ts'

/** Whether the server has a newer version than this page; it is there as soon as the page is loaded again. */
export const newVersion: Store<{ readonly isThere: boolean }> = createStore({ isThere: false })

/** Has the page kept, where the browser can. `trusted` vouches for a script's address. */
export async function keepPage(trusted: (url: string) => unknown): Promise<void> {
  // While it is written, the page has to be loaded as it is now; and one that is a file needs no keeping.
  if (import.meta.env.MODE !== 'production' || !('serviceWorker' in navigator)) return
  try {
    const kept = await navigator.serviceWorker.register(trusted('sw.js') as string)
    // A tab may stay open for weeks, and browsers ask by themselves only when a page is loaded.
    document.addEventListener('visibilitychange', () => {
      if (document.visibilityState === 'visible') kept.update().catch(() => undefined)
    })
    kept.addEventListener('updatefound', () => {
      const { installing, active } = kept
      installing?.addEventListener('statechange', () => {
        // All of it is kept then. When it takes over is up to the browser, which may wait for minutes.
        if (active && installing.state === 'installed') newVersion.set({ isThere: true })
      })
    })
  } catch {
    // Not every browser keeps pages, nor in every window; this one needs its server then.
  }
}
