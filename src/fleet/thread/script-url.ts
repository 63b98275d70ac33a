/**
 * Where a worker's script comes from. Under `require-trusted-types-for 'script'` a worker starts only from a URL that
 * a policy has vouched for; this one vouches for scripts of the page's own origin and nothing else.
 */
interface TrustedTypes {
  createPolicy(
    name: string,
    rules: { createScriptURL(url: string): string },
  ): { createScriptURL(url: string): unknown }
}

/** The script's address, or in the page that is one file the script itself. */
export type WorkerScript = string | Blob

const trustedTypes = (globalThis as { trustedTypes?: TrustedTypes }).trustedTypes
const policy = trustedTypes?.createPolicy('gossip-playground', { createScriptURL: ownScript })

/** Starts a worker, under the name that the browser's tools show. */
export function startWorker(script: WorkerScript, name: string): Worker {
  if (typeof script === 'string') return new Worker(trustedUrl(script) as string, { type: 'module', name })
  // It gets its address here, in the thread that starts the worker: that of another thread would be refused where the
  // page has no origin. It imports nothing, and so runs where modules may not.
  return new Worker(trustedUrl(URL.createObjectURL(script)) as string, { name })
}

/** A script as another thread can use it, which stands at another address. */
export function portable(script: WorkerScript): WorkerScript {
  return typeof script === 'string' ? new URL(script, globalThis.location.href).href : script
}

/** The address of a script as the browser wants it. */
export function trustedUrl(url: string): unknown {
  return policy ? policy.createScriptURL(url) : ownScript(url)
}

function ownScript(url: string): string {
  const { origin, protocol, href } = new URL(url, globalThis.location.href)
  // A page that is a file has no origin, and neither has an address that is a script.
  if (origin !== globalThis.origin || protocol === 'data:')
    throw new Error('a worker runs only scripts of its own page')
  return href
}
