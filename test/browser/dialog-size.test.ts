import { expect, openPage, test } from './fixture.ts'

const DIALOGS = [
  ['Learn', 'Learn'],
  ['Measure', 'Measure'],
  ['Scale', 'Large cluster'],
] as const

test('a dialog has the same size before and after its content has loaded', async ({ page }) => {
  let letThrough = (): void => {}
  const gate = new Promise<void>((resolve) => {
    letThrough = resolve
  })
  await page.route(/\/(lesson-list|experiment-panel|crowd-panel)-[^/]*\.js$/, async (route) => {
    await gate
    await route.continue()
  })
  await openPage(page)
  const sizes = async (isThere: boolean): Promise<unknown[]> => {
    const boxes: unknown[] = []
    for (const [button, name] of DIALOGS) {
      await page.getByRole('button', { name: button, exact: true }).click()
      const dialog = page.getByRole('dialog', { name })
      await expect(dialog.getByText('Loading …')).toBeVisible({ visible: !isThere })
      boxes.push(await dialog.boundingBox())
      await dialog.getByRole('button', { name: 'Close' }).click()
    }
    return boxes
  }
  const before = await sizes(false)
  letThrough()
  expect(await sizes(true)).toEqual(before)
})
