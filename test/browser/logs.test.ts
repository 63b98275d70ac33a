import { readdirSync, readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { inProject } from '../../scripts/project.mjs'
import { readLink } from '../../src/session/share/link.ts'
import { violations } from './axe.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'
import { waitForFrames } from './frames.ts'

const FOLDER = inProject('test/interop/captures/serf-outage')
const OUTAGE = readdirSync(FOLDER).map((name) => ({ name, content: readFileSync(`${FOLDER}/${name}`) }))

const OUTAGES = inProject('test/features/logs/outages')

const drop = (page: Page, files: readonly { name: string; content: Buffer | string }[]): Promise<boolean> =>
  page.evaluate(
    (all) => {
      const dataTransfer = new DataTransfer()
      for (const { name, bytes } of all) dataTransfer.items.add(new File([Uint8Array.from(bytes)], name))
      return dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }))
    },
    files.map(({ name, content }) => ({ name, bytes: [...Buffer.from(content)] })),
  )

async function paste(page: Page, text: string): Promise<void> {
  // The listener loads after the first paint, with the notices.
  await page.locator('.notices-stack').waitFor({ state: 'attached' })
  await waitForFrames(page, 3)
  await page.evaluate((pasted) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', pasted)
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
  }, text)
}

async function save(page: Page, isAnonymous: boolean): Promise<string> {
  await page.locator('header .share').click()
  await page.getByRole('checkbox', { name: /Replace names/ }).setChecked(isAnonymous)
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save the incident' }).click()
  const text = readFileSync(await (await download).path(), 'utf8')
  await page.keyboard.press('Escape')
  return text
}

const linkedText = (page) => JSON.stringify(readLink(new URL(page.url()).hash))

test('dropped logs give outages, and findings with their lines, and can be shared and simulated', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 3)
  const ownRun = (await page.locator('.chip').textContent()) ?? ''
  await drop(
    page,
    OUTAGE.map((file, at) => (at % 2 ? { name: `${file.name}.gz`, content: gzipSync(file.content) } : file)),
  )
  const summary = page.getByRole('region', { name: 'Import summary' })
  await expect(summary).toContainText('Serf: 5 members seen in logs from 5 hosts')
  await expect(summary).toContainText('14:51:43 – 14:52:04 (as logged)')
  await expect(summary.getByRole('combobox'), 'these logs leave no question').toHaveCount(0)
  const titles = page.locator('.outage th')
  await expect(titles).toHaveText(['web-2', 'web-4'])
  const killed = page.locator('.outage').last()
  await expect(page.getByText('No cause was recognised')).toHaveCount(1)
  const finding = page.locator('.finding', { hasText: 'TCP connections failed' })
  await finding.locator('summary').click()
  await finding.locator('li button').first().click()
  await expect(finding).toContainText('memberlist: Failed fallback')
  expect(await violations(page)).toEqual([])

  expect(await save(page, false)).toContain('EventMemberFailed: web-4 127.0.0.1')
  const anonymous = await save(page, true)
  expect(anonymous).not.toMatch(/web-|127\.0/)
  await drop(page, [{ name: 'incident.json', content: anonymous }])
  await expect(titles).toHaveText(['node-2', 'node-4'])
  await summary.getByText('Hosts and clocks').click()
  await summary.getByLabel('Clock offset of node-1').fill('-1 h')
  await page.keyboard.press('Enter')
  await expect(summary).toContainText('13:51:43 – 14:52:04 (as logged)')

  await killed.getByRole('button', { name: 'Simulate this' }).click()
  await expect(page.locator('.toast')).toContainText('(n3 is node-4)')
  await expect.poll(() => linkedText(page)).toContain('A simulation of the hypothesis')
  expect(linkedText(page), 'the address names no host').not.toContain('node-4')
  await expect(page.locator('.chip')).toContainText('5 nodes · Serf, SWIM')
  await expect(titles).toHaveCount(0)
  await expect(page.locator('.toast')).toHaveText([/^Simulating “node-4 crashes/])
  const [caption, tabs] = [page.locator('.caption'), page.locator('.head-first')]
  expect((await caption.boundingBox())?.height, 'one line').toBeLessThan(
    (await tabs.boundingBox())?.height ?? 0,
  )
  await page.getByRole('button', { name: 'Back to the logs' }).click()
  await page.getByRole('button', { name: 'Back to my run' }).click()
  await expect(page.locator('.chip')).toHaveText(ownRun)
  await expect(page.locator('.position b')).toHaveText('round 3')
  await expect(caption).toHaveCount(0)
})

