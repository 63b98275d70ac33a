/** After a new version of the page was put in its place, parts of the old one that were not fetched yet are gone. */

const KEY = 'gossip-playground-renewed'
/** Who is still here after so long has not left. */
const LEAVING_MS = 30_000

/** Loads the page again when a part of it is gone: once for each version, and only when there is a page to be had. */
export function renewWhenParted(): void {
  let leftMs = Number.NEGATIVE_INFINITY
  // Whoever goes elsewhere breaks off what is still being fetched, and must not be brought back by that.
  addEventListener('beforeunload', () => {
    leftMs = performance.now()
  })
  addEventListener('vite:preloadError', () => {
    const version = import.meta.url
    // Nothing else may be asked than a picture. Without a network the page stays, with all that is on it.
    const probe = new Image()
    probe.onload = () => {
      if (performance.now() - leftMs > LEAVING_MS && noteRenewal(version)) location.reload()
    }
    probe.src = `favicon.svg?there=${performance.now()}`
  })
}

/** Notes that a version is loaded again; false when it was before, or when there is no place to note it, lest it never end. */
function noteRenewal(version: string): boolean {
  try {
    if (sessionStorage.getItem(KEY) === version) return false
    sessionStorage.setItem(KEY, version)
    return true
  } catch {
    return false
  }
}
