import { readFileSync } from 'node:fs'
import { inProject } from '../../scripts/project.mjs'
import { readLink } from '../../src/session/share/link.ts'
import { violations } from './axe.ts'
import { showPage } from './controls.ts'
import { call, expect, openPage, test } from './fixture.ts'

test('a long configuration is read in a worker, and cannot be measured until then', async ({ page }) => {
  await openPage(page, '/?page=experiments&at=timeout')
  const text = page.getByLabel('Your configuration')
  const measure = page.getByRole('button', { name: 'Measure', exact: true })
  const comment = `# ${'x'.repeat(50_000)}\n`
  const download = new Promise((resolve) => page.route('**/config.worker*', resolve))
  await text.fill(`${comment}memberlist:\n  gossip_nodes: 7\nauth_enabled: false`)
  const route = await download
  await expect(text).toHaveAccessibleDescription(/^Reading the configuration/)
  await expect(measure).toBeDisabled()
  await page.getByLabel('Nodes', { exact: true }).fill('5')
  await route.continue()
  await expect(page.getByRole('row', { name: 'gossip_nodes 7 line 3' })).toBeVisible()
  await expect(page.getByRole('combobox', { name: 'System' })).toHaveValue('loki')
  await expect(page.getByLabel('Nodes', { exact: true })).toHaveValue('5')
  await expect(measure).toBeEnabled()
})

test('values without a known key are read as those of the system that is then chosen', async ({ page }) => {
  await openPage(page, '/?page=experiments&at=timeout')
  const text = page.getByLabel('Your configuration')
  const system = page.getByRole('combobox', { name: 'System' })
  for (const comment of ['', `# ${'x'.repeat(50_000)}\n`]) {
    await text.clear()
    await text.fill(`${comment}server:\n  replicas: 3`)
    await expect(text).toHaveAccessibleDescription(/^This does not look like .* name the system/)
    await expect(system).toHaveValue('')
    for (const label of ['Consul LAN', 'Loki / Mimir']) {
      await system.selectOption({ label })
      await expect(page.getByText(`${label}: the text sets none of these`)).toBeVisible()
      await expect(text).toHaveAccessibleDescription(/^The text has no known key/)
    }
  }
  await text.fill('architecture: replication')
  await expect(system).toHaveValue('loki')
  await system.selectOption('redis')
  await expect(text).toHaveAccessibleDescription(/without cluster mode/)
  await system.selectOption('loki')
  await expect(text).toHaveAccessibleDescription(/^The text has no known key/)
  await text.fill('{"gossip_lan":{"probe_interval":"2s"}}')
  await system.selectOption('redis')
  await expect(system).toHaveValue('redis')
  await text.fill('memberlist:\n  gossip_nodes: 5')
  await expect(text).toHaveAccessibleDescription(/^Line 2: these settings may belong to Loki, Mimir or Tempo/)
  await expect(system).toHaveValue('')
  await system.selectOption('tempo')
  await expect(page.getByRole('row', { name: 'gossip_interval 1s default' })).toBeVisible()
})

