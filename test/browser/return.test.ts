import type { Route } from '@playwright/test'
import { URL_DEBOUNCE_MS } from '../../src/app/browser/url-sync.ts'
import { readFragment } from '../../src/session/share/link.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { showPage } from './controls.ts'
import { call, crashOnReload, expect, linkTo, openPage, type Page, test, unwatched } from './fixture.ts'

const branches = (page: Page) =>
  page.evaluate(() => JSON.parse(sessionStorage.getItem('gossip-playground-left') ?? '{}').file ?? '')

/** Holds back a chunk that the page prefetches. Calling the returned function makes the request fail. */
const holdLessons = async (page: Page): Promise<() => void> => {
  let remove = () => {}
  const isGone = new Promise<void>((resolve) => {
    remove = resolve
  })
  await page.route('**/assets/lessons-*.js', async (route) => {
    await isGone
    await route.fulfill({ status: 404 })
  })
  return remove
}

/** Creates a run with two branches and shows the second. */
const branchOff = async (page: Page) => {
  await call(page, 'step', 8)
  await call(page, 'act', { kind: 'kill', node: 3 })
  await call(page, 'step', 4)
  await call(page, 'seek', 20)
  await call(page, 'act', { kind: 'kill', node: 5 })
  await call(page, 'step', 3)
}

/** Keeps the workers from hearing anything more, so that no further round is reached. */
const muteWorkers = (page: Page) =>
  page.evaluate(() => {
    Worker.prototype.postMessage = () => undefined
  })

/** Reloads the page and waits for its workers. */
const loadAgain = async (page: Page) => {
  await page.reload()
  await expect(page.locator('.position b'), 'the cluster has started').toBeVisible()
}

test('a reload restores everything, including other branches, whose buttons are on one line', async ({
  page,
}) => {
  await openPage(page)
  await branchOff(page)
  const before = { digest: await call(page, 'digest'), state: await call(page, 'state') }
  const count = await page.locator('.branches').count()
  await loadAgain(page)
  await expect.poll(() => call(page, 'digest')).toBe(before.digest)
  expect(await call(page, 'state')).toEqual(before.state)
  await expect(page.locator('.branches')).toHaveCount(count)
  for (let again = 0; again < 3; again++) {
    await loadAgain(page)
    await expect.poll(() => call(page, 'digest')).toBe(before.digest)
  }
  expect(JSON.parse(await branches(page)).takes).toHaveLength(2)

  await page.locator('.branches-button').click()
  const buttons = page.locator('.branch:not(.current) button')
  await expect(buttons).toHaveCount(2)
  const [compare, open] = await buttons.evaluateAll((all) => all.map((one) => one.offsetTop))
  expect(open).toBe(compare)
})

test('a crash keeps the branches, and a fault from the middle of playback', async ({ page }) => {
  await crashOnReload(page)
  await openPage(page)
  await branchOff(page)
  await call(page, 'play')
  await call(page, 'act', { kind: 'kill', node: 7 })
  await expect.poll(() => branches(page)).toContain('"node":7')
  expect(await call(page, 'state')).toMatchObject({ playing: true })
  await loadAgain(page)
  await expect(page.locator('.branches-button')).toContainText('2 of 2')
  const link = readFragment(new URL(await call(page, 'link')).hash, LOCAL_REGISTRY)
  expect(link.value.scenario.actions.map(({ node }) => node).sort()).toEqual([3, 5, 7])
})

test('a crash on the way to a round leads back to the last one that was shown', async ({ page }) => {
  await crashOnReload(page)
  await openPage(page)
  await branchOff(page)
  // The link names the node that the panel explains, so it may change once more when that is drawn.
  await expect.poll(async () => page.url() === (await call(page, 'link'))).toBe(true)
  const [link, digest] = [page.url(), await call(page, 'digest')]
  await muteWorkers(page)
  await page.evaluate(() => void window.playground.step(100))
  await expect.poll(() => page.url()).not.toBe(link)
  await loadAgain(page)
  await expect(page.locator('.branches-button')).toContainText('2 of 2')
  await expect.poll(() => call(page, 'digest')).toBe(digest)
})

test('a crash during a rerun leads to the start of the new run', async ({ page }) => {
  await crashOnReload(page)
  await openPage(page)
  await call(page, 'step', 6)
  await muteWorkers(page)
  await page.getByRole('combobox', { name: 'Protocol' }).selectOption('ring')
  await expect.poll(() => branches(page)).toContain('"ring"')
  await loadAgain(page)
  await expect(page.locator('.branches-button')).toContainText('2 of 2')
  await expect(page.getByRole('combobox', { name: 'Protocol' })).toHaveValue('ring')
  expect(await call(page, 'state')).toMatchObject({ tick: 0 })
})

