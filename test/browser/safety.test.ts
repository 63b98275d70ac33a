import { readFileSync } from 'node:fs'
import { inProject } from '../../scripts/project.mjs'
import { expect, isConsoleProblem, unwatched as test } from './fixture.ts'

// Query the server directly: this checks the headers, not how a browser interprets them.
const ask = (path: string, init?: RequestInit) => fetch(new URL(path, test.info().project.use.baseURL), init)

const asked = [
  { what: 'the page', path: '/', status: 200 },
  { what: 'a picture', path: '/favicon.svg', status: 200 },
  { what: 'a file that is not there', path: '/assets/nothing.js', status: 404 },
  { what: 'a path that is not there', path: '/no/such/page', status: 404 },
]

for (const { what, path, status } of asked)
  test(`the response for ${what} carries the policy`, async () => {
    const answer = await ask(path)
    expect(answer.status).toBe(status)
    expect(answer.headers.get('Content-Security-Policy')).toContain("default-src 'none'; script-src 'self'; ")
    expect(answer.headers.get('Content-Security-Policy')).toContain("require-trusted-types-for 'script'")
    expect(answer.headers.get('X-Content-Type-Options')).toBe('nosniff')
    expect(answer.headers.get('Referrer-Policy')).toBe('no-referrer')
    expect(answer.headers.get('Access-Control-Allow-Origin')).toBeNull()
    expect(answer.headers.get('Cache-Control')).toBe('no-cache')
  })

test('only files with a hash in their name are cached indefinitely', async () => {
  const page = await (await ask('/')).text()
  const [, script = ''] = page.match(/<script[^>]* src="\.(\/assets\/[^"]+)"/) ?? []
  expect(script).toMatch(/-[\w-]{8}\.js$/)
  expect((await ask(script)).headers.get('Cache-Control')).toBe('public, max-age=31536000, immutable')
})

test('the page declares the policy before anything that it loads', async () => {
  const answer = await ask('/')
  const page = await answer.text()
  const meta = page.match(/<meta http-equiv="Content-Security-Policy" content="([^"]*)"/)
  expect(meta?.[1]?.replaceAll('&#39;', "'")).toBe(answer.headers.get('Content-Security-Policy'))
  expect(meta?.index).toBeLessThan(page.search(/<(link|script)/))
})

test('the page opens without errors or third-party requests @smoke', async ({ page, baseURL }) => {
  const errors: string[] = []
  const requests: string[] = []
  page.on('console', (message) => isConsoleProblem(message) && errors.push(message.text()))
  page.on('pageerror', (error) => errors.push(String(error)))
  page.on('request', (request) => requests.push(request.url()))
  await page.goto('/')
  await expect(page.locator('#root > *').first()).toBeVisible()
  expect(errors).toEqual([])
  expect(requests.filter((url) => !/^(data|blob):/.test(url) && !url.startsWith(String(baseURL)))).toEqual([])
})

test('the browser blocks eval and outgoing requests', async ({ page }) => {
  await page.goto('/')
  const refused = await page.evaluate(async () => {
    const throws = (act: () => unknown) => {
      try {
        act()
        return false
      } catch {
        return true
      }
    }
    return {
      html: throws(() => {
        document.body.innerHTML = '<b>text</b>'
      }),
      policy: throws(() => Reflect.get(window, 'trustedTypes').createPolicy('another', {})),
      call: await fetch(location.href).then(
        () => false,
        () => true,
      ),
    }
  })
  expect(refused).toEqual({ html: true, policy: true, call: true })
})

test('a worker can neither reach the network nor evaluate code', async ({ page }) => {
  // The worker reports its findings to the page, in place of the cluster's first message.
  const look = `
    const makers = [() => 0, async () => 0, function* () {}, async function* () {}].map((one) => one.constructor)
    const found = [self.fetch, self.eval, self.Function, self.WebSocket, self.XMLHttpRequest, ...makers]
    postMessage({ type: 'event', event: { nodes: [0], tick: 0, message: 'found ' + found.filter(Boolean).length } })`
  await page.route('**/assets/coordinator.worker-*.js', async (route) => {
    const answer = await route.fetch()
    await route.fulfill({ response: answer, body: `${await answer.text()};{${look}}` })
  })
  await page.goto('/')
  await expect(page.getByRole('alert')).toContainText('found 0')
})

test('the headers for other hosts and those in the document match the ones served here', async () => {
  const sent = (await ask('/')).headers.get('Content-Security-Policy') ?? ''
  const keepers = (await ask('/sw.js')).headers.get('Content-Security-Policy') ?? ''
  const crowds = (await ask('/assets/crowd.worker-any.js')).headers.get('Content-Security-Policy') ?? ''
  expect(crowds).toContain("script-src 'self' 'wasm-unsafe-eval';")
  expect(sent).not.toContain('wasm')
  for (const file of ['dist/_headers', 'docs/hosting.md']) {
    const text = readFileSync(inProject(file), 'utf8')
    expect(text).toContain(crowds)
    expect(text).toContain(sent)
    expect(text).toContain(keepers)
  }
})
