import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { PAGE_POLICY } from '../../src/cli/security-headers.ts'
import { type PageServer, startServer } from '../../src/cli/server.ts'

const base = mkdtempSync(join(tmpdir(), 'server-'))
const folder = join(base, 'page')
const SCRIPT = 'export {}\n'.repeat(500)
let server: PageServer
const get = (path: string, headers = {}) => fetch(`${server.urls[0]}${path}`, { headers })

beforeAll(async () => {
  mkdirSync(join(folder, 'assets'), { recursive: true })
  writeFileSync(join(folder, 'index.html'), '<title>page</title>')
  writeFileSync(join(folder, 'assets/page-1234.js'), SCRIPT)
  writeFileSync(join(base, 'outside.txt'), 'private')
  server = await startServer({ folder, port: 0, host: '127.0.0.1' })
})
afterAll(async () => {
  await server.close()
  rmSync(base, { recursive: true })
})

test.each([
  ['?embed=1', 200, 'no-cache'],
  ['assets/page-1234.js', 200, 'public, max-age=31536000, immutable'],
  ['assets/missing.js', 404, 'no-cache'],
  ['..%2foutside.txt', 404, 'no-cache'],
  ['%E0%A4%A', 404, 'no-cache'],
])('/%s responds with %i and the security headers', async (path, status, cache) => {
  const response = await get(path)
  expect(response.status).toBe(status)
  expect(Object.fromEntries(response.headers)).toMatchObject({
    'content-security-policy': PAGE_POLICY,
    'x-content-type-options': 'nosniff',
    'referrer-policy': 'no-referrer',
    'cache-control': cache,
  })
})

test('scripts are compressed, and sent whole even if the range is malformed', async () => {
  const response = await get('assets/page-1234.js')
  expect(response.headers.get('content-type')).toBe('text/javascript')
  expect(response.headers.get('content-encoding')).toBe('gzip')
  expect(await response.text()).toBe(SCRIPT)
  expect(await (await get('assets/page-1234.js', { range: 'bytes=20-10' })).text()).toBe(SCRIPT)
})

test('falls back to a higher port if the port is in use', async () => {
  const portOf = ({ urls }: PageServer) => Number(new URL(urls[0] ?? '').port)
  const second = await startServer({ folder, port: portOf(server), host: '127.0.0.1' })
  await second.close()
  expect(portOf(second)).toBeGreaterThan(portOf(server))
})