test.describe('after a crash in a cluster that needs much memory', () => {
  const loadLarge = async (page: Page) => {
    const link = await call(page, 'link')
    await expect.poll(() => page.url()).toBe(link)
    await muteWorkers(page)
    await page.evaluate(() => void window.playground.load({ nodes: 10_000 }))
    await expect.poll(() => page.url()).not.toBe(link)
  }

  test('its link asks before it starts again', async ({ page }) => {
    await crashOnReload(page)
    await openPage(page)
    await loadLarge(page)
    await page.reload()
    await expect(page.getByRole('button', { name: 'Open it' })).toBeVisible()
  })

  test('its link also asks if the crash came during a reload', async ({ page }) => {
    await openPage(page)
    await loadLarge(page)
    await crashOnReload(page)
    await page.addInitScript(() => {
      Worker.prototype.postMessage = () => undefined
    })
    await page.reload()
    await page.waitForFunction(
      () => 'playground' in window && sessionStorage.getItem('gossip-playground-left') === null,
    )
    await page.reload()
    await expect(page.getByRole('button', { name: 'Open it' })).toBeVisible()
  })

  test('a small one opens, and the others are its branches', async ({ page }) => {
    await crashOnReload(page)
    await openPage(page)
    await branchOff(page)
    await loadLarge(page)
    await loadAgain(page)
    await expect(page.locator('.branches-button')).toContainText('4 of 4')
    await expect(page.locator('.graph-node')).toHaveCount(12)
    expect(JSON.parse(await branches(page)).takes[2]).toMatchObject({ scenario: { nodes: 10_000 } })
  })
})

