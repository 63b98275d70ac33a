/** Opens and uses the script editor, in any language. */
import type { Frame, Locator, Page } from '@playwright/test'
import { showView } from './controls.ts'
import { expect } from './fixture.ts'

const EDIT_BUTTON = '.code-bar > .quiet:not(.round)'

/** Opens the code view and its editor. Returns the editor's text box. */
export async function openEditor(page: Page | Frame): Promise<Locator> {
  await showView(page, 'code')
  await page.locator(EDIT_BUTTON).first().click()
  const editor = page.locator('.edit-pane .cm-content')
  await expect(editor).toBeFocused()
  return editor
}

/** Checks that the editor loads with its styles, and keeps a draft when it is closed and opened again. */
export async function expectWorkingEditor(page: Page | Frame): Promise<void> {
  const editor = await openEditor(page)
  await expect(page.locator('.cm-scroller')).toHaveCSS('display', 'flex')
  await editor.press('ControlOrMeta+a')
  await editor.pressSequentially('my draft')
  await page.locator('.code-editor-bar > .round').click()
  await expect(editor).toHaveCount(0)
  await page.locator(EDIT_BUTTON).first().click()
  await expect(editor).toHaveText('my draft')
}

/** Checks the end of the Code view's script, and returns to its start. The editor draws only the lines near the screen. */
export async function expectInListing(page: Page, code: string): Promise<void> {
  const listing = page.locator('.code .cm-content')
  await expect(async () => {
    await listing.press('ControlOrMeta+End')
    await expect(listing).toContainText(code, { timeout: 2000 })
  }).toPass()
  await listing.press('ControlOrMeta+Home')
}
