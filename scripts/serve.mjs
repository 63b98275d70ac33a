// The built page on a port of this machine.
import { root } from './project.mjs'

/**
 * Has a server keep its connections for long: a browser may use one again in the very moment in which it would be given up,
 * and then a part of the page is missing.
 * @param {object} server
 */
export const keepConnections = (server) => Object.assign(server, { keepAliveTimeout: 600_000 })

/**
 * Serves dist, or another folder, on the port, or on the next free one, and returns its addresses, the nearest first, and
 * how to stop. Vite is imported late, since it may have been installed only a moment ago.
 * @param {{ port: number, host?: string, folder?: string }} where
 */
export const serve = async ({ port, host = '127.0.0.1', folder = 'dist' }) => {
  const { preview } = await import('vite')
  const server = await preview({
    root,
    logLevel: 'warn',
    build: { outDir: folder },
    preview: { port, host, strictPort: false },
  })
  keepConnections(server.httpServer)
  const { local = [], network = [] } = server.resolvedUrls ?? {}
  return { urls: [...local, ...network], close: () => server.close() }
}
