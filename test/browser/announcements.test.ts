import { skipToAnswer } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'
import { waitForFrames } from './frames.ts'
import { listen, region } from './speech.ts'

const caption = async (page: Page) => (await page.locator('.stage-caption').textContent()) ?? ''

/** Opens a settled cluster, and waits until what there is to say about it has been said. */
async function openSettled(page: Page): Promise<void> {
  await openPage(page)
  await expect(region(page)).toBeAttached()
  await call(page, 'step', 20)
  await expect(region(page)).not.toBeEmpty()
}

/** The reasons for a belief come last, and mention earlier events again. */
const withoutReasons = (text) => text?.split('Why')[0] ?? ''

test('a step is announced once, at its end, with its caption', async ({ page }) => {
  await openSettled(page)
  const heard = await listen(page)
  await page.locator('.next-round').click()
  await expect.poll(async () => (await heard()).join()).toContain('round 21')
  await waitForFrames(page, 30)
  expect(await heard()).toEqual([`round 21, 5.25 s. ${await caption(page)}`.replace(' s.', '\u00a0s.')])

  await page.locator('.next-message').click()
  await expect.poll(heard).toHaveLength(2)
  await waitForFrames(page, 30)
  expect((await heard()).slice(1)).toEqual([expect.stringContaining(await caption(page))])
})

test('a kill is announced again after stepping back and over it, but not after a rerun', async ({ page }) => {
  await openSettled(page)
  await call(page, 'act', { kind: 'kill', node: 3 })
  await call(page, 'step', 1)
  await expect.poll(async () => withoutReasons(await region(page).textContent())).toContain('n3 was killed')
  const heard = await listen(page)
  await call(page, 'seek', 190)
  await expect.poll(async () => (await heard()).join()).toContain('round 19')
  await call(page, 'step', 5)
  await expect.poll(async () => withoutReasons((await heard()).at(-1))).toContain('n3 was killed')

  const heardSinceRerun = await listen(page)
  await page.getByRole('slider', { name: 'Timeout', exact: true }).press('Home')
  await expect(page.locator('.small-figure .wrong')).toBeVisible()
  await waitForFrames(page, 30)
  expect((await heardSinceRerun()).join()).not.toMatch(/false positive|killed/i)
  await call(page, 'step', 1)
  await expect(region(page)).toContainText('round 25')
  expect(withoutReasons(await region(page).textContent())).not.toContain('n3 was killed')
})

test('the same announcement twice changes the live region twice', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-write'])
  await openPage(page)
  await page.getByRole('button', { name: 'Share' }).click()
  const copy = page.locator('.share-link button').first()
  await copy.click()
  await expect(page.locator('.share-link [role=status]').first()).not.toBeEmpty()
  const heard = await listen(page)
  await copy.click()
  await expect.poll(heard).toEqual([await copy.textContent()])
})

test('Why? moves the focus to the explanation, so that it is read', async ({ page }) => {
  await page.goto('/?lesson=rumour')
  await page.getByRole('button', { name: 'Run without a prediction' }).click()
  await skipToAnswer(page)
  await page.getByRole('button', { name: 'Why?' }).press('Enter')
  await expect(page.locator('.lesson-why')).toBeFocused()
})