test('a row of the table moves the replay by keyboard, and a row of many members opens', async ({ page }) => {
  await openPage(page)
  const rack = ['r1', 'r2', 'r3'].map(
    (name) => `2025/03/04 11:00:00 [INFO] serf: EventMemberFailed: ${name} 10.0.1.1\n`,
  )
  await paste(page, `${readFileSync(`${OUTAGES}/two-outages.log`)}${rack.join('')}`)
  const table = page.getByRole('region', { name: 'Outages' })
  await expect(table.locator('.outage')).toHaveText([
    /db2.*02:10:00.*12\ss.*dead.*came back/,
    /db2.*09:30:00.*1\sh 15\smin 12\ss/,
    /3 members.*11:00:00/,
  ])
  await table.getByRole('button', { name: 'db2, 09:30:00' }).focus()
  await page.keyboard.press('Enter')
  await expect(page.locator('.position')).toContainText('09:30:00')
  await page.keyboard.press('Tab')
  await expect(page.locator(':focus')).toHaveText('Simulate this')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Space')
  await expect(table.locator('.outage.part')).toHaveText([/^r1/, /^r2/, /^r3/])
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(table.getByRole('button', { name: 'r1, 11:00:00' })).toHaveAttribute('aria-current', 'true')
  await expect(page.locator('.position')).toContainText('11:00:00')
  expect(await violations(page)).toEqual([])
})

test('Grafana’s download is read as logs, and the order of day and month is asked and can be changed', async ({
  page,
}) => {
  await openPage(page)
  await drop(page, [{ name: 'download.json', content: readFileSync(`${OUTAGES}/grafana-download.json`) }])
  const summary = page.getByRole('region', { name: 'Import summary' })
  await expect(summary).toContainText('Serf: 3 members seen in logs from 3 hosts')
  await paste(page, '12/03/2025 23:59:52 [INFO] serf: EventMemberFailed: web3 10.0.0.3')
  await page
    .getByRole('dialog')
    .getByLabel('Order of dates')
    .selectOption({ label: 'Month first (12/03 is 3 December)' })
  await page.getByRole('button', { name: 'Continue' }).click()
  await expect(summary).toContainText('2025-12-03')
  await summary.getByLabel(/whether the day or the month comes first/).selectOption('day-first')
  await expect(summary).toContainText('2025-03-12')
})

test('an ambiguous zone is asked about before anything is replayed, and the outage is simulated beside a comparison', async ({
  page,
}) => {
  const filesIn = (folder: string) =>
    readdirSync(inProject(folder)).map((name) => ({
      name,
      content: readFileSync(inProject(`${folder}/${name}`)),
    }))
  await openPage(page)
  const own = await call(page, 'load', { nodes: 5 })
  await call(page, 'twin', { ...own, params: { ...own.params, tFailMs: 3000 } })
  await drop(page, filesIn('test/features/logs/cli/log-zones'))
  const dialog = page.getByRole('dialog')
  await expect(dialog).toContainText('The time zone CST at alder.log:1 is ambiguous')
  await expect(page.locator('.outage')).toHaveCount(0)
  expect(await violations(page)).toEqual([])
  await dialog.getByLabel('Time zone of CST').selectOption({ label: 'UTC+08:00' })
  await dialog.getByRole('button', { name: 'Continue' }).click()
  await expect(page.locator('.outage')).toHaveText([/cedar.*09:10:00.*30\ss.*alder and birch/])

  await drop(page, filesIn('test/features/logs/cli/private-logs'))
  await expect(page.getByText('Skipped agent.hcl, which has no log lines.')).toBeVisible()
  await expect(page.locator('.outage')).toContainText('postgres://admin:***@db.example/prod')
  await expect(page.locator('body')).not.toContainText('made-up')

  await page.getByRole('button', { name: 'Simulate this' }).first().click()
  await expect(page.getByText('A simulation of the hypothesis').first()).toBeVisible()
  await expect(page.getByText('There is no parameter')).toHaveCount(0)
  expect(await call(page, 'twin')).toBeNull()
})

