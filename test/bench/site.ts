/** Builds the bench page separately from the product and serves it on a free port. */
import type { AddressInfo } from 'node:net'
import { fileURLToPath } from 'node:url'
import { workers } from '../../scripts/vite/worker-options.ts'

export interface Site {
  readonly url: string
  close(): Promise<void>
}

/** Both this file and its bundle in .cache/bench lie two folders below the project. */
export const project = fileURLToPath(new URL('../../', import.meta.url))

/** Builds the bench page and serves it like the real page, from cacheable built files. */
export async function openSite(): Promise<Site> {
  const { build, preview } = await import('vite')
  const shared = {
    root: `${project}test/bench/page`,
    configFile: false as const,
    logLevel: 'warn' as const,
    build: { outDir: `${project}.cache/bench-page`, emptyOutDir: true, target: 'es2022' },
    worker: workers,
  }
  await build({ ...shared, base: './' })
  const server = await preview({
    ...shared,
    preview: {
      port: 0,
      host: '127.0.0.1',
      headers: { 'Cache-Control': 'public, max-age=31536000, immutable' },
    },
  })
  const { port } = server.httpServer.address() as AddressInfo
  return { url: `http://127.0.0.1:${port}/`, close: () => server.close() }
}
