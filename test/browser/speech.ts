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
        if (region && region.ariaLive !== 'off' && !region.closest('[aria-hidden=true]'))
          texts.push(region.textContent.trim())
    }).observe(document.body, { subtree: true, childList: true, characterData: true })
    return texts
  })
  return () => heard.jsonValue()
}

/**
 * Returns a function that lists the text in the browser's accessibility tree, other than announcements. Playwright's own
 * roles would not do, because it derives them from the page's elements and misses closed shadow roots.
 */
export async function exposeText(page: Page): Promise<() => Promise<string[]>> {
  const client = await page.context().newCDPSession(page)
  return async () => {
    const { nodes } = await client.send('Accessibility.getFullAXTree')
    const byId = new Map(nodes.map((node) => [node.nodeId, node]))
    const textsOf = (id: string): string[] => {
      const { ignored, role, name, value, properties = [], childIds = [] } = byId.get(id) ?? {}
      const property = (wanted: string) => properties.find((one) => one.name === wanted)?.value.value
      if (role?.value === 'InlineTextBox' || property('live') === 'polite') return []
      const own = ignored ? '' : [name?.value, value?.value, property('valuetext')].join(' ').trim()
      return [...(own ? [own] : []), ...childIds.flatMap(textsOf)]
    }
    return textsOf(nodes[0]?.nodeId ?? '')
  }
}

/**
 * Returns a function that counts the changes in the browser's accessibility tree since its last call, as a screen reader
 * gets them: one for each new name, and one for each subtree that was added or removed.
 */
export async function watchChanges(page: Page): Promise<() => Promise<number>> {
  const client = await page.context().newCDPSession(page)
  const read = async () => {
    const { nodes } = await client.send('Accessibility.getFullAXTree')
    const byId = new Map(nodes.map((node) => [node.nodeId, node]))
    const exposed = new Map<string, { parent: string; name: unknown }>()
    const visit = (id: string, parent: string): void => {
      const { ignored = true, role, name, childIds = [] } = byId.get(id) ?? {}
      if (role?.value === 'InlineTextBox') return
      if (!ignored) exposed.set(id, { parent, name: name?.value })
      for (const child of childIds) visit(child, ignored ? parent : id)
    }
    visit(nodes[0].nodeId, '')
    return exposed
  }
  let last = await read()
  return async () => {
    const before = last
    last = await read()
    const removed = [...before].filter(([id, { parent }]) => !last.has(id) && last.has(parent))
    const changed = [...last].filter(([id, { parent, name }]) =>
      before.has(id) ? before.get(id).name !== name : before.has(parent),
    )
    return removed.length + changed.length
  }
}

/** Orca ignores an announcement that arrives while more changes than this are waiting. */
export const ORCA_QUEUE_LIMIT = 100

export const region = (page: Page) => page.locator('[aria-live=polite].unseen')