test('the page asks about clocks that differ, and quotes a kern.log only once its zone is known', async ({
  page,
}) => {
  const outage = (minute: number): string =>
    `2026-03-04T09:${minute}:00Z [INFO] serf: EventMemberFailed: cedar 10.0.0.3
2026-03-04T09:${minute}:30Z [INFO] serf: EventMemberJoin: cedar 10.0.0.3`
  await openPage(page)
  await drop(page, [
    ...Object.entries({ alder: 11, birch: 10, elm: 10 }).map(([host, minute]) => ({
      name: `${host}.log`,
      content: `${host}:\n${outage(minute)}`,
    })),
    {
      name: 'kern.log',
      content: 'Mar  4 09:09:55 cedar kernel: eth0 is up\nMar  4 17:09:55 cedar kernel: killed hunter2',
    },
  ])
  const dialog = page.getByRole('dialog')
  await expect(dialog).toContainText(/alder is about 1\smin ahead/)
  const proceed = dialog.getByRole('button', { name: 'Continue' })
  await expect(proceed).toBeDisabled()
  await dialog.getByLabel('Clock offset of alder').fill('a minute')
  await expect(proceed).toBeDisabled()
  await dialog.getByLabel('Clock offset of alder').fill('1 min')
  await proceed.click()
  await expect(dialog).toContainText(/alder is about 2\smin ahead.*remains with the offsets below/)
  await dialog.getByLabel('Clock offset of alder').fill('-1 min')
  expect(await violations(page)).toEqual([])
  await dialog.getByLabel('Clock offset of alder').press('Enter')
  const summary = page.getByRole('region', { name: 'Import summary' })
  await expect(summary).toContainText('09:10:00 – 09:10:30 UTC')
  await expect(summary.locator('.import-note')).toHaveText('No membership lines in kern.log.')
  await summary.getByLabel(/time zone of cedar/).selectOption({ label: 'UTC+08:00' })
  await expect(page.locator('.outage')).toHaveText([/17:09:55 cedar kernel: killed \*{3}/])
  await expect(page.locator('.outage')).not.toContainText('eth0')
})

test('on a phone the outages show at once, and the summary asks which member a container is', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openPage(page, '/?at=logs')
  await page
    .locator('.logs-form input[type=file]')
    .setInputFiles(inProject('test/features/logs/samples/consul-compose-half-cut.log'))
  const summary = page.getByRole('region', { name: 'Import summary' })
  await expect(summary).toContainText('Consul: 3 to 4 members')
  await expect(summary).toContainText('agent_2 may be among the other members')
  await expect(summary).toContainText('2 hosts were matched')
  await expect(page.locator('.outage').first()).toBeInViewport()
  await summary.getByText('Say which host is which member').click()
  await expect(summary.getByLabel('Which member is agent_1?')).toHaveValue('67f4af358a5f')
  await summary.getByLabel('Which member is agent_2?').selectOption('fb3d80f252c7')
  await expect(summary).toContainText('Consul: 3 members')
  await summary.getByLabel('Which member is agent_1?').selectOption('')
  await expect(summary).toContainText('Consul: 3 to 4 members')
  await drop(page, [{ name: 'incident.json', content: await save(page, true) }])
  await expect(summary).toContainText('node-4 may be among the other members')
  await expect(summary).toContainText('Consul: 3 to 4 members')
})

test('logs that cannot be used say why and keep the run, and reading can be cancelled', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 3)
  const digest = await call(page, 'digest')
  const dialog = page.getByRole('dialog', { name: 'Replay a cluster’s logs' })
  await drop(page, [
    { name: 'am.log', content: 'ts=2025-10-07T06:11:02Z level=info msg="Starting Alertmanager"\n' },
  ])
  await expect(dialog.getByRole('alert')).toContainText(/Alertmanager logs.*--log.level=debug/)
  await drop(page, [{ name: 'cut.gz', content: gzipSync(OUTAGE[0]?.content ?? '').subarray(0, 200) }])
  await expect(dialog.getByRole('alert')).toContainText('cut.gz is a damaged or incomplete gzip file')
  expect(await violations(page)).toEqual([])

  // A worker that never answers stands in for a long read.
  await page.route('**/read.worker-*', (route) => route.fulfill({ contentType: 'text/javascript', body: '' }))
  const started = page.waitForEvent('worker', (worker) => worker.url().includes('read.worker'))
  await drop(page, OUTAGE)
  await expect(dialog.getByRole('progressbar', { name: 'Reading 5 files' })).toBeVisible()
  const closed = (await started).waitForEvent('close')
  await dialog.getByRole('button', { name: 'Cancel' }).click()
  await closed
  await expect(dialog).toBeHidden()
  expect(await call(page, 'digest')).toBe(digest)

  await page.unroute('**/read.worker-*')
  // A log is still being written: the worker reads it, and then the browser refuses it to the page.
  await page.evaluate(() => {
    Blob.prototype.text = () => Promise.reject(new DOMException('', 'NotReadableError'))
  })
  await drop(page, OUTAGE)
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('still being written')
})

