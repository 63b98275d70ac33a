/**
 * Removes network access and dynamic code evaluation from a worker. The server's content security policy
 * forbids both, but a policy in a meta tag does not apply to workers, and some hosts send no headers.
 */

const BLOCKED_GLOBALS = [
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

// Most are defined on the global object's prototypes, where they would stay reachable.
for (let scope: object | null = globalThis; scope !== null; scope = Object.getPrototypeOf(scope))
  for (const name of BLOCKED_GLOBALS)
    if (!Reflect.deleteProperty(scope, name)) throw new Error(`cannot remove ${name} from the worker`)

// Each kind of function exposes a constructor that compiles strings into code.
for (const sample of [() => 0, async () => 0, function* () {}, async function* () {}])
  Object.defineProperty(Object.getPrototypeOf(sample), 'constructor', { value: undefined })
