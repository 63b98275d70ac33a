import { existsSync } from 'node:fs'
import type { ServerResponse } from 'node:http'
import { fileURLToPath } from 'node:url'
import react from '@vitejs/plugin-react'
import { defineConfig, type Plugin } from 'vite'
import { offline } from './scripts/offline/plugin.ts'
import { oneLanguage } from './scripts/one-language.ts'
import { plainExports } from './scripts/plain-exports.ts'
import { workers } from './scripts/workers.ts'

// The page sends nothing anywhere and runs no text as a script, and the browser holds it to that.
const policy = [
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

// The page asks for nothing itself. What keeps it for the time without a network has to fetch it.
const keepersPolicy = "default-src 'none'; connect-src 'self'"

// A crowd merges member lists eight numbers at a time, in WebAssembly. Its worker alone may, and it may run no text either.
const crowdPolicy = policy.replace("script-src 'self'", "script-src 'self' 'wasm-unsafe-eval'")

const manners = { 'X-Content-Type-Options': 'nosniff', 'Referrer-Policy': 'no-referrer' }

const headersFile = `/*
  Content-Security-Policy: ${policy}
  X-Content-Type-Options: nosniff
  Referrer-Policy: no-referrer
  Cache-Control: no-cache
/assets/*
  ! Cache-Control
  Cache-Control: public, max-age=31536000, immutable
/assets/crowd.worker-*
  ! Content-Security-Policy
  Content-Security-Policy: ${crowdPolicy}
/sw.js
  ! Content-Security-Policy
  Content-Security-Policy: ${keepersPolicy}
`

// Only what is really there may be kept for ever: a missing file can appear with the next build.
const isHashedAsset = (dist: string, path: string) =>
  /^\/assets\/[\w.-]+$/.test(path) && existsSync(`${dist}${path}`)

const isCrowdWorker = (path: string) => path.startsWith('/assets/crowd.worker-')

const setHeaders = (response: ServerResponse, headers: Record<string, string>) => {
  for (const [name, value] of Object.entries(headers)) response.setHeader(name, value)
}

/**
 * Security headers on every answer of the preview server, also on its refusals: hence on the server
 * itself and not in its chain of handlers. The same policy stands in the built page, since a place
 * that hosts only files sends no headers. The dev server cannot live under the policy: it reloads
 * the page through inline scripts and a socket.
 */
const safety = (): Plugin => ({
  name: 'safety',
  configurePreviewServer({ httpServer, config }) {
    const dist = fileURLToPath(new URL(config.build.outDir, import.meta.url))
    httpServer.prependListener('request', (request, response: ServerResponse) => {
      const path = request.url?.split('?')[0] ?? '/'
      const cache = isHashedAsset(dist, path) ? 'public, max-age=31536000, immutable' : 'no-cache'
      const rules = path === '/sw.js' ? keepersPolicy : isCrowdWorker(path) ? crowdPolicy : policy
      setHeaders(response, { ...manners, 'Content-Security-Policy': rules, 'Cache-Control': cache })
    })
  },
  // For hosts that read their headers from a file, as Netlify and Cloudflare Pages do.
  generateBundle() {
    this.emitFile({ type: 'asset', fileName: '_headers', source: headersFile })
  },
  transformIndexHtml: (_html, { server }) =>
    server
      ? []
      : [
          {
            tag: 'meta',
            attrs: { 'http-equiv': 'Content-Security-Policy', content: policy },
            injectTo: 'head-prepend',
          },
        ],
})

export default defineConfig({
  // Relative addresses let the built page live in any folder of any host.
  base: './',
  // One page and no routes: an address that is not there is an error, not the page again.
  appType: 'mpa',
  plugins: [react(), safety(), oneLanguage(), offline(), plainExports()],
  build: {
    target: 'es2022',
    modulePreload: {
      polyfill: false,
      // Later parts are fetched before anybody asks for them, so that only their styles are announced: the page would
      // carry a list of all scripts. What the first words need is the exception, since the first picture waits for it.
      resolveDependencies: (_file, parts) =>
        parts.filter((part) => /\.css$|(^|\/)format-[\w-]+\.js$/.test(part)),
    },
    // An asset folded into the page as data: would be a script or style that the policy refuses.
    assetsInlineLimit: 0,
    // What opening the page loads is one file: cut in pieces where its later parts branch off it would pack worse.
    rolldownOptions: {
      output: { codeSplitting: { groups: [{ name: 'page', tags: ['$initial'] }] } },
      // No property here does anything when it is read, so that what nobody uses can be left out.
      treeshake: { propertyReadSideEffects: false },
    },
  },
  worker: workers,
  server: { headers: manners },
  preview: { cors: false },
})
