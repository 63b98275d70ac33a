// Starts the page's server from a script or a test.
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { bundle } from '../build/bundle.mjs'
import { root } from '../project.mjs'

/**
 * Keeps idle connections open, so that none closes just as a browser reuses it.
 * @param {object} server
 */
export const keepConnections = (server) => Object.assign(server, { keepAliveTimeout: 600_000 })

/**
 * Serves dist, or another folder, as `gossip-playground serve` does.
 * @param {{ port: number, host?: string, folder?: string }} options
 * @returns {Promise<import('../../src/cli/server.ts').PageServer>}
 */
export const serve = async ({ port, host = '127.0.0.1', folder = 'dist' }) => {
  const { startServer } = await import(pathToFileURL(await bundle('server', 'src/cli/server.ts')).href)
  return startServer({ folder: resolve(root, folder), port, host })
}
