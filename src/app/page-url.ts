/** Returns the page's public URL for shared links, without the open lesson. */
export function pageUrl(): URL {
  // The single-file build may be opened from a private location, so it is given its public URL at build time.
  const address = new URL(import.meta.env.VITE_ADDRESS ?? location.href)
  for (const name of ['lesson', 'at']) address.searchParams.delete(name)
  return address
}
