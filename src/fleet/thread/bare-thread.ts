/**
 * Takes from a worker what no node needs: a way to the network, and to run a text as a script. The server's policy forbids
 * both, but a policy that stands in the page does not bind workers, and some hosts send no headers.
 */
const NEEDLESS = [
  'fetch',
  'XMLHttpRequest',
  'WebSocket',
  'WebSocketStream',
  'WebTransport',
  'EventSource',
  'BroadcastChannel',
  'importScripts',
  'indexedDB',
  'caches',
  'eval',
  'Function',
  'FontFace',
]

// Most of them stand in the prototypes of the global object, where they could still be reached.
for (let scope: object | null = globalThis; scope !== null; scope = Object.getPrototypeOf(scope))
  for (const name of NEEDLESS)
    if (!Reflect.deleteProperty(scope, name)) throw new Error(`a worker keeps its ${name}`)

// Every function knows the constructor of its kind, which makes functions out of texts.
for (const one of [() => 0, async () => 0, function* () {}, async function* () {}])
  Object.defineProperty(Object.getPrototypeOf(one), 'constructor', { value: undefined })
