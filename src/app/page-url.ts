import { type Route, routeUrl } from './route.ts'

/** Returns a route's public URL, for shared links. The default is the playground. */
export function pageUrl(target: Partial<Route> = {}): URL {
  // The single-file build may be opened from a private location, so it is given its public URL at build time.
  return routeUrl(target, import.meta.env.VITE_ADDRESS ?? location.href)
}
