/** The manual's recipe for nginx must give the headers that the command's own server sends. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { inProject } from '../../scripts/project.mjs'
import { setSecurityHeaders } from '../../src/cli/security-headers.ts'

const [, RECIPE = ''] = readFileSync(inProject('docs/hosting.md'), 'utf8').match(/```nginx(.*?)```/s) ?? []
const FILES = ['index.html', 'sw.js', 'assets/index-1.js', 'assets/crowd.worker-1.js']
const hasNginx = spawnSync('nginx', ['-v']).status === 0

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address()
  await once(server.close(), 'close')
  return port
}

async function startNginx(root: string, locations: string): Promise<string> {
  const address = `127.0.0.1:${await freePort()}`
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path temp;`)
  writeFileSync(
    join(root, 'nginx.conf'),
    `daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
    http { access_log off; ${paths.join(' ')} server { listen ${address}; root .; ${locations} } }`,
  )
  const nginx = spawn('nginx', ['-p', root, '-c', 'nginx.conf'], { stdio: 'inherit' })
  const exited = once(nginx, 'exit')
  onTestFinished(async () => {
    nginx.kill()
    await exited
  })
  await vi.waitFor(() => fetch(`http://${address}/nginx.pid`), { timeout: 20_000 })
  return `http://${address}`
}

test('every location names the folder', () => {
  expect(RECIPE.match(/^location .*/gm)).toEqual(Array(4).fill(expect.stringContaining(' /gossip/')))
})

test.runIf(hasNginx).each(['/', '/gossip/', '/assets/course/'])(
  'nginx sends the headers in %s',
  async (folder) => {
    const root = mkdtempSync(join(tmpdir(), 'gossip-'))
    onTestFinished(() => rmSync(root, { recursive: true }))
    mkdirSync(join(root, folder, 'assets'), { recursive: true })
    for (const file of FILES) writeFileSync(join(root, folder, file), file)
    const origin = await startNginx(root, RECIPE.replaceAll('/gossip/', folder))
    for (const file of FILES) {
      const expected = new Map()
      setSecurityHeaders(join(root, folder), { url: `/${file}` }, { setHeader: expected.set.bind(expected) })
      const response = await fetch(origin + folder + file)
      expect(await response.text()).toBe(file)
      for (const name of ['Content-Security-Policy', 'Cache-Control', 'X-Content-Type-Options'])
        expect(response.headers.get(name), file).toBe(expected.get(name))
    }
  },
)
