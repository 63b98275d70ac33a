import { readFileSync } from 'node:fs'
import type { ServerResponse } from 'node:http'
import { fileURLToPath } from 'node:url'
import { type Plugin, preview } from 'vite'
import { keepConnections } from '../../../scripts/testing/serve-page.mjs'
import { securityHeaders } from '../../../scripts/vite/security-headers.ts'

const root = fileURLToPath(new URL('../../..', import.meta.url))

/** A script that records all of the page's errors, from its first script on. */
const WATCH = `
  window.errors = []
  const note = (text) => errors.push(String(text))
  addEventListener('securitypolicyviolation', (event) => note(event.violatedDirective + ' ' + event.blockedURI))
  // A resize during a resize callback is delivered in the next frame. It is reported as an error, but is
  // harmless.
  addEventListener('error', (event) => /^ResizeObserver loop/.test(event.message) || note(event.message ?? 'not loaded: ' + (event.target.src ?? event.target.href)), true)
  addEventListener('unhandledrejection', (event) => note(event.reason))
  for (const kind of ['error', 'warn']) console[kind] = (...all) => note(all.join(' '))
`

declare global {
  interface Window {
    readonly errors: readonly string[]
  }
}

const watched = (isDropped: (path: string) => boolean): Plugin => ({
  name: 'watched',
  configurePreviewServer({ middlewares }) {
    const answer = (response: ServerResponse, type: string, text: string) => {
      response.setHeader('Content-Type', `${type}; charset=utf-8`)
      response.end(text)
    }
    middlewares.use((request, response, next) => {
      // Compressing every file again for each visit only costs time here.
      delete request.headers['accept-encoding']
      const path = request.url?.split('?')[0]
      if (isDropped(path ?? '')) request.socket.destroy()
      else if (path === '/watch.js') answer(response, 'text/javascript', WATCH)
      else if (path === '/') {
        const page = readFileSync(`${root}/dist/index.html`, 'utf8')
        answer(response, 'text/html', page.replace('<title>', '<script src="/watch.js"></script><title>'))
      } else next()
    })
  },
})

/** Serves the built page with error recording on a free port. A dropped path loses its connection. */
export async function serveWatched(
  isDropped = (_path: string) => false,
): Promise<{ readonly url: string; close(): Promise<void> }> {
  const where = { port: 0, host: '127.0.0.1' }
  const server = await preview({
    root,
    // Vite would bundle its configuration again for every server.
    configFile: false,
    appType: 'mpa',
    logLevel: 'warn',
    preview: where,
    plugins: [securityHeaders(), watched(isDropped)],
  })
  keepConnections(server.httpServer)
  return { url: server.resolvedUrls?.local[0] ?? '', close: () => server.close() }
}
