// Caches the whole page for offline use. The build prepends FILES and VERSION. One host may serve several
// copies of the page from different folders, and other pages below those folders.
const SCOPE = self.registration.scope
const CACHE_PREFIX = `gossip-playground ${SCOPE} `
const CACHE = CACHE_PREFIX + VERSION
/** The timeout for the server to start responding. */
const TIMEOUT_MS = 4000

/** Returns an address as FILES would list it, or null if it is outside the page's folder. */
const fileAt = (address) => {
  const { origin, pathname } = new URL(address)
  const path = origin + pathname
  if (!path.startsWith(SCOPE)) return null
  // The page is cached under its folder's address, because some hosts redirect index.html there.
  return path === SCOPE || path === `${SCOPE}index.html` ? './' : path.slice(SCOPE.length)
}

const otherVersions = async () =>
  (await caches.keys()).filter((name) => name.startsWith(CACHE_PREFIX) && name !== CACHE)

const cacheFiles = async () => {
  const cache = await caches.open(CACHE)
  const fetchAll = () => cache.addAll(FILES.map((file) => new Request(file, { cache: 'no-cache' })))
  try {
    // Retry once, so that one dropped connection does not block an update.
    await fetchAll().catch(fetchAll)
  } finally {
    if ((await cache.keys()).length === 0) await caches.delete(CACHE)
  }
  await self.skipWaiting()
}

/** An open tab may run any earlier version, so their caches stay until the page is opened with no such tab. */
const deleteUnusedVersions = async () => {
  const tabs = await self.clients.matchAll({ includeUncontrolled: true })
  if (tabs.some(({ url }) => fileAt(url) === './')) return
  const unused = await otherVersions()
  // One of them belongs to the update that is on its way.
  if (self.registration.installing || self.registration.waiting) return
  await Promise.all(unused.map((name) => caches.delete(name)))
}

const findCached = async (file) => {
  for (const cacheName of [CACHE, ...(await otherVersions())]) {
    const response = await caches.match(new URL(file, SCOPE), { cacheName })
    if (response) return response
  }
}

/** Fetches the page network-first, so that a reload picks up a new version. */
const fetchPage = async (request) => {
  const deadline = new AbortController()
  const timer = setTimeout(() => deadline.abort(), TIMEOUT_MS)
  try {
    const response = await fetch(request, { signal: deadline.signal })
    // Once the response has started, it may take as long as it needs.
    clearTimeout(timer)
    // The browser follows a redirect itself, to a site that has moved or to a login.
    if (response.ok || response.type === 'opaqueredirect') return response
    return (await findCached('./')) ?? response
  } catch {
    return (await findCached('./')) ?? Response.error()
  }
}

self.addEventListener('install', (event) => event.waitUntil(cacheFiles()))
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()))
self.addEventListener('message', ({ source }) => source.postMessage({ version: VERSION }))
self.addEventListener('fetch', (event) => {
  const { request } = event
  const file = fileAt(request.url)
  if (request.method !== 'GET' || file === null) return
  // A reachability check must go to the network.
  if (new URL(request.url).searchParams.has('there')) return
  if (request.mode === 'navigate') {
    if (file !== './') return
    event.waitUntil(deleteUnusedVersions())
    event.respondWith(fetchPage(request))
  } else if (FILES.includes(file) || file.startsWith('assets/')) {
    // The assets of an earlier version have other names, so FILES does not list them.
    event.respondWith(findCached(file).then((cached) => cached ?? fetch(request)))
  }
})
