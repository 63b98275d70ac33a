// Keeps the whole page, so that it opens without a network. The build writes FILES and VERSION above this.
// Several copies of the page may live in folders of one host.
const PLACE = `gossip-playground ${self.registration.scope} `
const OWN = PLACE + VERSION
/** How long a server may take to begin its answer. */
const PATIENCE_MS = 4000

const keep = async () => {
  const kept = await caches.open(OWN)
  const fetchAll = () => kept.addAll(FILES.map((file) => new Request(file, { cache: 'no-cache' })))
  // One connection that is lost among so many must not keep a new version from whoever waits for it.
  await fetchAll().catch(fetchAll)
  await self.skipWaiting()
}

/** Those who have the last version open go on in it; all older ones are forgotten. */
const forget = async () => {
  const versions = (await caches.keys()).filter((name) => name.startsWith(PLACE))
  await Promise.all(versions.slice(0, -2).map((name) => caches.delete(name)))
  await self.clients.claim()
}

const find = async (request) =>
  (await (await caches.open(OWN)).match(request, { ignoreSearch: true })) ?? caches.match(request)

/** The page itself is asked for anew, so that a new version is there as soon as somebody loads it. */
const open = async (request) => {
  const patience = new AbortController()
  const timer = setTimeout(() => patience.abort(), PATIENCE_MS)
  try {
    const answer = await fetch(request, { signal: patience.signal })
    // What has begun to come may take its time.
    clearTimeout(timer)
    return answer.ok ? answer : ((await find(request)) ?? answer)
  } catch {
    return (await find(request)) ?? Response.error()
  }
}

self.addEventListener('install', (event) => event.waitUntil(keep()))
self.addEventListener('activate', (event) => event.waitUntil(forget()))
self.addEventListener('fetch', (event) => {
  const { request } = event
  if (request.method !== 'GET' || !request.url.startsWith(self.registration.scope)) return
  // Whoever asks whether the server is there wants no answer from here.
  if (new URL(request.url).searchParams.has('there')) return
  event.respondWith(
    request.mode === 'navigate' ? open(request) : find(request).then((kept) => kept ?? fetch(request)),
  )
})
