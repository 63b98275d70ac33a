/**
 * Starts workers under Trusted Types. With `require-trusted-types-for 'script'`, a worker's URL must come
 * from a policy; this one accepts only scripts of the page's own origin.
 */

interface TrustedTypes {
  createPolicy(
    name: string,
    rules: { createScriptURL(url: string): string },
  ): { createScriptURL(url: string): unknown }
}

/** The script's URL or, in the single-file build, the script itself. */
export type WorkerScript = string | Blob

const trustedTypes = (globalThis as { trustedTypes?: TrustedTypes }).trustedTypes
const policy = trustedTypes?.createPolicy('gossip-playground', { createScriptURL: requireSameOrigin })

/** Starts a worker under the name shown in the browser's developer tools. */
export function startWorker(script: WorkerScript, name: string): Worker {
  if (typeof script === 'string') return new Worker(trustedUrl(script) as string, { type: 'module', name })
  // Create the blob URL in the thread that starts the worker: on a page without an origin, another thread's
  // URL is refused. The script has no imports, so it also runs where module workers are not allowed.
  return new Worker(trustedUrl(URL.createObjectURL(script)) as string, { name })
}

/** Makes a script's URL absolute, for use in a thread with a different base URL. */
export function absoluteScript(script: WorkerScript): WorkerScript {
  return typeof script === 'string' ? new URL(script, globalThis.location.href).href : script
}

/** Returns a script URL that satisfies Trusted Types. */
export function trustedUrl(url: string): unknown {
  return policy ? policy.createScriptURL(url) : requireSameOrigin(url)
}

function requireSameOrigin(url: string): string {
  const { origin, protocol, href } = new URL(url, globalThis.location.href)
  // A file: page and a data: URL both have a null origin, so reject data: explicitly.
  if (origin !== globalThis.origin || protocol === 'data:')
    throw new Error('a worker runs only scripts of its own page')
  return href
}