test('a frame leaves the snapshot alone until it is left, because other frames share it', async ({
  page,
}) => {
  const body = '<iframe src="/?embed=1"></iframe>'
  await page.route('/host', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('/host')
  const [, frame] = page.frames()
  await call(frame, 'step', 3)
  const link = await call(frame, 'link')
  await expect.poll(() => new URL(frame.url()).hash).toBe(new URL(link).hash)
  expect(await page.evaluate(() => sessionStorage.getItem('gossip-playground-left'))).toBeNull()
})

test('a reload restores a single branch that is too long for a link', async ({ page }) => {
  const actions = Array.from({ length: 3300 }, (_, at) => ({ at, kind: 'freeze', node: 1, forTicks: 3 }))
  await openPage(page)
  await call(page, 'load', { nodes: 4, actions })
  await call(page, 'step', 3)
  await expect(call(page, 'link')).rejects.toThrow('too long')
  const digest = await call(page, 'digest')
  await loadAgain(page)
  await expect.poll(() => call(page, 'digest')).toBe(digest)
})

test('nothing is lost when the URL changes during a slow reload', async ({ page }) => {
  await openPage(page)
  await branchOff(page)
  const link = await call(page, 'link')
  await expect.poll(() => page.url()).toBe(link)
  await page.route('/', async (route) => {
    await expect.poll(() => page.url()).not.toBe(link)
    await route.continue()
  })
  const again = page.waitForEvent('load')
  const digest = await page.evaluate(async () => {
    await window.playground.step(2)
    const reached = await window.playground.digest()
    location.reload()
    return reached
  })
  await again
  await expect.poll(() => call(page, 'digest')).toBe(digest)
  await expect(page.locator('.branches-button')).toBeVisible()
})

test('a link stays in the URL until its moment is reached, and leads there after a reload', async ({
  page,
}) => {
  await page.clock.install()
  let areWorkersSlow = false
  await page.route('**/assets/coordinator.worker-*.js', async (route) => {
    if (!areWorkersSlow) await route.continue()
  })
  await openPage(page)
  await call(page, 'step', 6)
  const [link, digest] = [await call(page, 'link'), await call(page, 'digest')]
  await page.goto('about:blank')
  areWorkersSlow = true
  const prefetched = page.waitForEvent('requestfinished', (request) =>
    /assets\/lessons-.*js/.test(request.url()),
  )
  await page.goto(link)
  await prefetched
  await page.getByRole('tab', { name: 'Matrix' }).click()
  // By now the URL would have been updated.
  await page.clock.runFor(2 * URL_DEBOUNCE_MS)
  expect.soft(page.url()).toBe(link)
  areWorkersSlow = false
  await loadAgain(page)
  await expect.poll(() => call(page, 'digest')).toBe(digest)
})

test('another link in the same tab opens its run, and keeps the others as branches', async ({ page }) => {
  await openPage(page, linkTo({ nodes: 5 }))
  await call(page, 'step', 4)
  const link = await call(page, 'link')
  await call(page, 'load', { nodes: 9 })
  await call(page, 'step', 6)
  await expect.poll(() => page.url()).not.toBe(link)
  await page.evaluate((url) => location.assign(url), link)
  await expect(page.locator('.graph-node')).toHaveCount(5)
  await expect.poll(async () => (await call(page, 'state')).round).toBe(4)
  await call(page, 'undo')
  expect(await call(page, 'state')).toMatchObject({ round: 6, nodes: { length: 9 } })
})

test('a link that is entered before the page listens for links is opened', async ({ page }) => {
  const held = new Promise<Route>((resolve) => void page.route('**/assets/en-*.js', resolve, { times: 1 }))
  await page.goto('/', { waitUntil: 'commit' })
  const request = await held
  await page.evaluate((url) => location.assign(url), linkTo({ nodes: 7 }))
  await request.continue()
  await expect(page.locator('.graph-node')).toHaveCount(7)
})

test('a link pasted again after a reload opens at its own moment, not at the restored one', async ({
  page,
}) => {
  await openPage(page)
  const moveOn = async (): Promise<string> => {
    await call(page, 'step', 3)
    const link = await call(page, 'link')
    await expect.poll(() => page.url()).toBe(link)
    return link
  }
  const first = await moveOn()
  await moveOn()
  await loadAgain(page)
  await moveOn()
  await page.evaluate((url) => location.assign(url), first)
  await expect.poll(async () => (await call(page, 'state')).round).toBe(3)
})

// The missing chunk causes a console error.
unwatched(
  'a part that is gone since another version came reloads the page on request, as it was',
  async ({ page }) => {
    const remove = await holdLessons(page)
    await openPage(page)
    await call(page, 'step', 7)
    const digest = await call(page, 'digest')
    const again = page.waitForEvent('load')
    await showPage(page, 'lessons')
    remove()
    await page.getByRole('button', { name: 'Try again' }).click()
    await again
    await page.waitForFunction(() => 'playground' in window)
    await expect.poll(() => call(page, 'digest')).toBe(digest)
    // The chunk is still missing, so this version cannot recover. The user decides what happens next.
    await expect(page.getByRole('alert')).toContainText('could not be downloaded')
    await page.route('**/assets/lessons-*.js', (route) => route.continue())
    await page.getByRole('button', { name: 'Try again' }).click()
    await expect(page.getByRole('alert')).toHaveCount(0)
  },
)

unwatched('a user who leaves is not brought back by a failed retry', async ({ page }) => {
  await page.route('**/assets/lessons-*.js', (route) => route.abort())
  // The page requests its icon to see whether the server answers.
  const held = new Promise<Route>((resolve) => void page.route(/favicon\.svg\?there/, resolve))
  await openPage(page)
  await showPage(page, 'lessons')
  await page.getByRole('button', { name: 'Try again' }).click()
  const probe = await held
  await page.route('**/elsewhere', async (route) => {
    await probe.fulfill({ response: await probe.fetch() })
    await route.fulfill({ contentType: 'text/html', body: '<p>Elsewhere</p>' })
  })
  await page.evaluate(() => location.assign('/elsewhere'))
  await expect(page.getByText('Elsewhere')).toBeVisible()
})

test('a cluster that cannot start is reported on the page and through the API', async ({ page }) => {
  await page.addInitScript(() => {
    window.Worker = class extends EventTarget {
      onerror: ((event: Event) => void) | null = null
      constructor() {
        super()
        setTimeout(() => this.onerror?.(new Event('error')))
      }
      postMessage() {
        // Nothing receives it.
      }
      terminate() {
        // It never ran.
      }
    } as unknown as typeof Worker
  })
  await page.goto('/')
  await expect(page.getByText('The code that runs the nodes could not be downloaded.')).toBeVisible()
  for (const command of ['step', 'play'] as const)
    await expect(call(page, command)).rejects.toThrow('The cluster is not running')
  await expect(call(page, 'load', {})).rejects.toThrow('The cluster is not running')
})
