/** What a page of another origin can learn of the work that is stored in the browser. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { readLink, writeLink } from '../../src/session/share/link.ts'
import { STARTER_SCRIPT } from '../../src/sim/script/templates.ts'
import { call, expect, openPage, test } from './fixture.ts'

const SECRET = 'my homework'
const REFUSAL = { error: expect.stringContaining('stored in the reader’s browser') }

// Another port is another origin on the same site, so the browser gives its frames the playground's usual storage.
const server = createServer((_, response) =>
  response.writeHead(200, { 'Content-Type': 'text/html' }).end('<link rel="icon" href="data:,"><p>Host</p>'),
)
const otherOrigin = () => `http://127.0.0.1:${server.address().port}/`
test.beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'))
test.afterAll(() => void server.close().closeAllConnections())
test.use({ sharesContext: false })

async function writeInLab(page) {
  await openPage(page, '/?at=lab')
  await page.locator('.cm-content').focus()
  await page.keyboard.insertText(`// ${SECRET}\n`)
  await page.getByRole('button', { name: 'Next round' }).click()
  await expect.poll(async () => textOf(await call(page, 'link'))).toContain(SECRET)
}

const textOf = (link) => JSON.stringify(readLink(link))

/** Makes the page the host of a new frame or window. */
const openAsHost = (page, src, kind) =>
  page.evaluate(
    ([address, how]) => {
      if (how === 'window') window.guest = open(address)
      else {
        const frame = Object.assign(document.createElement('iframe'), {
          src: address,
          width: 1300,
          height: 700,
        })
        window.guest = document.body.appendChild(frame).contentWindow
      }
    },
    [src, kind],
  )

/** Connects to the guest, and returns a function that makes a call and resolves to its whole response. */
async function connect(page) {
  const port = await page.evaluateHandle(
    () =>
      new Promise((resolve) => {
        const ping = setInterval(() => window.guest.postMessage('PING', '*'), 50)
        window.onmessage = ({ data, ports }) => {
          if (data !== 'PONG') return
          clearInterval(ping)
          resolve(ports[0])
        }
      }),
  )
  return (command, ...args) =>
    port.evaluate(
      (own, message) =>
        new Promise((resolve) => {
          own.onmessage = ({ data: { id, ...response } }) => id === message.id && resolve(response)
          own.postMessage(message)
        }),
      { id: command, command, args },
    )
}

/** Sends the frame to another page and back, once its address holds `text`. */
async function sendAwayAndBack(page, text) {
  await expect.poll(() => textOf(page.frames()[1].url())).toContain(text)
  await page.evaluate(() => {
    window.guest.location = '/away'
  })
  await expect(page.frameLocator('iframe').getByText('Host', { exact: true })).toBeVisible()
  await page.evaluate(() => history.back())
  await expect.poll(() => textOf(page.frames()[1].url())).toContain(text)
}

test('another origin gets no port as an opener, and no stored script from a frame until the user has used it', async ({
  page,
  baseURL,
}) => {
  await writeInLab(page)
  const [own] = await Promise.all([page.waitForEvent('popup'), openAsHost(page, '/?at=lab', 'window')])
  await expect(own.locator('.cm-content')).toContainText(SECRET)
  const sendToOwn = await connect(page)
  expect(textOf((await sendToOwn('link')).answer)).toContain(SECRET)
  await own.close()

  await page.goto(otherOrigin())
  const [lab] = await Promise.all([
    page.waitForEvent('popup'),
    openAsHost(page, `${baseURL}?at=lab`, 'window'),
  ])
  await lab.locator('.cm-content', { hasText: SECRET }).click()
  // This listener runs after the page's own, so its message would follow a PONG.
  await lab.evaluate(() => addEventListener('message', ({ source }) => source.postMessage('seen', '*')))
  const firstReply = await page.evaluate(
    () =>
      new Promise((resolve) => {
        window.onmessage = ({ data }) => resolve(data)
        window.guest.postMessage('PING', '*')
      }),
  )
  expect(firstReply).toBe('seen')
  await lab.close()

  await openAsHost(page, `${baseURL}?at=lab`, 'frame')
  const editor = page.frameLocator('iframe').locator('.cm-content')
  await expect(editor).toContainText(SECRET)
  const send = await connect(page)
  expect(await send('link')).toEqual(REFUSAL)
  expect(await send('step', 2)).not.toHaveProperty('error')
  expect(await send('act', { kind: 'kill', node: 1 })).toHaveProperty('answer.node', 1)
  expect(await send('edit', 0, null)).toEqual(REFUSAL)
  expect(await send('twin', { nodes: 6 })).toEqual(REFUSAL)
  expect(await send('state')).toHaveProperty('answer.nodes.1.truth', 'down')

  // A click on the host is no use of the frame.
  await page.getByText('Host').click()
  expect(await send('link')).toEqual(REFUSAL)
  await editor.click()
  expect(textOf((await send('link')).answer)).toContain(SECRET)
})

test('a host cannot get the stored script by sending its frame away and back', async ({ page, baseURL }) => {
  await writeInLab(page)
  await page.goto(otherOrigin())
  await openAsHost(page, `${baseURL}?at=lab`, 'frame')
  await sendAwayAndBack(page, SECRET)
  const send = await connect(page)
  expect(await send('link')).toEqual(REFUSAL)

  // What the host loads is its own.
  await send('load', { protocol: 'own', code: { text: `// by the host\n${STARTER_SCRIPT}`, declares: {} } })
  expect(textOf((await send('link')).answer)).toContain('by the host')
})

test('a host reads the script and the caption that it embedded, whatever is stored, also after Back', async ({
  page,
  baseURL,
}) => {
  await writeInLab(page)
  await page.goto(otherOrigin())
  const scenario = { protocol: 'own', code: { text: `// by the host\n${STARTER_SCRIPT}`, declares: {} } }
  const link = writeLink('run', JSON.stringify({ scenario, caption: 'Week 3' }))
  await openAsHost(page, `${baseURL}?embed=1${link}`, 'frame')
  await expect(page.frameLocator('iframe').getByText('Week 3').first()).toBeVisible()
  const send = await connect(page)
  expect(textOf((await send('link')).answer)).toMatch(/by the host.*Week 3/)

  await sendAwayAndBack(page, 'by the host')
  const sendAgain = await connect(page)
  expect(await sendAgain('link')).not.toHaveProperty('error')
  await sendAgain('load', { ...scenario, code: { ...scenario.code, text: `// loaded\n${STARTER_SCRIPT}` } })
  await sendAwayAndBack(page, 'loaded')
  expect(textOf((await (await connect(page))('link')).answer)).toContain('loaded')
})
