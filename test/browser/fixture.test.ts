import { once } from 'node:events'
import { createServer } from 'node:http'
import { expect, test } from './fixture.ts'

/** Serves an empty page and leaves every other request pending. */
const server = createServer((request, response) => {
  if (request.url === '/')
    response.setHeader('Content-Type', 'text/html').end('<link rel="icon" href="data:,">')
  else server.emit('waiting')
})

test.afterAll(() => void server.close().closeAllConnections())

test("a test with routed requests finishes even if one of its page's workers is unresponsive", async ({
  page,
}) => {
  test.setTimeout(20_000)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const address = server.address()
  await page.route('**/routed', (route) => route.abort())
  await page.goto(`http://127.0.0.1:${typeof address === 'object' && address?.port}/`)
  const waits = once(server, 'waiting')
  // The debugger can interrupt a loop, but not a blocking request.
  await page.evaluate(() => {
    const script = `const asked = new XMLHttpRequest(); asked.open('GET', origin + '/never', false); asked.send()`
    new Worker(URL.createObjectURL(new Blob([script])))
  })
  await waits
  expect(page.workers()).toHaveLength(1)
})
