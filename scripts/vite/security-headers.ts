/** Puts the Content Security Policy into the built page, and the security headers on Vite's own servers. */
import { resolve } from 'node:path'
import type { Plugin } from 'vite'
import {
  BASE_HEADERS,
  HEADERS_FILE,
  PAGE_POLICY,
  setSecurityHeaders,
} from '../../src/cli/security-headers.ts'

export const securityHeaders = (): Plugin => ({
  name: 'security-headers',
  // The dev server gets no policy, because hot reloading needs inline scripts and a socket.
  config: () => ({ server: { headers: BASE_HEADERS }, preview: { cors: false } }),
  configurePreviewServer({ httpServer, config }) {
    const folder = resolve(config.root, config.build.outDir)
    // A listener, unlike a middleware, also covers the requests that Vite rejects.
    httpServer.prependListener('request', (request, response) =>
      setSecurityHeaders(folder, request, response),
    )
  },
  generateBundle() {
    this.emitFile({ type: 'asset', fileName: '_headers', source: HEADERS_FILE })
  },
  // For hosts that cannot send headers, such as GitHub Pages.
  transformIndexHtml(_html, { server }) {
    const attrs = { 'http-equiv': 'Content-Security-Policy', content: PAGE_POLICY }
    return server ? [] : [{ tag: 'meta', attrs, injectTo: 'head-prepend' }]
  },
})
