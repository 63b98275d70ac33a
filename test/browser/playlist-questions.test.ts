/** Students get a playlist's question as the editor showed it, or not at all. */
import { expect, openPage, type Page, test } from './fixture.ts'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

async function addQuestion(page: Page, place: number, kind: string): Promise<void> {
  await button(page, 'Add this moment').click()
  await page.getByRole('button', { name: `Edit stop ${place}` }).click()
  await page.getByLabel('Question (optional)').fill('How many?')
  await page.getByLabel('Type of answer').selectOption(kind)
}

test('a right number with decimals reaches the student, and is marked', async ({ page }) => {
  await openPage(page, '/?at=playlist')
  await addQuestion(page, 1, 'number')
  await page.getByLabel('The right number').fill('1.5')
  await button(page, 'Share playlist').click()
  const link = await page.getByRole('textbox', { name: 'Link', exact: true }).inputValue()
  for (const [guess, mark] of [
    ['1.51', 'You said 1.51. It is too high.'],
    ['1.5', 'You said 1.5. Correct'],
  ]) {
    await page.evaluate(() => localStorage.clear())
    await page.goto('about:blank')
    await page.goto(link)
    await page.getByRole('spinbutton', { name: 'Your prediction' }).fill(guess)
    await page.reload()
    await expect(page.getByRole('spinbutton', { name: 'Your prediction' })).toHaveValue(guess)
    await page.locator('.lesson-foot .prime').click()
    await expect(page.getByText('The answer is 1.5.')).toBeVisible()
    await expect(page.getByText(mark)).toBeVisible()
  }
})

test('the editor asks what 1.775 means, and takes the largest number that a file may have', async ({
  page,
}) => {
  await openPage(page, '/?at=playlist')
  await addQuestion(page, 1, 'number')
  const field = page.getByLabel('The right number')
  await field.fill('1.775')
  await expect(button(page, '1775')).toBeVisible()
  await button(page, '1.775').click()
  await page.reload()
  await page.getByRole('button', { name: 'Edit stop 1' }).click()
  await expect(field).toHaveValue('1.775')
  await expect(field).toHaveAttribute('aria-valuenow', '1.775')
  await field.fill('1,000,000')
  await button(page, 'Share playlist').click()
  const link = await page.getByRole('textbox', { name: 'Link', exact: true }).inputValue()
  await page.goto('about:blank')
  await page.goto(link)
  await expect(page.getByRole('slider', { name: 'Your prediction' })).toHaveAttribute('max', '1000000')
})

test('an unfinished stop is named and opened, and nothing is presented or shared', async ({ page }) => {
  const expectRefusal = async (name: string, place: number) => {
    await button(page, name).click()
    await expect(page.locator('.playlist').getByRole('alert')).toContainText(`Finish stop ${place} `)
    await expect(page.getByRole('button', { name: `Edit stop ${place}` })).toHaveAttribute(
      'aria-expanded',
      'true',
    )
    await expect(page.locator('.playlist').getByRole('alert')).toBeInViewport()
    await expect(page.getByRole('dialog')).toHaveCount(0)
  }
  await page.setViewportSize({ width: 390, height: 664 })
  await openPage(page, '/?at=playlist')
  await addQuestion(page, 1, 'number')
  // The digits on the way to an invalid text must not become the answer.
  await page.getByLabel('The right number').pressSequentially('15x')
  await addQuestion(page, 2, 'choice')
  await page.getByLabel('Answer 1', { exact: true }).fill('One')
  await expectRefusal('Share playlist', 1)
  await page.getByLabel('The right number').fill('15')
  await expect(page.locator('.playlist').getByRole('alert')).toHaveCount(0)
  await expectRefusal('Present', 2)
  await page.getByLabel('Answer 2', { exact: true }).fill('Two')
  await page.getByLabel('To round').fill('last')
  await expectRefusal('Present', 2)
  await page.getByLabel('To round').fill('9')
  await button(page, 'Present').click()
  await expect(page.locator('.lesson h2')).toHaveText('How many?')
})
