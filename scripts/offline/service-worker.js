// Caches the whole page for offline use. The build prepends FILES and VERSION. One host may serve several
// copies of the page from different folders.
const PLACE = `gossip-playground ${self.registration.scope} `
const OWN = PLACE + VERSION
/** The timeout for the server to start responding. */
const TIMEOUT_MS = 4000

const keep = async () => {
  const kept = await caches.open(OWN)
  const fetchAll = () => kept.addAll(FILES.map((file) => new Request(file, { cache: 'no-cache' })))
  // Retry once, so that one dropped connection does not block an update.
  await fetchAll().catch(fetchAll)
  await self.skipWaiting()
}

/** Deletes old caches but keeps the previous version, which open tabs may still use. */
const forget = async () => {
  const versions = (await caches.keys()).filter((name) => name.startsWith(PLACE))
  await Promise.all(versions.slice(0, -2).map((name) => caches.delete(name)))
  await self.clients.claim()
}

const find = async (request) =>
  (await (await caches.open(OWN)).match(request, { ignoreSearch: true })) ?? caches.match(request)

/** Fetches the page network-first, so that a reload picks up a new version. */
const open = async (request) => {
  // The page is cached under its folder's address, because some hosts redirect index.html there.
  const address = new URL(request.url)
  address.pathname = address.pathname.replace(/\/index\.html$/, '/')
  const deadline = new AbortController()
  const timer = setTimeout(() => deadline.abort(), TIMEOUT_MS)
  try {
    const answer = await fetch(request, { signal: deadline.signal })
    // Once the response has started, it may take as long as it needs.
    clearTimeout(timer)
    // The browser follows a redirect itself, to a site that has moved or to a login.
    if (answer.ok || answer.type === 'opaqueredirect') return answer
    return (await find(address)) ?? answer
  } catch {
    return (await find(address)) ?? Response.error()
  }
}

self.addEventListener('install', (event) => event.waitUntil(keep()))
self.addEventListener('activate', (event) => event.waitUntil(forget()))
self.addEventListener('message', ({ source }) => source.postMessage({ version: VERSION }))
self.addEventListener('fetch', (event) => {
  const { request } = event
  if (request.method !== 'GET' || !request.url.startsWith(self.registration.scope)) return
  // A reachability check must go to the network.
  if (new URL(request.url).searchParams.has('there')) return
  event.respondWith(
    request.mode === 'navigate' ? open(request) : find(request).then((kept) => kept ?? fetch(request)),
  )
})