test('the summary asks who wrote a log, points out a wrong clock, and shows log text as text', async ({
  page,
}) => {
  await openPage(page, '/?page=experiments')
  await page.getByRole('link', { name: /Replay a cluster’s logs/ }).click()
  await page
    .getByRole('textbox')
    .fill('2025/03/04 09:00:02 [WARN] memberlist: Refuting a suspect message (from: alder) <b>slow</b>')
  await page.getByRole('button', { name: 'Replay these lines' }).click()
  const summary = page.getByRole('region', { name: 'Import summary' })
  await summary.getByText('Hosts and clocks').click()
  await summary.locator('input[type=file]').setInputFiles({
    name: 'other.log',
    mimeType: 'text/plain',
    buffer: Buffer.from(
      '2025/03/04 09:00:07 [INFO] memberlist: Suspect birch has failed, no acks received\n',
    ),
  })
  await summary.getByLabel('Which host wrote other.log?').selectOption('alder')
  await summary.getByLabel('Which host wrote pasted.log?').selectOption('birch')
  await page.getByRole('button', { name: 'Keep the times: the clocks are right' }).click()
  const note = summary.locator('.import-note')
  await expect(note).toContainText('birch reacts to an accusation 5 s before alder logs it')
  await note.locator('li button').first().click()
  await expect(note).toContainText('<b>slow</b>')
  const offset = summary.getByLabel('Clock offset of birch')
  await offset.fill('5 s')
  await offset.press('Enter')
  await expect(note).toHaveCount(0)
  await offset.fill('1 h')
  await offset.press('Enter')
  await expect(summary).toContainText('09:00:07 – 10:00:02 (as logged)')

  await offset.blur()
  await paste(page, String(OUTAGE[0]?.content))
  await expect(summary).toContainText('Serf: 5 members seen in logs from 1 host')
  // Of three imports, one is open and one can be reopened.
  await expect.poll(() => page.workers().filter((one) => one.url().includes('read.worker')).length).toBe(2)
})

test('a long log arrives whole, and the browser asks before a reload drops it', async ({ page }) => {
  await openPage(page, '/?at=logs')
  const lines = Array.from({ length: 4500 }, (_, second) => {
    const time = new Date(second * 1000).toISOString().slice(11, 19)
    return `2025/03/04 ${time} [INFO] memberlist: Suspect birch has failed, no acks received\n`
  })
  await page
    .locator('.logs-form input[type=file]')
    .setInputFiles({ name: 'long.log', mimeType: 'text/plain', buffer: Buffer.from(lines.join('')) })
  const summary = page.getByRole('region', { name: 'Import summary' })
  await expect(summary).toContainText('00:00:00 – 01:14:59 (as logged)')
  await summary.getByLabel('Which host wrote long.log?').selectOption('birch')
  await expect(summary).toContainText('1 member')
  await expect(page.locator('.scrubber input')).toHaveAttribute('aria-valuetext', /4,500/)

  await summary.getByText('Hosts and clocks').click()
  const declineReload = async () => {
    const asked = page.waitForEvent('dialog')
    await page.evaluate(() => void setTimeout(() => location.reload()))
    expect((await asked).type()).toBe('beforeunload')
    await (await asked).dismiss()
  }
  await declineReload()
  await expect(summary).toBeVisible()

  // Closed logs still have their corrections.
  await page.getByRole('button', { name: 'Back to my run' }).click()
  await expect(summary).toBeHidden()
  await declineReload()
  await page.getByRole('button', { name: 'Back to the logs' }).click()
  await expect(summary).toContainText('1 member')
})

test('a link in the address bar opens without leaving the page that has the logs', async ({ page }) => {
  await openPage(page)
  const link = await call(page, 'link')
  await call(page, 'load', { nodes: 5 })
  await call(page, 'step', 3)
  const digest = await call(page, 'digest')
  await drop(page, OUTAGE)
  // Browsers ask only after a click or a key.
  await page.getByRole('button', { name: 'Back to my run' }).click()
  // The address follows the run after a delay. Until then it may still be `link`, and going there would change nothing.
  await expect(page).toHaveURL(await call(page, 'link'))

  await page.evaluate((url) => location.assign(url), link)
  await expect(page.locator('.graph-node')).toHaveCount(12)
  await call(page, 'undo')
  await expect.poll(() => call(page, 'digest')).toBe(digest)
})