test('a pasted Consul block leads to a copied recommendation and a comparison', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openPage(page)
  await showPage(page, 'experiments')
  await page.getByRole('link', { name: 'Which timeout' }).click()
  const text = page.getByLabel('Your configuration')
  await text.fill('gossip_lan {\n  probe_interval = "soon"\n}')
  await expect(text).toHaveAccessibleDescription(/^Line 2: probe_interval must be a duration/)
  await text.fill('gossip_lan {\n  suspicion_mult = 3\n  suspicion_mult = 5\n}')
  await expect(text).toHaveAccessibleDescription(/^Lines 2 and 3 give suspicion_mult different values/)
  const comment = `# ${'x'.repeat(50_000)}\n`
  await text.fill(`${comment}suspicion_mult = 7`)
  await expect(page.getByRole('row', { name: 'suspicion_mult 7 line 2' })).toBeVisible()
  await text.fill(`${comment}suspicion_mult = 8`)
  await expect(page.getByRole('row', { name: 'suspicion_mult 8 line 2' })).toBeVisible()
  await text.fill('encrypt = "hunter2"\ngossip_lan {\n  suspicion_mult = 2\n}')
  await expect(page.getByRole('row', { name: 'suspicion_mult 2 line 3' })).toBeVisible()
  await page.getByLabel('Nodes', { exact: true }).fill('5')
  await page.getByLabel('Runs for each setting').fill('6')
  await page.getByRole('button', { name: 'Measure', exact: true }).click()
  await expect(page.getByText('36 runs, done.')).toBeVisible({ timeout: 60_000 })
  const advice = page.getByRole('region', { name: 'Recommendation' })
  await expect(advice).toContainText('Set suspicion_mult = 10: flaps fall from about 5 a day to none')
  await expect(advice).toContainText(/The runs varied probe_interval, probe_timeout,? and suspicion_mult\./)
  await advice.getByRole('button', { name: 'Copy' }).click()
  await expect(advice.getByRole('button', { name: 'Copied' })).toBeVisible()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
    /^gossip_lan \{\s+suspicion_mult = 10\s+\}/,
  )
  expect(await violations(page)).toEqual([])

  const stored = await page.evaluate(() => {
    dispatchEvent(new Event('pagehide'))
    // Only the form's own copy, which goes with the tab, may hold the text.
    const others = Object.entries(sessionStorage).filter(
      ([key]) => !key.startsWith('gossip-playground-typed-'),
    )
    return JSON.stringify([others, { ...localStorage }, history.state])
  })
  for (const published of [stored, JSON.stringify(readLink(page.url()))]) {
    expect(published).toContain('suspicionMult')
    expect(published).not.toContain('hunter2')
  }

  await text.fill('{ "gossip_lan": { "suspicion_mult": 2 } }')
  await expect(advice.locator('pre')).toHaveText('{ "gossip_lan": { "suspicion_mult": 10 } }')

  await advice.getByRole('link', { name: 'side by side' }).click()
  await expect.poll(async () => (await call(page, 'state')).nodes.length).toBe(5)
  await expect(page.getByTitle('Change settings')).toContainText('5 nodes · Consul LAN, SWIM · random seed')
  await expect
    .poll(async () => (await call(page, 'twin'))?.scenario)
    .toMatchObject({
      params: { suspicionMult: 10, ticksPerRound: 1000, latencyMinTicks: 1, latencyMaxTicks: 1 },
    })
})

test('a link of the former advisor opens with all its systems', async ({ page }) => {
  const plan = JSON.parse(
    readFileSync(inProject('docs/plans/timeouts.json'), 'utf8').replaceAll('"nodes": 32', '"nodes": 5'),
  )
  await openPage(page, `/#plan=${Buffer.from(JSON.stringify({ ...plan, trials: 1 })).toString('base64url')}`)
  await expect(page.getByRole('table', { name: 'All settings tried' }).getByRole('rowheader')).toHaveText(
    ['Current', /^Consul WAN/, /^Cassandra/, 'Redis Cluster, cluster-node-timeout = 15000'],
    { timeout: 60_000 },
  )
  await expect(page.getByLabel('Nodes', { exact: true })).toHaveValue('5')
  await expect(page.getByText('The fields above have changed')).toHaveCount(0)
})

test('the playground’s cluster gets a timeout, in view with its chart, and one click tries it', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openPage(page)
  await showPage(page, 'experiments')
  await page.getByRole('link', { name: 'Which timeout' }).click()
  await page.getByRole('button', { name: 'Find its timeout' }).click()
  const answer = page.locator('.measure-answer')
  await expect(answer).toContainText('had no false positive', { timeout: 60_000 })
  for (const part of [answer, page.locator('.measure-chart')]) await expect(part).toBeInViewport({ ratio: 1 })
  expect(await violations(page)).toEqual([])
  await answer.getByRole('link', { name: 'Try it in the playground' }).click()
  await expect(page.getByText(/^from the crash until all presumed n\d+ dead/)).toBeVisible()
})

test('a chosen system survives a reload, and is refused if the text configures another', async ({ page }) => {
  const text = page.getByLabel('Your configuration')
  const system = page.getByRole('combobox', { name: 'System' })
  const current = page.locator('.timeout-current')
  await openPage(page, '/?page=experiments&at=timeout')
  await text.fill('gossip_lan {\n  suspicion_mult = 2\n}')
  await system.selectOption({ label: 'Consul WAN' })
  const chosen = await system.inputValue()
  await page.reload()
  await expect(page.getByText('Also found: Consul LAN')).toBeVisible()
  await expect(system).toHaveValue(chosen)

  await system.selectOption('redis')
  await expect(text).toHaveAccessibleDescription(/^The text configures Consul LAN, not Redis/)
  await expect(current).toBeHidden()
  await page.getByRole('button', { name: 'Measure', exact: true }).click()
  await expect(page.getByRole('alert')).toHaveText('Correct the marked fields first.')
  await system.selectOption({ label: 'Consul LAN' })
  await expect(page.getByRole('row', { name: 'suspicion_mult 2 line 2' })).toBeVisible()
  // A file that sets no gossip setting is still another system's.
  await text.fill('datacenter = "dc1"\ndata_dir = "/opt/consul"')
  await system.selectOption('redis')
  await expect(text).toHaveAccessibleDescription(/^The text configures Consul LAN, not Redis/)
})
