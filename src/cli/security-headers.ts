/** The page's response headers, shared by `gossip-playground serve` and the build. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'

/** The page sends nothing anywhere and evaluates no strings as code, and the browser enforces both. */
export const PAGE_POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "worker-src 'self'",
  "style-src 'self'",
  "img-src 'self' data: blob:",
  "manifest-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "require-trusted-types-for 'script'",
  'trusted-types gossip-playground',
].join('; ')

/** The service worker has to fetch the page in order to cache it. */
const SERVICE_WORKER_POLICY = "default-src 'none'; connect-src 'self'"

/** Large clusters merge member lists in WebAssembly. Only their worker may compile it. */
const WASM_POLICY = PAGE_POLICY.replace("script-src 'self'", "script-src 'self' 'wasm-unsafe-eval'")
const WASM_WORKER = '/assets/crowd.worker-'

const IMMUTABLE = 'public, max-age=31536000, immutable'

export const BASE_HEADERS = { 'X-Content-Type-Options': 'nosniff', 'Referrer-Policy': 'no-referrer' }

/** The same headers in the `_headers` format of Netlify and Cloudflare Pages. */
export const HEADERS_FILE = `/*
  Content-Security-Policy: ${PAGE_POLICY}
  X-Content-Type-Options: nosniff
  Referrer-Policy: no-referrer
  Cache-Control: no-cache
/assets/*
  ! Cache-Control
  Cache-Control: ${IMMUTABLE}
${WASM_WORKER}*
  ! Content-Security-Policy
  Content-Security-Policy: ${WASM_POLICY}
/sw.js
  ! Content-Security-Policy
  Content-Security-Policy: ${SERVICE_WORKER_POLICY}
`

/** Sets the headers for a request to the page built in `folder`. */
export function setSecurityHeaders(
  folder: string,
  { url = '/' }: { readonly url?: string },
  response: { setHeader(name: string, value: string): unknown },
): void {
  const [path = ''] = url.split('?')
  // A missing asset must not be cached, because the next build may add it.
  const isHashedAsset = /^\/assets\/[\w.-]+$/.test(path) && existsSync(join(folder, path))
  const headers = {
    ...BASE_HEADERS,
    'Content-Security-Policy': policyFor(path),
    'Cache-Control': isHashedAsset ? IMMUTABLE : 'no-cache',
  }
  for (const [name, value] of Object.entries(headers)) response.setHeader(name, value)
}

function policyFor(path: string): string {
  if (path === '/sw.js') return SERVICE_WORKER_POLICY
  return path.startsWith(WASM_WORKER) ? WASM_POLICY : PAGE_POLICY
}
