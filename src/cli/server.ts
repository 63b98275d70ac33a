/** A static file server for the built page. */
import { once } from 'node:events'
// biome-ignore lint/style/noRestrictedImports: `serve` listens for the browser.
import { createServer, type Server } from 'node:http'
// biome-ignore lint/style/noRestrictedImports: `serve` listens for the browser.
import type { AddressInfo } from 'node:net'
import { networkInterfaces } from 'node:os'
import compression from '@polka/compression'
import sirv from 'sirv'
import { setSecurityHeaders } from './security-headers.ts'

export const MAX_PORT = 65535

export interface ServerOptions {
  readonly folder: string
  /** If it is taken, the next free port is used. 0 picks any free port. */
  readonly port: number
  readonly host: string
}

export interface PageServer {
  /** The local address first. */
  readonly urls: readonly string[]
  close(): Promise<void>
}

export async function startServer({ folder, port, host }: ServerOptions): Promise<PageServer> {
  const compress = compression()
  // `dev` looks files up on each request, so that a rebuilt page is served without a restart.
  const sendFile = sirv(folder, { dev: true, etag: true })
  const server = createServer((request, response) => {
    setSecurityHeaders(folder, request, response)
    // The page needs no ranges, and sirv throws on a reversed one.
    delete request.headers.range
    compress(request, response, () => sendFile(request, response))
  })
  // Node's default of 5 s can close a connection just as the browser reuses it, which loses a lazily loaded
  // chunk.
  server.keepAliveTimeout = 600_000
  await listen(server, port, host)
  return {
    urls: urlsOf(server.address() as AddressInfo),
    async close() {
      server.close().closeAllConnections()
      await once(server, 'close')
    },
  }
}

async function listen(server: Server, port: number, host: string): Promise<void> {
  try {
    await once(server.listen(port, host), 'listening')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE' || port === MAX_PORT) throw error
    await listen(server, port + 1, host)
  }
}

function urlsOf({ address, port }: AddressInfo): string[] {
  const urlOf = (host: string): string => `http://${host.includes(':') ? `[${host}]` : host}:${port}/`
  if (address !== '0.0.0.0' && address !== '::') return [urlOf(address)]
  const external = Object.values(networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
  return ['localhost', ...external.map((one) => one.address)].map(urlOf)
}