test('the lesson replays its logs up to each answer, and leaves none open', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 3)
  const digest = await call(page, 'digest')
  await page.getByRole('link', { name: 'Lessons' }).click()
  await page.getByRole('link', { name: /Reading a real cluster’s logs/ }).click()
  const panel = page.locator('aside')
  await expect(panel).toContainText('14:51:52')
  await expect(panel).not.toContainText('14:51:53')
  await page.getByLabel('All at about the same time').check()
  await page.getByRole('button', { name: 'Run it' }).click()
  await expect(page.locator('.lesson-happened')).toHaveText(
    /^4 nodes declared it dead in the same second, 4.0\ss after/,
  )
  await expect(panel).toContainText('14:51:53')
  await page.getByRole('button', { name: 'Leave the lesson' }).click()
  await expect(page.locator('.position b')).toBeVisible()
  await expect(panel).not.toContainText('web-2')
  await expect.poll(() => call(page, 'digest')).toBe(digest)
})

test('other lines are quoted as text, and are neither saved nor linked', async ({ page }) => {
  const input = (name: string): string =>
    readFileSync(inProject(`test/features/logs/cli/other-lines/${name}`), 'utf8')
  await openPage(page)
  await paste(page, input('stall.log'))
  await expect(page.getByRole('dialog').getByText('Reactor stalled for 12300 ms')).toBeVisible()
  await drop(page, [
    { name: 'db1.log', content: input('gc.log').replace('CMS', '<b>CMS</b>') },
    { name: 'kern.log', content: '[812345.123456] Out of memory' },
  ])
  await page.getByText('Other lines without a usable time').click()
  await expect(page.getByText('[812345.123456] Out of memory')).toBeVisible()
  await expect(page.locator('.outage').getByText('<b>CMS</b> Old Gen')).toBeVisible()
  expect(await violations(page)).toEqual([])
  expect(await save(page, false)).not.toMatch(/Old Gen|Out of memory/)
  await expect(call(page, 'link')).rejects.toThrow(/incident|logs/)
  await expect.poll(() => new URL(page.url()).hash).toBe('')
})

test('on a small phone, the way back and the clock are shown whole', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await openPage(page, '/?at=logs')
  await page
    .locator('.logs-form input[type=file]')
    .setInputFiles(inProject('test/features/logs/cli/other-lines/gc.log'))
  await expect(page.getByRole('button', { name: 'Back to my run' })).toBeVisible()
  const parts = page.locator('.replay-header button, .position > :visible')
  const overflows = () => parts.evaluateAll((all) => all.map((one) => one.scrollWidth - one.clientWidth))
  await expect.poll(overflows).toEqual([0, 0, 0])
})

test('after a reload, a clock offset comes back with its own logs, also if they are added in steps', async ({
  page,
}) => {
  page.on('dialog', (dialog) => dialog.accept())
  const logOf = (host, time) => ({
    name: `${host}.log`,
    mimeType: 'text/plain',
    buffer: Buffer.from(`${host}:\n2025/03/04 ${time} [INFO] serf: EventMemberFailed: db 10.0.0.2`),
  })
  const summary = page.locator('.import-summary')
  const offset = summary.getByLabel('Clock offset of web-2')
  async function openInSteps(time) {
    await openPage(page, '/?at=logs')
    await page.locator('.logs-form input[type=file]').setInputFiles(logOf('web-1', '09:00:02'))
    await summary.getByText('Hosts and clocks').click()
    await summary.locator('input[type=file]').setInputFiles(logOf('web-2', time))
    await expect(summary.getByRole('heading')).toContainText('2 hosts')
    if (!(await offset.isVisible())) await summary.getByText('Hosts and clocks').click()
  }
  await openInSteps('09:00:02')
  await offset.fill('1 s')
  await offset.press('Enter')
  await expect(summary).toContainText('09:00:03')
  await page.reload()
  await openInSteps('09:00:01')
  await expect(offset, 'another log of the same size').toHaveAttribute('aria-valuenow', '0')
  await page.reload()
  await openInSteps('09:00:02')
  await expect(offset).toHaveAttribute('aria-valuenow', '1000')
})
