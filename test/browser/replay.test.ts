/** Replaying logs in the ordinary views, in front of the user's run. */
import { violations } from './axe.ts'
import { showView, startComparing } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'
import { waitForFrames } from './frames.ts'

const LONG = 'payments-ingester-7d9f8b6c5-x4k2p'
const LOG = [
  '2025/03/04 09:00:00 [INFO] serf: EventMemberJoin: web-1 10.0.0.1',
  `2025/03/04 09:00:01 [INFO] serf: EventMemberJoin: ${LONG} 10.0.0.2`,
  `2025/03/04 09:00:10 [INFO] memberlist: Suspect ${LONG} has failed, no acks received`,
  `2025/03/04 09:00:14 [INFO] serf: EventMemberFailed: ${LONG} 10.0.0.2 <b>slow</b>`,
  `2025/03/11 12:00:00 [INFO] serf: EventMemberJoin: ${LONG} 10.0.0.2`,
].join('\n')

async function dropLog(page: Page, log = LOG): Promise<void> {
  await expect(page.locator('.toast-place')).toBeAttached()
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer()
    dataTransfer.items.add(new File([text], 'web-1.log'))
    dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }))
  }, log)
  await expect(page.locator('.current-event')).toContainText('web-1.log, line 3')
}

test('logs replay by event in the graph, matrix, timeline and list, with their names, times and lines', async ({
  page,
}) => {
  await openPage(page)
  await dropLog(page)
  const [current, clock] = [page.locator('.current-event'), page.locator('.position')]
  const member = page.getByRole('button', { name: `${LONG}. Actual state: not known.` })
  await page.getByRole('button', { name: 'Previous event' }).click()
  await page.keyboard.press('ArrowLeft')
  await expect(member).toHaveAccessibleName(/In the other logs: not known/)
  await page.getByRole('button', { name: 'Next event' }).click()
  await page.keyboard.press('ArrowRight')
  await expect(current).toContainText('suspects …ingester…x4k2p')
  await expect(clock).toHaveText('09:00:10 2025-03-04')
  await expect(member).toHaveAccessibleName(/suspect in 1/)

  await member.click()
  await expect(page.getByRole('heading', { name: LONG, exact: true })).toBeVisible()
  await page.getByRole('button', { name: /marks .* dead/ }).click()
  await expect(page.locator('.event-log .log-line')).toContainText('10.0.0.2 <b>slow</b>')
  expect(await violations(page)).toEqual([])

  await showView(page, 'matrix')
  await page.getByRole('grid').press('Home')
  await expect(page.getByRole('gridcell')).toContainText(`about ${LONG}: dead, logged at 2025-03-04 09:00:14`)
  expect(await violations(page)).toEqual([])

  await showView(page, 'space-time')
  const lanes = page.getByRole('group', { name: /^Logged states over time/ })
  await lanes.click({ position: { x: 20, y: 200 } })
  await expect(page.getByRole('heading', { name: 'web-1', exact: true }), 'a name selects').toBeVisible()
  // A member's picture opens at its first trouble. Without a selection, the lanes start with the joins.
  await lanes.click({ position: { x: 20, y: 200 } })
  await expect(page.getByRole('heading', { name: 'web-1', exact: true })).toBeHidden()
  await lanes.click({ position: { x: 250, y: 100 } })
  await expect(current, 'a lane seeks').toContainText('line 2')
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  await expect(page.locator('[aria-live].unseen')).toHaveText('Playing.')
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '64×' })
  await expect(current).toContainText('line 5')
  await expect(clock).toContainText('2025-03-11')
  await page.getByRole('slider').fill('0')
  await expect(current).toHaveText('Nothing has been logged yet.')
  expect(await violations(page)).toEqual([])
})

test('the run waits behind the logs: nothing acts on it, and Undo or a reload returns to it', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'act', { kind: 'kill', node: 3 })
  await call(page, 'step', 3)
  await call(page, 'select', 2)
  await startComparing(page)
  const digest = await call(page, 'digest')
  await expect(page).toHaveURL(/#run=/)
  await dropLog(page)
  await expect(page).toHaveURL(/^[^#]*$/)
  await expect(page.locator('.chip, .sizes, .break-button')).toHaveCount(0)
  await showView(page, 'matrix')
  await expect(page.getByRole('grid')).toHaveAttribute('aria-rowcount', '1')
  await page.locator('.more-views').click()
  await page.locator('.views-menu').getByRole('button', { name: 'Code' }).click({ force: true })
  await expect(page.getByText('Code needs a simulation.')).toBeVisible()
  await page.keyboard.press('Delete')
  await expect(page.getByRole('alert')).toContainText('Close the logs to return to your run.')
  await expect(call(page, 'frame')).rejects.toThrow('Close the logs')

  await page.keyboard.press('Control+z')
  await expect(page.locator('.position b')).toHaveText('round 3')
  await expect(page.getByRole('alert')).toHaveCount(0)
  await expect(page).toHaveURL(/#run=/)
  expect(await call(page, 'digest')).toBe(digest)

  await page.getByRole('button', { name: 'Back to the logs' }).click()
  await expect(page).toHaveURL(/^[^#]*$/)
  await page.reload()
  await expect(page.locator('.position b')).toHaveText('round 3')
  expect(await call(page, 'digest')).toBe(digest)
})

test('closed logs come back by Redo, and from the menu once their notice is dismissed', async ({ page }) => {
  await openPage(page)
  await dropLog(page)
  const [current, toast] = [page.locator('.current-event'), page.locator('.toast')]
  const closeAndDismiss = async (): Promise<void> => {
    await page.keyboard.press('Control+z')
    await expect(toast).toContainText('Back to the logs')
    await toast.getByRole('button', { name: 'Dismiss' }).click()
  }
  await closeAndDismiss()
  await page.keyboard.press('Control+Shift+z')
  await expect(current).toContainText('line 3')
  await closeAndDismiss()
  await page.locator('.logs-button').dispatchEvent('click')
  await page.getByRole('dialog').getByRole('button', { name: 'Back to the logs' }).click()
  await expect(current).toContainText('line 3')
})

test('space–time shows all of a short incident that opens while the end of a long one is in view', async ({
  page,
}) => {
  const start = LOG.split('\n').slice(0, 3)
  const later = [1, 2, 3, 4].flatMap((minute) =>
    ['00', '20', '40'].map((second) => start[2].replace('09:00:10', `09:0${minute}:${second}`)),
  )
  await openPage(page)
  await dropLog(page, [...start, ...later].join('\n'))
  await showView(page, 'space-time')
  await page.getByRole('button', { name: 'Diagram options' }).click()
  for (const name of ['Zoom in', 'Zoom in', 'Later', 'Later', 'Later'])
    await page.locator('.space-time-tools').getByRole('button', { name }).click()
  await page.keyboard.press('Escape')
  const slider = page.getByRole('slider')
  const longEnd = await slider.getAttribute('max')
  await dropLog(page, start.join('\n'))
  await expect(slider).not.toHaveAttribute('max', longEnd)
  const pixels = async () => {
    await waitForFrames(page, 5)
    return page.locator('.space-time canvas').evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL())
  }
  const opened = await pixels()
  await page.getByRole('button', { name: 'Diagram options' }).click()
  await page.getByRole('button', { name: 'Follow the cursor' }).click()
  expect((await pixels()) === opened).toBe(true)
})
