import { fileURLToPath, pathToFileURL } from 'node:url'
import { expect, type Page, unwatched as test } from './fixture.ts'

const built = pathToFileURL(fileURLToPath(new URL('../../dist/index.html', import.meta.url))).href

/** Removes a browser feature before the page's first script runs. */
const without = (name: string) => (page: Page) =>
  page.addInitScript((lost) => Reflect.deleteProperty(window, lost), name)

/** What prevents startup, with a keyword of its error message in English and in Chinese. */
const obstacles = [
  {
    what: 'its script is blocked',
    open: async (page: Page) => {
      await page.route('**/assets/index-*.js', (route) => route.abort())
      await page.goto('/')
    },
    says: [/could not be loaded/, /没能加载/],
  },
  {
    what: 'there are no workers',
    open: async (page: Page) => {
      await without('Worker')(page)
      await page.goto('/')
    },
    says: [/does not let the page start workers/, /不允许页面启动 Worker/],
  },
  {
    what: 'the page forbids itself workers',
    open: async (page: Page) => {
      await page.addInitScript(() => {
        window.Worker = class {
          constructor() {
            throw new DOMException('no workers here', 'SecurityError')
          }
        } as unknown as typeof Worker
      })
      await page.goto('/')
    },
    says: [/does not let the page start workers/, /不允许页面启动 Worker/],
  },
  {
    what: 'the browser is old',
    open: async (page: Page) => {
      await page.addInitScript(() => Reflect.deleteProperty(Array.prototype, 'with'))
      await page.goto('/')
    },
    says: [/too old/, /版本过旧/],
  },
  {
    what: 'it is opened as a file',
    open: async (page: Page) => void (await page.goto(built)),
    says: [/double click/, /双击/],
  },
  {
    what: 'a sandbox keeps it from its scripts',
    open: async (page: Page, base = '') => {
      await page.setContent(`<iframe sandbox="allow-scripts" src="${base}"></iframe>`)
    },
    says: [/page around this one/, /沙盒/],
  },
  {
    what: 'a sandbox lets it have its scripts, and no workers',
    open: async (page: Page, base = '') => {
      // Like hosts that allow any origin to use their files.
      await page.route('**/*', async (route) => {
        const answer = await route.fetch()
        const headers = { ...answer.headers(), 'access-control-allow-origin': '*' }
        await route.fulfill({ response: answer, headers })
      })
      await page.setContent(`<iframe sandbox="allow-scripts" src="${base}"></iframe>`)
    },
    says: [/page around this one/, /沙盒/],
  },
]

const shownMessages = (frame) => frame.locator('#start p').filter({ visible: true })

for (const [index, locale] of ['en-GB', 'zh-CN'].entries())
  test.describe(`in ${locale}`, () => {
    test.use({ locale })

    for (const { what, open, says } of obstacles)
      test(`when ${what}, one message explains the problem and the remedy`, async ({ page, baseURL }) => {
        await open(page, baseURL)
        await expect(shownMessages(page.frames().at(-1))).toHaveText([says[index]])
      })
  })

test('the address chooses the language of the message and its button', async ({ page }) => {
  await page.route('**/assets/index-*.js', (route) => route.abort())
  await page.goto('/?locale=zh')
  await expect(shownMessages(page)).toHaveText([/没能加载/])
  await expect(page.getByRole('button')).toHaveAccessibleName('重试')
})

test('without scripts the page says that it needs them', async ({ browser, baseURL }) => {
  const context = await browser.newContext({ javaScriptEnabled: false, baseURL })
  const page = await context.newPage()
  await page.goto('/')
  await expect(shownMessages(page)).toHaveText([/Allow JavaScript/])
  await context.close()
})

test('a copy of the HTML alone, as Pandoc makes it, shows one message', async ({ page, request }) => {
  const html = await (await request.get('/')).body()
  await page.setContent(`<iframe src="data:text/html;base64,${html.toString('base64')}"></iframe>`)
  await expect(shownMessages(page.frameLocator('iframe'))).toHaveText([/data-external="1"/])
})

test('a page that starts shows no startup error', async ({ page }) => {
  await page.goto('/')
  await expect(page.locator('.position b')).toBeVisible()
  await expect(page.locator('#start')).toHaveCount(0)
})

test('a page opened in the background draws no frames, but its cluster still runs', async ({ page }) => {
  await page.addInitScript(() => {
    window.requestAnimationFrame = () => 0
  })
  await page.goto('/')
  await page.locator('.position b').waitFor()
  await page.evaluate(() => window.playground.step(2))
  expect(await page.evaluate(async () => (await window.playground.state()).round)).toBe(6)
})
