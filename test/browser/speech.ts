import type { Page } from './fixture.ts'

/** Records what a screen reader would say: the text of each live region that changes. */
export async function listen(page: Page): Promise<() => Promise<string[]>> {
  const heard = await page.evaluateHandle(() => {
    const texts: string[] = []
    new MutationObserver((records) => {
      const regions = records.map(({ target }) =>
        (target instanceof Element ? target : target.parentElement)?.closest(
          '[aria-live], [role=status], output',
        ),
      )
      for (const region of new Set(regions))
        if (region && region.ariaLive !== 'off') texts.push(region.textContent.trim())
    }).observe(document.body, { subtree: true, childList: true, characterData: true })
    return texts
  })
  return () => heard.jsonValue()
}

export const region = (page: Page) => page.locator('[aria-live=polite].unseen')
