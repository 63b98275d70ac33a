import type { Page } from '@playwright/test'
import { switchToChinese } from './controls.ts'
import { call, expect, openPage, test } from './fixture.ts'

test.use({ maxShards: null })

/** Returns a command's error message, or an empty string if it succeeds. */
const rejection = (page: Page, command: string, ...args: unknown[]): Promise<string> =>
  page.evaluate(
    ([name, given]) => {
      const api = window.playground as unknown as Record<string, (...all: unknown[]) => Promise<unknown>>
      const done = api[name as string]?.(...(given as unknown[])) ?? Promise.resolve()
      return done.then(
        () => '',
        (error: Error) => error.message,
      )
    },
    [command, args] as const,
  )

const scenarios = [
  { what: 'what is no scenario', given: 'twelve nodes', says: 'This is not a scenario.' },
  {
    what: 'a billion nodes',
    given: { nodes: 1e9 },
    says: 'The number of nodes must be between 1 and 10,000',
  },
  { what: 'a fanout of −1', given: { params: { fanout: -1 } }, says: 'Fanout must be between 1 and 64' },
  { what: 'a parameter of the prototype', given: '__proto__', says: 'no parameter called “__proto__”' },
  { what: 'a version to come', given: { version: 2 }, says: 'has version “2”' },
  { what: 'an unknown protocol', given: { protocol: 'telepathy' }, says: 'no protocol called “telepathy”' },
  { what: 'a key that no scenario has', given: { colour: 'red' }, says: 'no field called “colour”' },
  { what: 'half a node', given: { nodes: 2.5 }, says: 'must be a whole number' },
  { what: 'a seed in words', given: { seed: 'seven' }, says: 'Random seed must be a number' },
  {
    what: 'times in the wrong order',
    given: { params: { tFailMs: 5000, tCleanupMs: 1000 } },
    says: 'set it equal to T_fail',
  },
  {
    what: 'an action nobody knows',
    given: { actions: [{ at: 1, kind: 'tickle', node: 1 }] },
    says: 'no action called “tickle”',
  },
]

test('an invalid scenario is rejected, and the running cluster continues', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 5)
  await expect.poll(() => page.workers().length).toBe(13)
  let started = 0
  page.on('worker', () => started++)
  for (const [i, { what, given, says }] of scenarios.entries())
    await test.step(what, async () => {
      const before = await call(page, 'digest')
      const message = await page.evaluate(
        (text) =>
          window.playground.load(JSON.parse(text)).then(
            () => '',
            (error: Error) => error.message,
          ),
        // Only JSON can create an own property with this name.
        given === '__proto__' ? '{"params":{"__proto__":1}}' : JSON.stringify(given),
      )
      expect(message).toContain(says)
      await expect(page.getByRole('alert')).toContainText(says)
      expect(started).toBe(0)
      expect(page.workers()).toHaveLength(13)
      expect(await call(page, 'digest')).toBe(before)
      await call(page, 'step', 1)
      expect((await call(page, 'state')).round).toBe(6 + i)
      await page.getByRole('button', { name: 'Dismiss' }).click()
      await expect(page.getByRole('alert')).toHaveCount(0)
    })
})

test("the API rejects invalid input in the page's language", async ({ page }) => {
  await openPage(page)
  const before = await call(page, 'digest')
  expect(await rejection(page, 'step', 1.5)).toContain('The number of rounds must be a whole number')
  expect(await rejection(page, 'step', 'two')).toContain('must be a number')
  expect(await rejection(page, 'seek', -1)).toContain('The tick must be between 0')
  expect(await rejection(page, 'seek')).toContain('The tick must be a number')
  expect(await rejection(page, 'select', 12)).toContain('The node must be between 0 and 11')
  expect(await rejection(page, 'follow', 3, 'soon')).toContain('The timestamp must be a number')
  expect(await rejection(page, 'follow', 99, 250)).toContain('The node must be between 0 and 11')
  expect(await rejection(page, 'act', { kind: 'kill' })).toContain('is incomplete')
  expect(await rejection(page, 'act', { kind: 'kill', node: 12 })).toContain('must be between 0 and 11')
  expect(await rejection(page, 'act', null)).toContain('no action')
  expect(await call(page, 'digest')).toBe(before)
  expect((await call(page, 'state')).tick).toBe(0)
  await switchToChinese(page)
  // Messages load on demand, and the page keeps the previous language until they arrive.
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN')
  expect(await rejection(page, 'step', 1.5)).toContain('必须是整数')
})

for (const { what, fragment, message } of [
  {
    what: 'a link that was cut off',
    fragment: '#run=eyJzY2VuYXJpbyI6ey',
    message: 'This link was cut short',
  },
  { what: 'a link that is no run', fragment: '#run=hello', message: 'cannot be read' },
])
  test(`${what} is reported, and the page still opens`, async ({ page }) => {
    await openPage(page, `/${fragment}`)
    await expect(page.getByRole('alert')).toContainText(message)
    await expect(page.locator('.graph-node')).toHaveCount(12)
  })

test('a file without a run is reported as such', async ({ page }) => {
  await openPage(page)
  await page.getByRole('button', { name: 'Share' }).click()
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'notes.json', mimeType: 'application/json', buffer: Buffer.from('{not json') })
  await expect(page.getByRole('alert')).toContainText('Line 1, column 2: “not” is not valid JSON.')
})
